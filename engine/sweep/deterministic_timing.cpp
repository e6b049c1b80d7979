// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/sweep/deterministic_timing.h"

#include "engine/scenario/cluster/random_timing.h"

namespace ringside {

bool hasDeterministicTiming(const Scenario& scenario) {
    const bool runsUserCode = scenario.python && !scenario.python->trace;
    return scenario.cluster.emulate && scenario.cluster.compute.kind != ComputeKind::Measured
        && !runsUserCode && scenario.faults.empty() && scenario.changes.empty()
        && !hasRandomTiming(scenario);
}

} // namespace ringside
