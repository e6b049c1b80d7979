// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/sweep/paper_sweeps.h"

#include <algorithm>
#include <array>
#include <utility>

namespace ringside {

std::optional<double> reportedSpeedup(
    const SweepPlan& plan, const std::vector<std::string>& values) {
    // Delay in seconds and speed-up of solo allreduce: arXiv 1908.04207, Figure 10.
    constexpr std::array reported{std::pair(0.2, 1.50), std::pair(0.3, 1.75), std::pair(0.4, 2.01)};
    if (plan.base.name != eagerPaperSweep)
        return std::nullopt;
    const Scenario point = scenarioAt(plan, values);
    Scenario paper = sweepFromText(
        std::ranges::find(builtInSweeps(), eagerPaperSweep, &BuiltInSweep::name)->text)
                         .base;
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
