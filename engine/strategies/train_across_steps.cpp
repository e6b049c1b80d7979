// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/collectives/allreduce.h"
#include "engine/scenario/architectures.h"
#include "engine/strategies/programs.h"

namespace ringside {

namespace {

const ModelUnit& unitOf(const Replica& replica, int number) {
    return replica.units()[static_cast<std::size_t>(number)];
}

/// An exchange's note to the program: the weights of this unit are those after `step`.
Tag updated(Step step, int number) {
    return {MessageKind::Gradient, step, number};
}

/// Adds up the gradient of one unit, while others are computed or exchanged, and updates it.
Task<> exchangeUnit(Node& node, Replica& replica, Step step, int number) {
    const ModelUnit& unit = unitOf(replica, number);
    const ArchitectureSettings& settings = replica.settings();
    const bool lowestFirst = settings.transmit == Transmit::FirstLayersFirst;
    const auto priority = static_cast<std::int16_t>(lowestFirst ? number : 0);
    const Vector gradient = replica.gradient(unit);
    if (topologyOf(settings.kind) == Topology::Ring) {
        const Tag first{MessageKind::Chunk, step, 2 * number * node.workers(), priority};
        co_await ringAllreduce(node, gradient, first);
        replica.apply(unit, gradient.values(), step);
    } else {
        const Tag tag{MessageKind::Gradient, step, number, priority};
        const Vector sum = replica.sum(unit);
        co_await directAllreduce(node, gradient, sum.values(), tag);
        replica.apply(unit, sum.values(), step);
    }
    node.note(updated(step, number));
}

/// Waits until a unit has its new weights. With the last one the step is over, and the next forward
/// pass has come so far already.
Task<> unitUpdated(Node& node, Replica& replica, Step step, int number) {
    replica.tell(step, number, UnitWork::Reduce);
    const Message there = co_await node.receive(node.rank(), updated(step, number));
    if (&unitOf(replica, number) == &replica.units().back())
        replica.done(step, node.rank() == 0);
}

} // namespace

Task<> trainAcrossSteps(Node& node, Replica& replica) {
    const int units = static_cast<int>(replica.units().size());
    const int lastBatch = replica.batches() - 1;
    for (Step step = 0; step < replica.steps(); ++step) {
        for (int unit = 0; unit < units; ++unit) {
            if (step > 0)
                co_await unitUpdated(node, replica, step - 1, unit);
            replica.tell(step, unit, UnitWork::Forward);
            const int batchesBetween = unit + 1 == units ? lastBatch : 0;
            co_await node.compute(
                replica.forwardWork(step, unitOf(replica, unit), 0, batchesBetween));
        }
        for (int unit = units - 1; unit >= 0; --unit) {
            replica.tell(step, unit, UnitWork::Backward);
            co_await node.compute(replica.backwardWork(step, unitOf(replica, unit), lastBatch));
            replica.requireFinite(step);
            node.spawn(exchangeUnit(node, replica, step, unit));
        }
    }
    for (int unit = 0; unit < units; ++unit)
        co_await unitUpdated(node, replica, replica.steps() - 1, unit);
}

} // namespace ringside
