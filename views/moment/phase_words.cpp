// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/moment/stage_words.h"

#include "engine/scenario/topology.h"
#include "views/moment/holdings.h"

#include <algorithm>
#include <array>

namespace ringside {

namespace {

struct Count {
    int started = 0, delivered = 0, total = 0;
};

Count count(const RoundSlice& slice, MessageKind kind, Time t) {
    Count result;
    for (const MessageEvent& message : slice.messages)
        if (message.kind == kind) {
            ++result.total;
            result.started += message.start <= t;
            result.delivered += message.delivered <= t;
        }
    return result;
}

QString ringPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    int step = -1, bucket = 0, buckets = 1;
    bool moving = false;
    for (std::size_t i = 0; i < slice.messages.size(); ++i) {
        const MessageEvent& message = slice.messages[i];
        if (!isRingPart(message))
            continue;
        const int own = partOf(message) / (2 * std::max(1, index.members));
        buckets = std::max(buckets, own + 1);
        if (message.start > frame.at)
            continue;
        step = own > bucket ? index.sequence[i]
                            : std::max(step, own == bucket ? index.sequence[i] : -1);
        bucket = std::max(bucket, own);
        moving = moving || frame.at < message.delivered;
    }
    if (step < 0)
        return StageText::tr("computing");
    if (!moving && bucket + 1 == buckets && step + 1 >= index.ringSteps())
        return StageText::tr("complete");
    frame.step = StageText::tr("ring hop %1 of %2").arg(step + 1).arg(index.ringSteps());
    const QString phase
        = step < index.members - 1 ? StageText::tr("reduce-scatter") : StageText::tr("allgather");
    const QString words
        = StageText::tr("%1, hop %2 of %3").arg(phase).arg(step + 1).arg(index.ringSteps());
    return buckets == 1
        ? words
        : StageText::tr("bucket %1 of %2, %3").arg(bucket + 1).arg(buckets).arg(words);
}

QString sharedPhase(StageFrame& frame, const RoundSlice& slice) {
    const Count shares = count(slice, MessageKind::Shard, frame.at);
    const Count sums = count(slice, MessageKind::Reduced, frame.at);
    if (shares.started == 0)
        return StageText::tr("computing");
    if (sums.started == 0) {
        frame.step = StageText::tr("%1 of %2 chunks").arg(shares.delivered).arg(shares.total);
        return StageText::tr("reduce-scatter, %1 of %2 chunks received")
            .arg(shares.delivered)
            .arg(shares.total);
    }
    if (sums.delivered == sums.total && shares.delivered == shares.total)
        return StageText::tr("complete");
    frame.step = StageText::tr("%1 of %2 sums").arg(sums.delivered).arg(sums.total);
    return StageText::tr("allgather, %1 of %2 sums received").arg(sums.delivered).arg(sums.total);
}

QString cubePhase(StageFrame& frame, const RoundSlice& slice) {
    int first = 0, last = -1, now = -1;
    bool moving = false;
    for (const MessageEvent& message : slice.messages) {
        if (message.kind != MessageKind::Exchange || handsOverResult(message))
            continue;
        const int part = partOf(message);
        first = last < 0 ? part : std::min(first, part);
        last = std::max(last, part);
        if (message.start > frame.at)
            continue;
        now = std::max(now, part);
        moving = moving || frame.at < message.delivered;
    }
    if (now < 0)
        return StageText::tr("computing");
    if (!moving && now == last)
        return StageText::tr("complete");
    return frame.step
        = StageText::tr("exchange %1 of %2").arg(now - first + 1).arg(last - first + 1);
}

/// Both trees work at once, and one may be ahead.
QString treePhase(StageFrame& frame, const RoundSlice& slice) {
    std::array<Count, 2> up, down;
    for (const MessageEvent& message : slice.messages) {
        const bool rises = message.kind == MessageKind::Upward;
        if (!rises && message.kind != MessageKind::Downward)
            continue;
        Count& pieces = (rises ? up : down)[static_cast<std::size_t>(treeOf(message))];
        ++pieces.total;
        pieces.started += message.start <= frame.at;
        pieces.delivered += message.delivered <= frame.at;
    }
    if (up[0].started + up[1].started == 0)
        return StageText::tr("computing");
    const auto phase = [](const Count& rising, const Count& falling) {
        if (falling.delivered == falling.total && rising.delivered == rising.total)
            return StageText::tr("delivered");
        if (falling.started == 0)
            return StageText::tr("being reduced");
        return rising.delivered == rising.total ? StageText::tr("being broadcast")
                                                : StageText::tr("being reduced and broadcast");
    };
    const QString first = phase(up[0], down[0]), second = phase(up[1], down[1]);
    const int delivered = down[0].delivered + down[1].delivered;
    const int total = down[0].total + down[1].total;
    if (delivered == total)
        return StageText::tr("complete");
    frame.step = StageText::tr("%1 of %2 chunks sent").arg(delivered).arg(total);
    return first == second
        ? StageText::tr("both gradient halves %1").arg(first)
        : StageText::tr("first half of the gradient %1, second half %2").arg(first, second);
}

/// The phase of whoever is furthest.
QString rackPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    const Count across = count(slice, MessageKind::Across, frame.at);
    const Count inside = count(slice, MessageKind::Chunk, frame.at);
    if (inside.started + across.started == 0)
        return StageText::tr("computing");
    if (inside.delivered == inside.total && across.delivered == across.total)
        return StageText::tr("complete");
    std::pair<int, int> furthest; // bucket, phase
    for (std::size_t i = 0; i < slice.messages.size(); ++i)
        if (const MessageEvent& message = slice.messages[i]; message.start <= frame.at)
            furthest = std::max(furthest, {index.bucketOf(message), index.rackPhaseOf(message, i)});
    const auto [bucket, phase] = furthest;
    frame.step = phase == 0 ? StageText::tr("phase 1 of 3")
        : phase == 1        ? StageText::tr("phase 2 of 3")
                            : StageText::tr("phase 3 of 3");
    const QString words = phase == 0
        ? StageText::tr("phase 1 of 3: reduce-scatter within each rack")
        : phase == 1 ? StageText::tr("phase 2 of 3: allreduce of each chunk across racks")
                     : StageText::tr("phase 3 of 3: allgather within each rack");
    return index.buckets == 1
        ? words
        : StageText::tr("bucket %1 of %2, %3").arg(bucket + 1).arg(index.buckets).arg(words);
}

QString localPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    if (count(slice, MessageKind::Average, frame.at).total == 0)
        return StageText::tr("local step, no communication");
    const QString phase = ringPhase(frame, slice, index);
    return frame.step.isEmpty() ? phase : StageText::tr("averaging weights, %1").arg(phase);
}

QString gossipPhase(StageFrame& frame, const RoundSlice& slice) {
    const Count weights = count(slice, MessageKind::Mix, frame.at);
    if (weights.started == 0)
        return StageText::tr("computing");
    if (weights.delivered == weights.total)
        return StageText::tr("complete");
    frame.step = StageText::tr("%1 of %2 received").arg(weights.delivered).arg(weights.total);
    return StageText::tr("gossip, %1 of %2 models received")
        .arg(weights.delivered)
        .arg(weights.total);
}

QString meshPhase(StageFrame& frame, const RoundSlice& slice) {
    const Count gradients = count(slice, MessageKind::Gradient, frame.at);
    if (gradients.started == 0)
        return StageText::tr("computing");
    if (gradients.delivered == gradients.total)
        return StageText::tr("complete");
    frame.step = StageText::tr("%1 of %2 gradients").arg(gradients.delivered).arg(gradients.total);
    return StageText::tr("exchange, %1 of %2 gradients received")
        .arg(gradients.delivered)
        .arg(gradients.total);
}

/// Compressed gradients around the ring: nobody is further than the last one to begin a send.
QString roundTripPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    const Count gradients = count(slice, MessageKind::Gradient, frame.at);
    if (gradients.started == 0)
        return StageText::tr("computing");
    if (gradients.delivered == gradients.total)
        return StageText::tr("complete");
    std::vector<int> sent(static_cast<std::size_t>(index.workers));
    for (const MessageEvent& message : slice.messages)
        if (message.kind == MessageKind::Gradient && message.start <= frame.at
            && message.from < index.workers)
            ++sent[static_cast<std::size_t>(message.from)];
    const QString words
        = StageText::tr("hop %1 of %2").arg(std::ranges::max(sent)).arg(index.workers - 1);
    frame.step = words;
    return StageText::tr("allgather of all workers' gradients, %1").arg(words);
}

QString starPhase(StageFrame& frame, const RoundSlice& slice) {
    const Count pushes = count(slice, MessageKind::Push, frame.at);
    if (pushes.started == 0)
        return StageText::tr("computing");
    if (pushes.delivered < pushes.total) {
        frame.step = StageText::tr("%1 of %2 pushes").arg(pushes.delivered).arg(pushes.total);
        return StageText::tr("push, %1 of %2 gradients at the servers")
            .arg(pushes.delivered)
            .arg(pushes.total);
    }
    const bool updating = std::any_of(frame.nodes.begin(), frame.nodes.end(),
        [](const NodeFrame& node) { return node.server && node.state == NodeState::Update; });
    if (updating)
        return frame.step = StageText::tr("update");
    Count weights;
    for (const MessageEvent& message : slice.messages)
        if (message.kind == MessageKind::Weights && message.start >= slice.round.lastArrival) {
            ++weights.total;
            weights.delivered += message.delivered <= frame.at;
        }
    if (weights.delivered == weights.total)
        return StageText::tr("complete");
    frame.step = StageText::tr("%1 of %2 pulls").arg(weights.delivered).arg(weights.total);
    return StageText::tr("pull, %1 of %2 weight messages delivered")
        .arg(weights.delivered)
        .arg(weights.total);
}

/// The round's sum begins with the trigger, which is its last arrival in the record.
QString eagerPhase(StageFrame& frame, const RoundSlice& slice) {
    if (frame.at < slice.round.lastArrival)
        return StageText::tr("computing");
    const Count parts = count(slice, MessageKind::Partial, frame.at);
    if (frame.at >= slice.round.end)
        return StageText::tr("complete");
    frame.step = StageText::tr("%1 in transit").arg(parts.started - parts.delivered);
    return StageText::tr("partial allreduce");
}

/// Nobody waits for all: how many are computing, how much is on its way.
QString freePhase(StageFrame& frame, const RoundSlice& slice) {
    const auto computing = std::count_if(frame.nodes.begin(), frame.nodes.end(),
        [](const NodeFrame& node) { return !node.server && node.state == NodeState::Compute; });
    const auto moving = std::count_if(
        slice.messages.begin(), slice.messages.end(), [&](const MessageEvent& message) {
            return message.start <= frame.at && frame.at < message.delivered;
        });
    frame.step = StageText::tr("%1 in transit").arg(moving);
    return StageText::tr("as counted by the slowest worker; %1 computing, %2 messages in transit")
        .arg(computing)
        .arg(moving);
}

/// What the worker that is furthest does; the others are close behind.
QString unitPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    const MemoryEvent *furthest = nullptr, *pass = nullptr;
    for (Rank worker = 0; worker < index.workers; ++worker) {
        const MemoryEvent* const row = exchangeAt(worker, slice, frame.at);
        if (row && (!furthest || row->at > furthest->at))
            furthest = row;
        const MemoryEvent* const computed = passAt(worker, slice, frame.at);
        if (computed && (!pass || computed->at > pass->at))
            pass = computed;
    }
    if (!furthest || frame.at >= slice.round.end)
        return furthest ? StageText::tr("complete") : StageText::tr("computing");
    const bool backward = pass && pass->work == UnitWork::Backward;
    const QString direction = backward ? StageText::tr("backward") : StageText::tr("forward");
    const bool computes = pass && pass->at >= furthest->at;
    const QString unit = unitText(computes ? *pass : *furthest, index);
    frame.step = QStringLiteral("%1, %2").arg(direction, unit);
    if (computes)
        return StageText::tr("%1 through %2").arg(direction, unit);
    return furthest->work == UnitWork::Gather
        ? StageText::tr("%1, allgather of %2 weights").arg(direction, unit)
        : StageText::tr("%1, reduce-scatter of %2 gradients").arg(direction, unit);
}

/// Steps that overlap: what the worker that is furthest computes, and how many sums are everywhere.
QString overlappingPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    std::vector<bool> complete(static_cast<std::size_t>(index.units), true);
    for (const MessageEvent& message : slice.messages)
        if (message.delivered > frame.at)
            complete[static_cast<std::size_t>(index.unitOf(message))] = false;
    const auto sums = std::ranges::count(complete, true);
    const MemoryEvent* pass = nullptr;
    for (Rank worker = 0; worker < index.workers; ++worker) {
        const MemoryEvent* const own = passAt(worker, slice, frame.at);
        if (own && (!pass || own->at > pass->at))
            pass = own;
    }
    if (!pass || frame.at >= slice.round.end)
        return pass ? StageText::tr("complete") : StageText::tr("computing");
    frame.step = StageText::tr("%1 of %2 sums").arg(sums).arg(index.units);
    const QString words = StageText::tr("%1 through %2; allreduce: %3 complete")
                              .arg(workText(pass->work), unitText(*pass, index), frame.step);
    return pass->step > slice.round.step ? StageText::tr("next step: %1").arg(words) : words;
}

QString phaseOf(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    if (index.units > 0)
        return overlappingPhase(frame, slice, index);
    switch (index.kind) {
    case ArchitectureKind::Ring:
        if (index.compressed)
            return roundTripPhase(frame, slice, index);
        return ringPhase(frame, slice, index);
    case ArchitectureKind::Sharded:
        return unitPhase(frame, slice, index);
    case ArchitectureKind::P2p:
        return meshPhase(frame, slice);
    case ArchitectureKind::Ps:
        return starPhase(frame, slice);
    case ArchitectureKind::P2pSharded:
        return sharedPhase(frame, slice);
    case ArchitectureKind::RecursiveDoubling:
    case ArchitectureKind::HalvingDoubling:
        return cubePhase(frame, slice);
    case ArchitectureKind::Tree:
        return treePhase(frame, slice);
    case ArchitectureKind::Hierarchical:
        return index.racks > 1 ? rackPhase(frame, slice, index) : ringPhase(frame, slice, index);
    case ArchitectureKind::EagerSolo:
    case ArchitectureKind::EagerMajority:
    case ArchitectureKind::EagerQuorum:
        return eagerPhase(frame, slice);
    case ArchitectureKind::PsAsync:
        return freePhase(frame, slice);
    case ArchitectureKind::LocalSgd:
        return localPhase(frame, slice, index);
    case ArchitectureKind::Gossip:
        return gossipPhase(frame, slice);
    }
    return {};
}

} // namespace

void describe(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    const QString phase = phaseOf(frame, slice, index);
    frame.headline = QStringLiteral("%1, %2").arg(roundText(slice.round.step), phase);
}

} // namespace ringside
