// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/collectives/allreduce.h"
#include "engine/strategies/programs.h"

namespace ringside {

Task<> trainTree(Node& node, Replica& replica) {
    const double piece = replica.settings().pieceBytes;
    for (Step step = 0; step < replica.steps(); ++step) {
        co_await node.compute(replica.gradientWork(step));
        replica.requireFinite(step);
        co_await doubleTreeAllreduce(node, replica.rackSize(), replica.gradient(), piece, step);
        replica.apply(replica.gradient().values(), step);
        co_await node.sendsDone();
        replica.done(step, node.rank() == 0);
    }
}

} // namespace ringside
