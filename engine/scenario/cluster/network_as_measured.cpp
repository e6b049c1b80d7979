// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/cluster/network_as_measured.h"

namespace ringside {

Scenario withNetworkAsMeasured(
    const Scenario& scenario, double latencyS, double bandwidthBitsPerS) {
    Scenario result = scenario;
    ClusterSettings& cluster = result.cluster;
    if (!cluster.emulate) // such a run slows nobody
        cluster.stragglers.clear();
    cluster.emulate = true;
    cluster.latencyS = latencyS;
    cluster.bandwidthBitsPerS = bandwidthBitsPerS;
    cluster.sharing = Sharing::Fair; // as TCP connections do
    cluster.segmentBytes.reset();
    cluster.allreduceTable.reset();
    cluster.nodes.clear();
    cluster.compute = {}; // it took what it takes
    return result;
}

} // namespace ringside
