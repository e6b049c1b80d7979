// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/shaping/shaped_run.h"

#include "engine/shaping/shaping_plan.h"

namespace ringside {

namespace {

double requiredSlowdown(const Scenario& scenario) {
    const ShapingPlan plan = shapingPlan(scenario);
    if (plan.limit)
        throw ScenarioError("", shapingLimitText(plan));
    return plan.slowdown;
}

std::vector<double> slowedRates(const Scenario& scenario, double slowdown) {
    const ClusterSettings& cluster = scenario.cluster;
    std::vector<double> rates(static_cast<std::size_t>(cluster.workers + serverCount(scenario)));
    for (Rank rank = 0; double& rate : rates)
        rate = linkOf(cluster, nodeName(rank++, cluster.workers))
                   .bandwidthBitsPerS.value_or(cluster.bandwidthBitsPerS)
            / slowdown;
    return rates;
}

} // namespace

ShapedRun::ShapedRun(const Scenario& scenario, std::int64_t samples)
    : m_scenario(scenario)
    , m_slowdown(requiredSlowdown(scenario))
    , m_network(slowedRates(scenario, m_slowdown))
    , m_rate(scenario, samples) { }

void ShapedRun::complete(RunRow& run, bool isUndisturbed) const {
    run.hostBusy = m_load.wasBusy();
    if (!isUndisturbed || m_rate.epochSeconds() == 0)
        return;
    run.shapedModelEpochS = simulatedSteps(m_scenario, run.samples).epochSeconds;
    run.shapedEpochS = run.shapedModelEpochS > 0 ? m_rate.epochSeconds() : 0;
}

} // namespace ringside
