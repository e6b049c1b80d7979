// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/simulated/epoch_time.h"

#include <functional>

namespace ringside {

/// The scenario on which advice and "what if" are based. Slowdowns and changes keep their planned
/// times, other faults are left out, and eager-SGD processes as many samples as synchronous SGD.
Scenario comparableScenario(Scenario scenario);

/// The mean epoch of a comparable scenario's run, by formula. Each period between two planned
/// events counts with the steps that it has.
double predictedMeanEpochSeconds(const Scenario& scenario, double measuredSeconds);
/// The same by simulatedEpochTime(). A run that is too long for that is simulated period by period.
EpochTime simulatedMeanEpoch(
    const Scenario& scenario, double measuredSeconds, const std::function<bool()>& keepGoing = {});

} // namespace ringside
