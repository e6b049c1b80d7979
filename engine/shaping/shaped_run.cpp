// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/shaping/shaped_run.h"

#include "engine/shaping/link_check.h"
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
    , m_linkCheck(checkedLinkRate(m_network))
    , m_rate(scenario, samples) { }

void ShapedRun::noteDelays(double lateSeconds, double overrunSeconds) {
    m_lateSeconds = std::max(m_lateSeconds, lateSeconds);
    m_overrunSeconds = std::max(m_overrunSeconds, overrunSeconds);
}

Disturbance ShapedRun::disturbanceOf(const EndRow& end) const {
    constexpr double toleratedShare = 0.02; // as for the slowdown
    if (end.topic == Topic::Silent || end.topic == Topic::NoProgress
        || end.topic == Topic::NotReady)
        return Disturbance::Hang;
    if (end.outcome != Outcome::Finished)
        return Disturbance::None;
    if (m_wasSuspended)
        return Disturbance::Suspended;
    if (std::max(m_lateSeconds, m_overrunSeconds) <= toleratedShare * end.cluster.seconds())
        return Disturbance::None;
    return m_lateSeconds > m_overrunSeconds / 2 ? Disturbance::LateWakeUps
                                                : Disturbance::SlowComputation;
}

void ShapedRun::complete(RunRow& run, const EndRow& end, bool wasChanged) const {
    run.hostBusy = m_load.wasBusy();
    run.disturbance = disturbanceOf(end);
    if (end.outcome != Outcome::Finished || wasChanged || run.disturbance != Disturbance::None
        || m_rate.epochSeconds() == 0)
        return;
    run.shapedModelEpochS = simulatedTimes(m_scenario, run.samples).epochSeconds;
    run.shapedEpochS = run.shapedModelEpochS > 0 ? m_rate.epochSeconds() : 0;
}

} // namespace ringside
