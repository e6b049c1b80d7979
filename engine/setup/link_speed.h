// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/cluster/topology.h"

#include <array>
#include <vector>

namespace ringside {

/// One of the things that limit a link: a node's network interface, or the uplink of the racks.
struct LinkEnd {
    Rank node = noRank; ///< noRank for the uplink
    double bitsPerS = 0;
    std::array<double, 3> choices{}; ///< slower, usual and faster
};

/// A server comes first. Empty if the scenario's bandwidths have no effect.
std::vector<LinkEnd> linkEnds(const Scenario&, Link);
/// `node` as in LinkEnd.
Scenario withLinkSpeed(Scenario, Rank node, double bitsPerS);

} // namespace ringside
