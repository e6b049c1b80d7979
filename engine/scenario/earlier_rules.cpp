// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/earlier_rules.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/stragglers.h"

#include <algorithm>

namespace ringside {

bool dependsOnEarlierRules(const Scenario& scenario) {
    const ArchitectureSettings& settings = scenario.architecture;
    if (scenario.model.transformer)
        return (shardsState(settings.kind) || splitsModel(settings.kind)) && settings.zeroStage >= 2
            && settings.overlap == Overlap::None;
    if (!hasLocalSteps(settings.kind))
        return stepsOverlap(settings) && settings.transmit != Transmit::InOrder;
    const std::optional<std::int64_t> samples = knownSampleCount(scenario);
    const int period = std::max(1, settings.period);
    // A fork from the end of a run also starts within a period.
    return !samples || stepsPerEpoch(scenario, *samples) % period != 0
        || scenario.training.steps.value_or(0) % period != 0;
}

Scenario withEarlierRules(Scenario scenario) {
    if (!scenario.cluster.emulate) // such runs slowed no worker
        scenario.cluster.stragglers.clear();
    scenario.earlierRules = dependsOnEarlierRules(scenario);
    return scenario;
}

bool dependsOnAwaitedSends(const Scenario& scenario) {
    using enum ArchitectureKind;
    const ClusterSettings& cluster = scenario.cluster;
    const ArchitectureKind kind = scenario.architecture.kind;
    const bool areWorkersEqual = cluster.stragglers.empty() && cluster.nodes.empty()
        && cluster.machines.empty() && rackCount(cluster) == 1 && cluster.jitterS == 0
        && cluster.loss == 0 && scenario.faults.empty() && scenario.changes.empty()
        && !computeTimesVary(scenario);
    return (kind == Ring || kind == Hierarchical || kind == P2p || kind == P2pSharded)
        && scenario.architecture.overlap == Overlap::WithinStep && cluster.emulate
        && !areWorkersEqual;
}

bool overlapsShardExchanges(const Scenario& scenario) {
    return scenario.architecture.overlap != Overlap::None || scenario.earlierRules;
}

} // namespace ringside
