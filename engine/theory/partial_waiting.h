// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <vector>

namespace ringside::theory {

/// Whether compute times vary and a step does not wait for all workers: gossip waits only for
/// neighbours, and Local SGD only before averaging.
bool waitsPartially(const Scenario& scenario);

/// Replaces ComputeDraws::readySeconds for those scenarios: the seconds per step of the first to
/// the last worker on links that take no time, from the draws of an epoch's first steps.
std::vector<double> partialWaitingSeconds(
    const Scenario& scenario, double measuredSeconds, Step stepsPerEpoch);

} // namespace ringside::theory
