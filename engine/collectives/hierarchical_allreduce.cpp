// SPDX-License-Identifier: GPL-3.0-or-later

#include "engine/collectives/allreduce.h"

namespace ringside {

namespace {
/// Ranks from `first` on, `distance` apart.
Group every(const Node& node, Rank first, int distance, int count) {
    std::vector<Rank> ranks;
    for (int i = 0; i < count; ++i)
        ranks.push_back(first + i * distance);
    return Group(node, std::move(ranks));
}
} // namespace

Task<> hierarchicalAllreduce(Node& node, int rackSize, Vector gradient, Step step, int bucket) {
    const int first = 2 * bucket * node.workers();
    const int place = node.rank() % rackSize, racks = node.workers() / rackSize;
    const Group rack = every(node, node.rank() - place, 1, rackSize);
    const Group twins = every(node, place, rackSize, racks);
    const int own = (place + 1) % rackSize; // the share that the first phase leaves here

    co_await ringReduceScatter(node, rack, gradient, {MessageKind::Chunk, step, first});
    co_await ringAllreduce(node, twins, gradient.part(own, rackSize),
        {MessageKind::Across, step, first + own * 2 * racks});
    co_await ringAllgather(node, rack, gradient, {MessageKind::Chunk, step, first + rackSize});
}

} // namespace ringside
