// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/adaptation/steady_state.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/machine_links.h"

#include <algorithm>

namespace ringside {

namespace {

bool hasIrregularSteps(const Scenario& scenario) {
    const ClusterSettings& cluster = scenario.cluster;
    const ComputeKind compute = cluster.compute.kind;
    const bool isRandom = compute == ComputeKind::Uniform || compute == ComputeKind::Exponential
        || compute == ComputeKind::Lognormal;
    const bool hasUnequalWorkers = !cluster.stragglers.empty() || hasUnequalLinks(scenario);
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
    const Step period = localStepCount(scenario.architecture);
    if (isFederated(scenario.architecture))
        wanted = std::max(wanted, steadySteps(scenario) * period);
    steps = (wanted + period - 1) / period * period;
    return scenario;
}

} // namespace ringside
