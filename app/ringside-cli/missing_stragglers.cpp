// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/missing_stragglers.h"

#include "engine/scenario/cluster/stragglers.h"

#include <algorithm>

namespace ringside {

std::string missingStragglerLine(const Scenario& scenario, const std::vector<int>& counts) {
    const std::vector<Rank> slower = slowerWorkers(scenario);
    if (slower.empty())
        return {};
    if (!computeTimesVary(scenario) && std::ranges::min(counts) <= slower.back())
        return "With fewer than " + std::to_string(slower.back() + 1)
            + " workers, the straggler worker-" + std::to_string(slower.back())
            + " is not in the cluster.\n";
    return std::ranges::count(counts, 1) > 0 && !scenario.cluster.stragglers.empty()
        ? "A single worker is never a straggler.\n"
        : "";
}

} // namespace ringside
