// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/scenario/validation/validate.h"

#include <QString>

#include <vector>

namespace ringside {

/// Whether an MLP has more workers than can run as processes, or than its data set has batches.
/// A small cluster's batch must fit the data instead.
bool isTooLargeToTrain(const Scenario& scenario);
/// The same, or it states sizes that worker processes cannot train with.
bool needsSimulation(const Scenario& scenario);
/// Why Run cannot start. A simulation needs no full epoch.
std::vector<Fault> runErrors(const Scenario& scenario);

struct ShortSimulation {
    Scenario scenario;
    QString reduction; ///< what was reduced, for the user; empty if nothing
};

/// The scenario within a budget of messages, so that it is recorded in seconds and can be animated.
/// It loses steps first, then buckets or units, and workers only if that is not enough. With
/// `kinds`, it fits under each of those architectures.
ShortSimulation shortSimulation(
    const Scenario& asked, const std::vector<ArchitectureKind>& kinds = {});

} // namespace ringside
