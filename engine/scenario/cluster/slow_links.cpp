// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/cluster/slow_links.h"

#include "engine/scenario/planned_changes.h"

#include <algorithm>

namespace ringside {

NodeOverride withoutSlowParts(NodeOverride link, const ClusterSettings& cluster) {
    if (link.bandwidthBitsPerS && *link.bandwidthBitsPerS < cluster.bandwidthBitsPerS)
        link.bandwidthBitsPerS.reset();
    for (const auto& [own, usual] : {std::pair{&link.latencyS, cluster.latencyS},
             {&link.jitterS, cluster.jitterS}, {&link.loss, cluster.loss}})
        if (own->value_or(usual) > usual)
            own->reset();
    return link;
}

void removeSlowLinks(
    ClusterSettings& cluster, const std::function<bool(const std::string&)>& isChosen) {
    std::vector<NodeOverride> links;
    for (const NodeOverride& link : cluster.nodes) {
        const NodeOverride kept = isChosen(link.node) ? withoutSlowParts(link, cluster) : link;
        if (kept == link || kept != NodeOverride{.node = link.node})
            links.push_back(kept);
    }
    cluster.nodes = std::move(links);
}

Scenario withoutSlowLinks(const Scenario& scenario) {
    return withEditThroughout(scenario, [](Scenario& state) {
        removeSlowLinks(state.cluster, [](const std::string&) { return true; });
    });
}

std::vector<Rank> nodesWithSlowLinks(const ClusterSettings& cluster) {
    std::vector<Rank> nodes;
    for (const NodeOverride& link : cluster.nodes)
        if (const Rank rank = rankOf(link.node, cluster.workers);
            rank >= 0 && withoutSlowParts(link, cluster) != link)
            nodes.push_back(rank);
    std::ranges::sort(nodes);
    return nodes;
}

} // namespace ringside
