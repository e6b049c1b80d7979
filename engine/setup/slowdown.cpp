// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/setup/slowdown.h"

#include <algorithm>

namespace ringside {

namespace {

bool isFixedStraggler(const Straggler& straggler, Rank worker) {
    return straggler.kind == StragglerKind::Fixed && straggler.worker == worker;
}

} // namespace

bool hasPlannedSlowdown(const Scenario& scenario, Rank worker) {
    const std::string name = nodeName(worker, scenario.cluster.workers);
    return std::ranges::any_of(scenario.faults, [&](const PlannedFault& fault) {
        return fault.action == FaultAction::Slow && fault.node == name;
    });
}

std::optional<double> slowdownOf(const Scenario& scenario, Rank worker) {
    if (hasPlannedSlowdown(scenario, worker))
        return std::nullopt;
    double factor = 1;
    for (const Straggler& straggler : scenario.cluster.stragglers) {
        if (!isFixedStraggler(straggler, worker))
            continue;
        if (straggler.delayS > 0)
            return std::nullopt;
        factor *= straggler.factor;
    }
    return factor;
}

Scenario withSlowdown(Scenario scenario, Rank worker, double factor) {
    const std::string name = nodeName(worker, scenario.cluster.workers);
    std::erase_if(scenario.faults, [&](const PlannedFault& fault) {
        return fault.action == FaultAction::Slow && fault.node == name;
    });
    std::vector<Straggler>& stragglers = scenario.cluster.stragglers;
    std::erase_if(stragglers,
        [worker](const Straggler& straggler) { return isFixedStraggler(straggler, worker); });
    if (factor != 1)
        stragglers.push_back({.worker = worker, .factor = factor});
    return scenario;
}

} // namespace ringside
