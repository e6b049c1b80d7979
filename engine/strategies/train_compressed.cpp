// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/collectives/allreduce.h"
#include "engine/scenario/architectures.h"
#include "engine/strategies/programs.h"

namespace ringside {

Task<> trainCompressed(Node& node, Replica& replica) {
    using Exchange
        = Task<std::vector<Message>> (*)(Node&, std::span<const float>, Bytes, MessageKind, Step);
    const Exchange round = ringAllgather, direct = directAllgather;
    const bool ring = topologyOf(replica.settings().kind) == Topology::Ring;
    const Exchange exchange = ring ? round : direct;
    for (Step step = 0; step < replica.steps(); ++step) {
        co_await node.compute(replica.gradientWork(step));
        replica.requireFinite(step);
        const auto [own, size] = replica.compressed();
        const std::vector<Message> others
            = co_await exchange(node, own, size, MessageKind::Gradient, step);
        replica.addUp(others);
        replica.apply(replica.sum(), step);
        co_await node.sendsDone();
        replica.done(step, node.rank() == 0);
    }
    replica.checkLedger();
}

} // namespace ringside
