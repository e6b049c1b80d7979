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

/// The messages of a unit between a worker and a server. ShardMap counts units from the last one.
Tag parcelTag(const Node& node, MessageKind kind, Step step, int bucket, int server,
    std::int16_t priority = 0) {
    return {kind, step, bucket * node.servers() + server, priority};
}

Task<> pullUnit(Node& node, Replica& replica, Step step, int bucket) {
    for (int s = 0; s < node.servers(); ++s)
        if (const Parcel& parcel = replica.shards().push(s, bucket); !parcel.empty()) {
            const Message in = co_await node.receive(
                node.server(s), parcelTag(node, MessageKind::Weights, step, bucket, s));
            replica.take(parcel, in.values());
        }
}

Task<> pushAndPullUnit(Node& node, Replica& replica, Step step, int number, std::int16_t priority) {
    const int bucket = replica.shards().buckets() - 1 - number;
    for (int s = 0; s < node.servers(); ++s)
        if (!replica.shards().push(s, bucket).empty()) {
            const Replica::Outgoing out = replica.push(s, bucket);
            node.send(node.server(s), parcelTag(node, MessageKind::Push, step, bucket, s, priority),
                out.values, out.size);
        }
    if (step + 1 < replica.steps()) // the run's last pull is omitted
        co_await pullUnit(node, replica, step + 1, bucket);
    else
        co_await node.sendsDone();
}

Task<> pullFirstWeights(Node& node, Replica& replica) {
    for (int s = 0; s < node.servers(); ++s)
        node.signal(node.server(s), {MessageKind::PullRequest, 0, s});
    for (int bucket = 0; bucket < replica.shards().buckets(); ++bucket)
        co_await pullUnit(node, replica, 0, bucket);
}

/// Gets the new weights of one unit, while others are computed or exchanged.
Task<> exchangeUnit(Node& node, Replica& replica, Step step, int number, std::int16_t priority) {
    const ModelUnit& unit = unitOf(replica, number);
    const Vector gradient = replica.gradient(unit);
    if (node.servers() > 0) {
        co_await pushAndPullUnit(node, replica, step, number, priority);
    } else if (topologyOf(replica.settings().kind) == Topology::Ring) {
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
        replica.done(step, node.rank() == 0 && node.servers() == 0);
}

void sendUnit(Node& node, Shard& shard, Step step, int bucket, std::span<const Rank> workers) {
    const std::vector<float> weights = shard.weightsOf(bucket);
    for (const Rank worker : workers)
        node.send(worker,
            parcelTag(
                node, MessageKind::Weights, step, bucket, shard.index(), shard.priorityOf(bucket)),
            weights, shard.map().push(shard.index(), bucket).size);
}

/// A server's note to itself: the last worker's push of some unit has arrived.
Tag pushesComplete(Step step) {
    return {MessageKind::Arrival, step, 0};
}

Task<> collectUnit(Node& node, Shard& shard, int bucket) {
    for (Step step = 0; step < shard.steps(); ++step) {
        std::vector<Message> pushes;
        while (std::ssize(pushes) < node.workers()) {
            Message push = co_await node.receiveAny(
                parcelTag(node, MessageKind::Push, step, bucket, shard.index()));
            pushes.push_back(std::move(push));
        }
        shard.queueUnit(std::move(pushes));
        node.note(pushesComplete(step));
    }
}

} // namespace

Task<> trainAcrossSteps(Node& node, Replica& replica) {
    const int units = static_cast<int>(replica.units().size());
    const int lastBatch = replica.batches() - 1;
    const std::vector<std::int16_t> priorities
        = sendPriorities(replica.units(), replica.settings().transmit);
    if (node.servers() > 0)
        co_await pullFirstWeights(node, replica);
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
            node.spawn(exchangeUnit(
                node, replica, step, unit, priorities[static_cast<std::size_t>(unit)]));
        }
    }
    for (int unit = 0; unit < units; ++unit)
        co_await unitUpdated(node, replica, replica.steps() - 1, unit);
}

Task<> serveAcrossSteps(Node& node, Shard& shard) {
    std::vector<Rank> workers;
    while (std::ssize(workers) < node.workers()) {
        const Message request
            = co_await node.receiveAny({MessageKind::PullRequest, 0, shard.index()});
        workers.push_back(request.from());
    }
    int units = 0;
    for (int bucket = shard.map().buckets() - 1; bucket >= 0; --bucket)
        if (!shard.map().push(shard.index(), bucket).empty()) {
            ++units;
            sendUnit(node, shard, 0, bucket, workers);
            node.spawn(collectUnit(node, shard, bucket));
        }
    for (Step step = 0; step < shard.steps(); ++step) {
        for (int updates = 0; updates < units; ++updates) {
            const Message complete = co_await node.receiveAny(pushesComplete(step));
            const Shard::UnitUpdate update = shard.nextUnitUpdate(step);
            co_await node.compute(update.work);
            if (step + 1 < shard.steps())
                sendUnit(node, shard, step + 1, update.bucket, update.senders);
        }
        shard.done(step);
    }
}

} // namespace ringside
