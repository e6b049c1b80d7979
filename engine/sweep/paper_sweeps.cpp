// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/sweep/paper_sweeps.h"

#include <algorithm>
#include <array>
#include <utility>

namespace ringside {

namespace {

Scenario builtInBase(std::string_view name) {
    return sweepFromText(std::ranges::find(builtInSweeps(), name, &BuiltInSweep::name)->text).base;
}

/// arXiv 1908.04207, Table 2, in steps per second: asynchronous server 0.45, D-PSGD 0.94,
/// stochastic gradient push 1.02, solo 1.19.
std::optional<double> reportedOverServer(const SweepPlan& plan, const Scenario& point) {
    const auto kinds = std::ranges::find(plan.axes, kindPath, &SweepAxis::path);
    if (kinds == plan.axes.end() || kinds->values.front() != "ps-async")
        return std::nullopt;
    if (point.architecture.kind == ArchitectureKind::Gossip)
        return (isGradientPush(point.architecture) ? 1.02 : 0.94) / 0.45;
    return point.architecture.kind == ArchitectureKind::EagerSolo ? std::optional(1.19 / 0.45)
                                                                  : std::nullopt;
}

/// arXiv 1908.04207, Figure 13, for the same number of steps.
std::optional<double> reportedOnVideos(const SweepPlan& plan, const Scenario& point) {
    const auto kinds = std::ranges::find(plan.axes, kindPath, &SweepAxis::path);
    if (kinds == plan.axes.end() || kinds->values.front() != "ring" || hasSampleEpochs(point))
        return std::nullopt;
    if (point.architecture.kind == ArchitectureKind::EagerMajority)
        return 1.27;
    return point.architecture.kind == ArchitectureKind::EagerSolo ? std::optional(1.64)
                                                                  : std::nullopt;
}

} // namespace

std::optional<double> reportedSpeedup(
    const SweepPlan& plan, const std::vector<std::string>& values) {
    if (plan.study == baselinePaperSweep)
        return reportedOverServer(plan, scenarioAt(plan, values));
    if (plan.study == accuracyPaperSweep)
        return reportedOnVideos(plan, scenarioAt(plan, values));
    // Delay in seconds and speed-up of solo allreduce: arXiv 1908.04207, Figure 10.
    constexpr std::array reported{std::pair(0.2, 1.50), std::pair(0.3, 1.75), std::pair(0.4, 2.01)};
    if (plan.study != eagerPaperSweep && plan.study != measuredEagerSweep)
        return std::nullopt;
    const Scenario point = scenarioAt(plan, values);
    Scenario paper = builtInBase(eagerPaperSweep);
    paper.architecture.kind = ArchitectureKind::EagerSolo;
    for (const auto& [delay, speedup] : reported) {
        paper.cluster.stragglers.front().delayS = delay;
        if (point.architecture == paper.architecture && point.cluster == paper.cluster
            && point.training.epochBy == paper.training.epochBy)
            return speedup;
    }
    return std::nullopt;
}

} // namespace ringside
