// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/cluster/slow_links.h"

#include "engine/scenario/cluster/machine_links.h"
#include "engine/scenario/planned_changes.h"

#include <set>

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

namespace {

MachineSettings withNormalLink(MachineSettings machine, const ClusterSettings& cluster) {
    const NodeOverride kept = withoutSlowParts(
        NodeOverride{.bandwidthBitsPerS = machine.bandwidthBitsPerS, .latencyS = machine.latencyS},
        cluster);
    machine.bandwidthBitsPerS = kept.bandwidthBitsPerS;
    machine.latencyS = kept.latencyS;
    return machine;
}

} // namespace

void removeSlowLinks(Scenario& scenario, const std::function<bool(Rank)>& isChosen) {
    ClusterSettings& cluster = scenario.cluster;
    std::vector<NodeOverride> links;
    for (const NodeOverride& link : cluster.nodes) {
        const NodeOverride kept
            = isChosen(rankOf(link.node, cluster.workers)) ? withoutSlowParts(link, cluster) : link;
        if (kept == link || kept != NodeOverride{.node = link.node})
            links.push_back(kept);
    }
    cluster.nodes = std::move(links);
    for (Rank rank = 0; const int index : machineOfNodes(scenario))
        if (MachineSettings& machine = cluster.machines[static_cast<std::size_t>(index)];
            isChosen(rank++))
            machine = withNormalLink(machine, cluster);
}

Scenario withoutSlowLinks(const Scenario& scenario) {
    return withEditThroughout(
        scenario, [](Scenario& state) { removeSlowLinks(state, [](Rank) { return true; }); });
}

std::vector<Rank> nodesWithSlowLinks(const Scenario& scenario) {
    const ClusterSettings& cluster = scenario.cluster;
    std::set<Rank> nodes;
    for (const NodeOverride& link : cluster.nodes)
        if (const Rank rank = rankOf(link.node, cluster.workers);
            rank >= 0 && withoutSlowParts(link, cluster) != link)
            nodes.insert(rank);
    const std::vector<int> machineOf = machineOfNodes(scenario);
    for (std::size_t rank = 0; rank < machineOf.size(); ++rank)
        if (const MachineSettings& machine
            = cluster.machines[static_cast<std::size_t>(machineOf[rank])];
            withNormalLink(machine, cluster) != machine)
            nodes.insert(static_cast<Rank>(rank));
    return {nodes.begin(), nodes.end()};
}

} // namespace ringside
