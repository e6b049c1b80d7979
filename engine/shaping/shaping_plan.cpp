// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/shaping/shaping_plan.h"

#include "engine/base/usable_cores.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/workload.h"
#include "engine/shaping/step_rate.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr double maxOmittedShare = 0.1;
constexpr double packetBytes = 1448, messageHeaderBytes = 100;

// Cautious costs for one core. They choose the slowdown, and enter no result.
constexpr double coreFlops = 5e9, secondsPerParameter = 4e-9;
constexpr double secondsPerMessage = 100e-6, secondsPerPacket = 20e-6, secondsPerStep = 500e-6;
/// Above this rate, the kernel's timers are too coarse to release single packets.
constexpr double maxShapedBitsPerS = 50e6;

Scenario withSteps(Scenario scenario, Step steps) {
    const Step epoch = std::max<Step>(1, stepsPerEpoch(scenario, assumedSampleCount(scenario)));
    scenario.training.epochs
        = std::max(scenario.training.epochs, static_cast<int>(steps / epoch) + 1);
    scenario.training.steps = steps;
    return scenario;
}

Scenario withBandwidthOnly(Scenario scenario) {
    ClusterSettings& cluster = scenario.cluster;
    cluster.latencyS = 1e-9;
    cluster.jitterS = cluster.loss = 0;
    for (NodeOverride& link : cluster.nodes)
        link.latencyS = link.jitterS = link.loss = std::nullopt;
    cluster.betweenRacks = {cluster.bandwidthBitsPerS, cluster.latencyS, false};
    cluster.machines.clear();
    cluster.allreduceTable.reset();
    return scenario;
}

/// The time that latency, jitter, loss and racks add. In eager-SGD, any change also alters who is
/// late, so its rounds are compared without stragglers.
double omittedSeconds(Scenario scenario, std::int64_t samples) {
    if (isEager(scenario.architecture.kind))
        scenario = withoutStragglers(scenario);
    return std::abs(simulatedTimes(scenario, samples).seconds
        - simulatedTimes(withBandwidthOnly(scenario), samples).seconds);
}

/// Gradients must fit into their stated time, and the handling of messages into the time of the
/// transfers. What nothing can hide must stay within 2 % of a step.
double slowdownFor(const Scenario& scenario, const SimulatedTimes& sample, double steps) {
    const double workers = scenario.cluster.workers;
    const double cores = std::min<double>(usableCores(), workers);
    const auto parameters = static_cast<double>(parameterCount(scenario.model.layers));
    double handling = 0, transfer = 0, compute = sample.seconds, factor = 1;
    for (const NodeAccount& node : sample.accounts) {
        handling += secondsPerMessage * static_cast<double>(node.messagesSent)
            + secondsPerPacket * node.bytesSent.value / packetBytes;
        transfer = std::max(transfer, node.sendBusy.seconds());
        if (node.gradients > 0 && node.compute > Time{})
            compute
                = std::min(compute, node.compute.seconds() / static_cast<double>(node.gradients));
        if (node.sendBusy.seconds() > 0.01 * sample.seconds)
            factor = std::max(
                factor, 8 * node.bytesSent.value / node.sendBusy.seconds() / maxShapedBitsPerS);
    }
    const double gradients
        = 6 * parameters * static_cast<double>(globalBatch(scenario)) / coreFlops;
    const double exposed
        = steps * (secondsPerStep + secondsPerParameter * parameters * workers / cores);
    const double tolerance = 0.02 * sample.seconds;
    return std::ceil(std::max({factor, 2 * gradients / cores / compute, exposed / tolerance,
        handling / cores / (transfer / 4 + tolerance)}));
}

/// An idle link passes its first packet at once, and every message has a header.
double packetShare(const SimulatedTimes& sample, double steps) {
    double seconds = 0;
    for (const NodeAccount& node : sample.accounts)
        if (const double bytes = node.bytesSent.value; bytes > 0) {
            const auto messages = static_cast<double>(node.messagesSent);
            const double unmodelled
                = std::max(std::min(bytes, packetBytes * std::min(steps, messages)),
                    messageHeaderBytes * messages);
            seconds = std::max(seconds, node.sendBusy.seconds() * unmodelled / bytes);
        }
    return seconds / sample.seconds;
}

} // namespace

std::optional<ShapingLimit> limitOfSettings(const Scenario& scenario) {
    if (workloadOf(scenario) != Workload::Mlp || scenario.cluster.gradientBytes)
        return ShapingLimit::Workload;
    if (!hasStatedTimes(scenario))
        return ShapingLimit::StatedTimes;
    if (!scenario.faults.empty() || !scenario.changes.empty())
        return ShapingLimit::Plans;
    if (scenario.cluster.workers > maxShapedWorkers)
        return ShapingLimit::Workers;
    return std::nullopt;
}

Scenario withMeasuringSteps(Scenario scenario) {
    if (limitOfSettings(scenario))
        return scenario;
    const ArchitectureKind kind = scenario.architecture.kind;
    const bool isUneven = computeTimesVary(scenario) || updatesOnArrival(kind)
        || (isEager(kind) && withoutStragglers(scenario) != scenario);
    constexpr Step maxSteps = 400;
    Step steps = std::max<Step>(isUneven ? 20 : 8, 3 * localStepCount(scenario.architecture) + 1);
    // A straggler that nobody waits for needs more rounds to finish enough gradients.
    while (steps < maxSteps
        && simulatedTimes(withSteps(scenario, steps), assumedSampleCount(scenario)).epochSeconds
            == 0)
        steps += steps / 2;
    return withSteps(std::move(scenario), steps);
}

ShapingPlan shapingPlan(const Scenario& scenario) {
    ShapingPlan plan{.limit = limitOfSettings(scenario)};
    if (plan.limit)
        return plan;
    const std::int64_t samples = assumedSampleCount(scenario);
    const Scenario shortened = withMeasuringSteps(scenario);
    const auto steps = static_cast<double>(totalSteps(shortened, samples));
    const SimulatedTimes stated = simulatedTimes(shortened, samples);
    if (steps == 0 || stated.seconds <= 0)
        return plan;
    plan.slowdown = slowdownFor(scenario, stated, steps);
    plan.wallSeconds = plan.slowdown * stated.seconds / steps
        * static_cast<double>(totalSteps(scenario, samples));
    plan.omittedShare = omittedSeconds(shortened, samples) / stated.seconds;
    if (plan.omittedShare > maxOmittedShare) {
        plan.limit = ShapingLimit::Network;
    } else if (const double share = packetShare(stated, steps); share > maxOmittedShare) {
        plan.limit = ShapingLimit::SmallMessages;
        plan.omittedShare = share;
    } else if (plan.wallSeconds > maxShapedWallSeconds) {
        plan.limit = ShapingLimit::Duration;
    }
    return plan;
}

std::string shapingLimitText(const ShapingPlan& plan) {
    if (!plan.limit)
        return {};
    const auto whole = [](double value) { return std::to_string(std::llround(std::ceil(value))); };
    switch (*plan.limit) {
    case ShapingLimit::Workload:
        return "shaped links need a trained MLP with a built-in architecture, such as first-run";
    case ShapingLimit::StatedTimes:
        return "shaped links reproduce a stated bandwidth and compute time, as in first-run, but "
               "this scenario measures its own";
    case ShapingLimit::Plans:
        return "shaped links do not reproduce planned faults or changes; remove them";
    case ShapingLimit::Workers:
        return "shaped links support at most " + whole(maxShapedWorkers) + " workers";
    case ShapingLimit::Network:
        return "shaped links do not reproduce latency, jitter, packet loss or racks, which make "
            + whole(100 * plan.omittedShare) + " % of the predicted step (limit: 10 %)";
    case ShapingLimit::SmallMessages:
        return "the messages are too small for shaped links: packets and headers would change the "
               "step by up to "
            + whole(100 * plan.omittedShare) + " % (limit: 10 %)";
    case ShapingLimit::Duration:
        break;
    }
    return "the run would take about " + whole(plan.wallSeconds / 60)
        + " minutes on shaped links (limit: " + whole(maxShapedWallSeconds / 60)
        + "), at a slowdown of " + whole(plan.slowdown) + "; shorten it with training.steps";
}

} // namespace ringside
