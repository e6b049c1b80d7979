// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/collectives/allreduce.h"
#include "engine/scenario/architectures.h"
#include "engine/strategies/overlap.h"
#include "engine/strategies/programs.h"

namespace ringside {

namespace {
Task<> exchangeRound(Node& node, Replica& replica, Step step, int k) {
    const Bucket& bucket = replica.buckets()[static_cast<std::size_t>(k)];
    if (topologyOf(replica.settings().kind) == Topology::Racks)
        co_await hierarchicalAllreduce(node, replica.rackSize(), replica.gradient(bucket), step, k);
    else
        co_await ringAllreduce(
            node, replica.gradient(bucket), {MessageKind::Chunk, step, 2 * k * node.workers()});
}
} // namespace

Task<> trainRingOverlapped(Node& node, Replica& replica) {
    node.spawn(exchangeBuckets(node, replica, exchangeRound));
    for (Step step = 0; step < replica.steps(); ++step) {
        co_await computeBuckets(node, replica, step);
        co_await bucketsExchanged(node, replica, step);
        replica.apply(replica.gradient().values(), step);
        co_await node.sendsDone();
        replica.done(step, node.rank() == 0);
    }
}

} // namespace ringside
