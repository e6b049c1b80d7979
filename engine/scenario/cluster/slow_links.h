// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <functional>

namespace ringside {

/// The parts of a node's link that are at least as good as the cluster's.
NodeOverride withoutSlowParts(NodeOverride link, const ClusterSettings& cluster);

/// Leaves the chosen nodes and their machines only those parts.
void removeSlowLinks(Scenario&, const std::function<bool(Rank)>& isChosen);

/// The scenario in which no node's link is ever worse than the cluster's. Better links stay.
Scenario withoutSlowLinks(const Scenario& scenario);

/// The workers and servers whose link, or whose machine's link, is worse than the cluster's, in
/// order of rank.
std::vector<Rank> nodesWithSlowLinks(const Scenario&);

} // namespace ringside
