// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/adaptation/steady_state.h"

#include "engine/scenario/architectures.h"

#include <algorithm>

namespace ringside {

namespace {

bool hasIrregularSteps(const Scenario& scenario) {
    const ClusterSettings& cluster = scenario.cluster;
    const ComputeKind compute = cluster.compute.kind;
    const bool isRandom = compute == ComputeKind::Uniform || compute == ComputeKind::Exponential
        || compute == ComputeKind::Lognormal;
    const bool hasUnequalWorkers = !cluster.stragglers.empty() || !cluster.nodes.empty();
    return isRandom || cluster.jitterS > 0 || cluster.loss > 0
        || stepsOverlap(scenario.architecture)
        || (hasUnequalWorkers && !isSynchronous(scenario.architecture.kind))
        || std::ranges::any_of(cluster.stragglers,
            [](const Straggler& straggler) { return straggler.kind != StragglerKind::Fixed; });
}

Step steadySteps(const Scenario& scenario) {
    constexpr Step asynchronousSteps = 200, irregularSteps = 50;
    constexpr double maxMessages = 4e6; // of a ring, per bucket
    if (updatesOnArrival(scenario.architecture.kind))
        return asynchronousSteps;
    const double workers = scenario.cluster.workers;
    const auto affordable = static_cast<Step>(maxMessages / (2 * workers * workers));
    return hasIrregularSteps(scenario) ? std::min(irregularSteps, affordable) : 1;
}

} // namespace

Scenario withSteadyState(Scenario scenario) {
    std::optional<Step>& steps = scenario.training.steps;
    if (!scenario.data.samples || !steps)
        return scenario;
    Step wanted = std::max(*steps, steadySteps(scenario));
    if (const Step period = scenario.architecture.period; hasLocalSteps(scenario.architecture.kind))
        wanted = (wanted + period - 1) / period * period;
    // Local SGD also averages at the end of an epoch, so one epoch is always enough.
    const Step epoch = stepsPerEpoch(scenario, scenario.data.samples.value_or(0));
    steps = hasLocalSteps(scenario.architecture.kind) ? std::max(*steps, std::min(wanted, epoch))
                                                      : wanted;
    return scenario;
}

} // namespace ringside
