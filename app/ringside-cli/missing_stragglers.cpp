// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/missing_stragglers.h"

#include "engine/scenario/cluster/stragglers.h"

#include <algorithm>

namespace ringside {

std::string missingStragglerLine(const Scenario& scenario, const std::vector<int>& counts) {
    if (slowerWorkers(scenario).empty())
        return {};
    Scenario unmoved = scenario; // a list of compute times stays with its ranks
    unmoved.cluster.stragglers.clear();
    const std::vector<Rank> slower = slowerWorkers(unmoved);
    if (!slower.empty() && !computeTimesVary(scenario) && std::ranges::min(counts) <= slower.back())
        return "With fewer than " + std::to_string(slower.back() + 1)
            + " workers, the straggler worker-" + std::to_string(slower.back())
            + " is not in the cluster.\n";
    return std::ranges::count(counts, 1) > 0 && !scenario.cluster.stragglers.empty()
        ? "A single worker is never a straggler.\n"
        : "";
}

} // namespace ringside
