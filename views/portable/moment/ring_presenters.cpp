// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/presenters.h"

#include "views/portable/moment/message_progress.h"
#include "views/portable/moment/stage_words.h"

#include <algorithm>
#include <array>

namespace ringside {

namespace {

/// With overlap a chunk's bar is the mean over the buckets.
void ringParts(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    const auto w = static_cast<std::size_t>(index.members);
    const auto& computed = index.computeEnd[static_cast<std::size_t>(node.rank)];
    // A chunk that came before the own gradient was ready is not yet added to it.
    const int own = computed && t >= *computed ? 1 : 0;
    const auto& incoming = index.incoming[static_cast<std::size_t>(node.rank)];
    std::size_t buckets = 1;
    for (const std::size_t i : incoming)
        if (isRingPart(slice.messages[i]) && slice.messages[i].part >= 0)
            buckets = std::max(
                buckets, static_cast<std::size_t>(partOf(slice.messages[i])) / (2 * w) + 1);
    std::vector<double> sums(w * buckets, own);
    for (const std::size_t i : incoming) {
        const MessageEvent& message = slice.messages[i];
        if (message.delivered > t || message.part < 0 || !isRingPart(message))
            continue;
        const auto part = static_cast<std::size_t>(partOf(message));
        double& sum = sums[part / (2 * w) * w + part % w];
        sum = std::max<double>(sum, std::min(index.sequence[i] + 1 + own, index.members));
    }
    node.parts.assign(w, 0.0);
    for (std::size_t i = 0; i < sums.size(); ++i)
        node.parts[i % w] += sums[i] / static_cast<double>(w * buckets);
}

/// With overlap, the stacks of the latest bucket that the worker has begun to exchange.
std::vector<int> bucketStacks(Rank rank, const RoundSlice& slice, const SliceIndex& index, Time t) {
    const int w = std::max(1, index.members);
    int bucket = -1;
    for (const std::size_t i : index.outgoing[std::size_t(rank)])
        if (isRingPart(slice.messages[i]) && slice.messages[i].queued <= t)
            bucket = std::max(bucket, partOf(slice.messages[i]) / (2 * w));
    std::vector<int> counts(std::size_t(w), bucket >= 0 ? 1 : 0);
    for (const std::size_t i : index.incoming[std::size_t(rank)])
        if (const MessageEvent& message = slice.messages[i];
            isRingPart(message) && message.delivered <= t && partOf(message) / (2 * w) == bucket)
            counts[std::size_t(partOf(message) % w)] = std::min(index.sequence[i] + 2, w);
    const bool moreToCompute = !hasGradient(rank, index, t);
    return moreToCompute ? std::vector<int>() : counts;
}

void describeHop(StageFrame& frame, int hop, const SliceIndex& index) {
    const bool sums = hop < index.members - 1;
    frame.hop = StageText::tr("hop %1 of %2").arg(hop + 1).arg(index.ringSteps());
    frame.centre = {frame.hop, sums ? StageText::tr("reduce-scatter") : StageText::tr("allgather")};
    frame.sentence = sums ? StageText::tr("each worker adds to a chunk and passes it on")
                          : StageText::tr("the complete sums go round the ring");
}

QString ringPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    int step = -1, bucket = 0, buckets = 1;
    bool moving = false;
    int lastInTransit = index.ringSteps(); // the hop of the message that is furthest behind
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
        if (frame.at < message.delivered)
            lastInTransit = std::min(lastInTransit, index.sequence[i]);
    }
    if (step < 0)
        return StageText::tr("computing");
    if (!moving && bucket + 1 == buckets && step + 1 >= index.ringSteps())
        return StageText::tr("complete");
    frame.step = StageText::tr("ring hop %1 of %2").arg(step + 1).arg(index.ringSteps());
    const QString phase
        = step < index.members - 1 ? StageText::tr("reduce-scatter") : StageText::tr("allgather");
    describeHop(frame, moving ? lastInTransit : step, index);
    const QString words
        = StageText::tr("%1, hop %2 of %3").arg(phase).arg(step + 1).arg(index.ringSteps());
    if (buckets == 1)
        return words;
    const QString inBucket = StageText::tr("bucket %1 of %2, %3").arg(bucket + 1).arg(buckets);
    frame.sentence = inBucket.arg(frame.sentence);
    return inBucket.arg(words);
}

/// Compressed gradients around the ring: nobody is further than the last one to begin a send.
QString roundTripPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    const MessageCount gradients = countMessages(slice, MessageKind::Gradient, frame.at);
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
    frame.step = frame.hop = words;
    frame.centre = {words, StageText::tr("allgather")};
    return StageText::tr("allgather of all workers' gradients, %1").arg(words);
}

class RingPresenter : public Presenter {
public:
    bool hasStacks() const override { return true; }
    std::vector<int> stacks(const NodeFrame& node, const RoundSlice& slice, const SliceIndex& index,
        Time t) const override {
        return index.compressed ? stackOfWholeGradients(node)
            : index.buckets > 1 ? bucketStacks(node.rank, slice, index, t)
                                : Presenter::stacks(node, slice, index, t);
    }
    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        (index.compressed ? gatheredParts : ringParts)(node, slice, index, t);
    }
    QString phase(
        StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) const override {
        return (index.compressed ? roundTripPhase : ringPhase)(frame, slice, index);
    }
};

QString localPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    const StepTrack period = periodOfStep(slice.round.step, slice, index);
    const bool areInStep = std::ranges::all_of(frame.nodes,
        [&](const NodeFrame& node) { return !node.track || node.track->step == slice.round.step; });
    frame.centre
        = {areInStep ? StageText::tr("Local step %1 of %2").arg(period.done + 1).arg(period.cells)
                     : StageText::tr("Local steps"),
            StageText::tr("then one average")};
    if (countMessages(slice, MessageKind::Average, frame.at).total == 0)
        return std::ranges::count(frame.nodes, NodeState::Send, &NodeFrame::state) > 0
            ? StageText::tr("faster workers have reached the next average")
            : StageText::tr("local step, no communication");
    const QString phase = ringPhase(frame, slice, index);
    if (phase != StageText::tr("computing")) {
        frame.centre = {StageText::tr("One average"), StageText::tr("ends the period")};
    }
    if (!frame.step.isEmpty())
        frame.sentence = StageText::tr("the workers average their weights");
    return frame.step.isEmpty() ? phase : StageText::tr("averaging weights, %1").arg(phase);
}

class LocalSgdPresenter : public RingPresenter {
public:
    /// The track gives way to the stacks once the last worker has joined the average.
    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        RingPresenter::fillCard(node, slice, index, t);
        if (slice.messages.empty() || t < slice.round.lastArrival
            || node.state == NodeState::Compute)
            node.track = stepsInPeriod(node, slice, index, t);
    }
    QString phase(
        StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) const override {
        return localPhase(frame, slice, index);
    }

protected:
    void describeWait(NodeFrame& node, const NodeTraffic& traffic, const RoundSlice& slice,
        const SliceIndex& index, Time t) const override {
        if (traffic.expected > 0)
            return RingPresenter::describeWait(node, traffic, slice, index, t);
        node.action = StageText::tr("step done");
        if (node.state != NodeState::Send)
            node.detail = StageText::tr("local step");
    }
};

int bucketOf(const MessageEvent& message, const SliceIndex& index) {
    return std::clamp(message.part / (2 * index.workers), 0, index.buckets - 1);
}

/// The phase, 0 to 2, of the slice's message `i` in a hierarchical allreduce.
int rackPhaseOf(const MessageEvent& message, std::size_t i, const SliceIndex& index) {
    if (message.kind == MessageKind::Across)
        return 1;
    return index.sequence[i] >= index.members - 1 ? 2 : 0;
}

/// Chunks of the rack's ring: how many gradients the sum here holds, of all workers'.
void rackParts(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    const auto g = static_cast<std::size_t>(index.members);
    const auto& computed = index.computeEnd[static_cast<std::size_t>(node.rank)];
    const int own = computed && t >= *computed ? 1 : 0;
    const auto buckets = static_cast<std::size_t>(index.buckets);
    std::vector<double> sums(g * buckets, own), crossing(buckets);
    for (const std::size_t i : index.incoming[static_cast<std::size_t>(node.rank)]) {
        const MessageEvent& message = slice.messages[i];
        if (message.delivered > t || message.step != slice.round.step)
            continue;
        const auto bucket = static_cast<std::size_t>(bucketOf(message, index));
        if (message.kind == MessageKind::Across) {
            crossing[bucket] += 0.5 / (index.racks - 1);
            continue;
        }
        double& sum = sums[bucket * g + static_cast<std::size_t>(partOf(message)) % g];
        const bool finished = index.summed[i] == index.workers;
        sum = std::max<double>(sum, finished ? index.workers : index.summed[i] + own);
    }
    node.parts.assign(g, 0.0);
    for (std::size_t i = 0; i < sums.size(); ++i) {
        if (i % g == static_cast<std::size_t>(node.rank + 1) % g)
            sums[i] += crossing[i / g] * (index.workers - sums[i]);
        node.parts[i % g] += sums[i];
    }
    for (double& part : node.parts)
        part /= index.workers * index.buckets;
}

QString hierarchicalPhaseText(int phase, bool nodes) {
    if (phase == 0)
        return nodes ? StageText::tr("phase 1 of 3: reduce-scatter within each node")
                     : StageText::tr("phase 1 of 3: reduce-scatter within each rack");
    if (phase == 1)
        return nodes ? StageText::tr("phase 2 of 3: allreduce of each chunk across nodes")
                     : StageText::tr("phase 2 of 3: allreduce of each chunk across racks");
    return nodes ? StageText::tr("phase 3 of 3: allgather within each node")
                 : StageText::tr("phase 3 of 3: allgather within each rack");
}

/// The phase of whoever is furthest.
QString rackPhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    const MessageCount across = countMessages(slice, MessageKind::Across, frame.at);
    const MessageCount inside = countMessages(slice, MessageKind::Chunk, frame.at);
    if (inside.started + across.started == 0)
        return StageText::tr("computing");
    if (inside.delivered == inside.total && across.delivered == across.total)
        return StageText::tr("complete");
    std::pair<int, int> furthest; // bucket, phase
    for (std::size_t i = 0; i < slice.messages.size(); ++i)
        if (const MessageEvent& message = slice.messages[i]; message.start <= frame.at)
            furthest
                = std::max(furthest, {bucketOf(message, index), rackPhaseOf(message, i, index)});
    const auto [bucket, phase] = furthest;
    frame.step = phase == 0 ? StageText::tr("phase 1 of 3")
        : phase == 1        ? StageText::tr("phase 2 of 3")
                            : StageText::tr("phase 3 of 3");
    const QString words = hierarchicalPhaseText(phase, index.racksAreNodes);
    return index.buckets == 1
        ? words
        : StageText::tr("bucket %1 of %2, %3").arg(bucket + 1).arg(index.buckets).arg(words);
}

class HierarchicalPresenter : public Presenter {
public:
    bool hasStacks() const override { return true; }
    /// With overlap, the parts are means over the buckets and not sums that exist.
    std::vector<int> stacks(const NodeFrame& node, const RoundSlice& slice, const SliceIndex& index,
        Time t) const override {
        return index.buckets > 1 || index.members == 1 ? std::vector<int>()
                                                       : Presenter::stacks(node, slice, index, t);
    }
    int ringSize(const RoundSlice&, const Scenario& scenario) const override {
        return rackSize(scenario);
    }
    int gradientsIn(const MessageEvent& message, int hop, const SliceIndex& index) const override {
        if (message.kind != MessageKind::Across)
            return Presenter::gradientsIn(message, hop, index);
        hop %= std::max(1, 2 * (index.racks - 1)); // within its bucket
        return hop < index.racks - 1 ? (hop + 1) * index.members : index.workers;
    }
    QString label(const MessageEvent& message, const SliceIndex& index) const override {
        if (message.kind != MessageKind::Across)
            return Presenter::label(message, index);
        return QStringLiteral("c%1").arg(
            message.part % (2 * index.workers) / (2 * std::max(1, index.racks)));
    }
    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        rackParts(node, slice, index, t);
    }
    QString phase(
        StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) const override {
        return (index.racks > 1 ? rackPhase : ringPhase)(frame, slice, index);
    }
};

} // namespace

const Presenter& ringPresenter() {
    static const RingPresenter presenter;
    return presenter;
}

const Presenter& hierarchicalPresenter() {
    static const HierarchicalPresenter presenter;
    return presenter;
}

const Presenter& localSgdPresenter() {
    static const LocalSgdPresenter presenter;
    return presenter;
}

} // namespace ringside
