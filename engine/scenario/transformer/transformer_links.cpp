// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/transformer/transformer_links.h"

#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/presets/cluster_links.h"

#include <algorithm>

namespace ringside {

namespace {

constexpr double interconnectEfficiency = 0.69, networkEfficiency = 0.40;
constexpr double networkHopSeconds = 40e-6;

/// The fitted efficiency holds for fast networks. A slower one delivers its payload rate, up to
/// what the slowest fast one delivers.
double networkBitsPerS(double payload) {
    constexpr double fast = 100e9;
    return std::min(payload,
        networkEfficiency * std::max(fast, linkClassBandwidth(clusterNetworks(), payload)));
}

EffectiveLink effectiveLink(const LinkSpeed& speed, bool isNetwork, const GpuSettings& gpu) {
    const double bitsPerS = gpu.linkEfficiency ? *gpu.linkEfficiency
            * nominalBandwidth(isNetwork ? clusterNetworks() : interconnects(), speed)
        : isNetwork
        ? networkBitsPerS(speed.bandwidthBitsPerS)
        : interconnectEfficiency * linkClassBandwidth(interconnects(), speed.bandwidthBitsPerS);
    const double leastLatency = isNetwork && !gpu.linkEfficiency ? networkHopSeconds : 0;
    return {bitsPerS / 8 / gpu.slowdown, std::max(speed.latencyS, leastLatency) * gpu.slowdown};
}

} // namespace

TransformerLinks::TransformerLinks(const Scenario& scenario) {
    const ClusterSettings& cluster = scenario.cluster;
    const GpuSettings gpu = cluster.gpu.value_or(GpuSettings());
    inside = effectiveLink(
        {cluster.bandwidthBitsPerS, cluster.latencyS}, hasOneGpuPerNode(cluster), gpu);
    between = effectiveLink(networkSpeed(cluster), true, gpu);
    tensor = replicas = stages = inside;
    if (rackSize(scenario) == cluster.workers)
        return;

    const ParallelGrid grid = gridOf(scenario);
    const double perNode = rackSize(scenario);
    const auto shareOf = [&](double gpus) { // the part of the network link that belongs to them
        return between.bytesPerS * (cluster.betweenRacks.shared ? gpus / perNode : 1);
    };
    const auto ring = [&](int size, int stride) -> EffectiveLink {
        if (size * stride <= perNode)
            return inside;
        const double local = std::clamp<double>(perNode / stride, 1, size);
        return {std::min(inside.bytesPerS, shareOf(local)), between.latencyS};
    };
    tensor = ring(grid.tensorRanks, 1);
    replicas = ring(grid.replicas, grid.tensorRanks);
    stages = {shareOf(1), between.latencyS};
}

} // namespace ringside
