// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/cluster/random_timing.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/planned_changes.h"

#include <algorithm>

namespace ringside {

namespace {

bool drawsTimesFromSeed(const Scenario& scenario) {
    const ClusterSettings& cluster = scenario.cluster;
    const ComputeKind compute = cluster.compute.kind;
    const auto isRandomStraggler = [](const Straggler& straggler) {
        return straggler.kind != StragglerKind::Fixed && straggler.kind != StragglerKind::LinearSkew
            && straggler.kind != StragglerKind::RotatingSkew;
    };
    const auto isRandomLink = [](const NodeOverride& link) {
        return link.jitterS.value_or(0) > 0 || link.loss.value_or(0) > 0;
    };
    return compute == ComputeKind::Uniform || compute == ComputeKind::Exponential
        || compute == ComputeKind::Lognormal || cluster.jitterS > 0 || cluster.loss > 0
        || std::ranges::any_of(cluster.stragglers, isRandomStraggler)
        || std::ranges::any_of(cluster.nodes, isRandomLink);
}

} // namespace

bool hasRandomTiming(const Scenario& scenario) {
    // The other workers learn of a death or restart after a random delay.
    const auto changesMembership = [](const PlannedFault& fault) {
        return fault.action == FaultAction::Kill || fault.action == FaultAction::Restart;
    };
    return triggerOf(scenario.architecture.kind) == Trigger::Drawn
        || std::ranges::any_of(scenario.faults, changesMembership)
        || std::ranges::any_of(settingsOverTime(scenario), drawsTimesFromSeed);
}

} // namespace ringside
