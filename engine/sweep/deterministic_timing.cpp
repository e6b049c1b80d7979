// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/sweep/deterministic_timing.h"
#include "engine/scenario/architectures.h"

#include <algorithm>

namespace ringside {

bool hasDeterministicTiming(const Scenario& scenario) {
    constexpr ComputeKind statedTimes[]{
        ComputeKind::Fixed, ComputeKind::PerWorker, ComputeKind::Table, ComputeKind::PerSample};
    const auto isStated = [](const Straggler& straggler) {
        return straggler.kind == StragglerKind::Fixed || straggler.kind == StragglerKind::LinearSkew
            || straggler.kind == StragglerKind::RotatingSkew;
    };
    const ClusterSettings& cluster = scenario.cluster;
    const bool drawsInitiator = triggerOf(scenario.architecture.kind) == Trigger::Drawn;
    return cluster.emulate && cluster.jitterS == 0 && cluster.loss == 0 && !drawsInitiator
        && std::ranges::count(statedTimes, cluster.compute.kind) > 0
        && std::ranges::all_of(cluster.stragglers, isStated) && scenario.faults.empty()
        && scenario.changes.empty();
}

} // namespace ringside
