// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/cluster/placement.h"

#include <cstddef>

namespace ringside {

/// Each further node goes where it has the most of a core (Jefferson, D'Hondt).
std::vector<int> placeNodes(int nodes, const std::vector<int>& cores) {
    std::vector<int> counts(cores.size(), 1);
    for (int placed = static_cast<int>(cores.size()); placed < nodes; ++placed) {
        std::size_t best = 0;
        for (std::size_t i = 1; i < cores.size(); ++i)
            if (cores[i] * (counts[best] + 1) > cores[best] * (counts[i] + 1))
                best = i;
        ++counts[best];
    }
    std::vector<int> machineOf;
    for (std::size_t machine = 0; machine < counts.size(); ++machine)
        machineOf.insert(
            machineOf.end(), static_cast<std::size_t>(counts[machine]), static_cast<int>(machine));
    return machineOf;
}

} // namespace ringside
