// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/presenters.h"

#include "engine/scenario/cluster/double_tree.h"
#include "views/portable/moment/message_progress.h"
#include "views/portable/moment/stage_words.h"

#include <algorithm>
#include <array>
#include <bit>
#include <map>

namespace ringside {

namespace {

/// Makes no assumption about the kinds of the messages or the numbering of their parts.
class GenericAllreducePresenter : public Presenter {
public:
    int gradientsIn(const MessageEvent&, int, const SliceIndex&) const override { return 0; }
    QString label(const MessageEvent& message, const SliceIndex&) const override {
        return message.part < 0 ? QStringLiteral("g%1").arg(message.from)
                                : QStringLiteral("c%1").arg(message.part);
    }
    QString phase(StageFrame& frame, const RoundSlice& slice, const SliceIndex&) const override {
        MessageCount all;
        for (const MessageEvent& message : slice.messages) {
            ++all.total;
            all.started += message.start <= frame.at;
            all.delivered += message.delivered <= frame.at;
        }
        if (all.started == 0)
            return StageText::tr("computing");
        if (all.delivered == all.total)
            return StageText::tr("complete");
        frame.step = StageText::tr("%1 of %2 received").arg(all.delivered).arg(all.total);
        return StageText::tr("allreduce, %1 of %2 messages received")
            .arg(all.delivered)
            .arg(all.total);
    }
};

void meshParts(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    const auto& computed = index.computeEnd[static_cast<std::size_t>(node.rank)];
    node.parts.assign(static_cast<std::size_t>(index.workers), 0.0);
    node.parts[static_cast<std::size_t>(node.rank)] = computed && t >= *computed ? 1 : 0;
    partsBySender(node, slice, index, MessageKind::Gradient, t);
}

QString meshPhase(StageFrame& frame, const RoundSlice& slice) {
    const MessageCount gradients = countMessages(slice, MessageKind::Gradient, frame.at);
    if (gradients.started == 0)
        return StageText::tr("computing");
    if (gradients.delivered == gradients.total)
        return StageText::tr("complete");
    frame.sentence = StageText::tr("each worker sends its whole gradient to every other");
    frame.step = StageText::tr("%1 of %2 gradients").arg(gradients.delivered).arg(gradients.total);
    return StageText::tr("exchange, %1 of %2 gradients received")
        .arg(gradients.delivered)
        .arg(gradients.total);
}

class PeerToPeerPresenter : public Presenter {
public:
    bool hasStacks() const override { return true; }
    std::vector<int> stacks(
        const NodeFrame& node, const RoundSlice&, const SliceIndex&, Time) const override {
        return stackOfWholeGradients(node);
    }
    int slicesIn(std::size_t, const RoundSlice&, const SliceIndex&) const override { return 1; }
    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        (index.compressed ? gatheredParts : meshParts)(node, slice, index, t);
    }
    QString phase(StageFrame& frame, const RoundSlice& slice, const SliceIndex&) const override {
        return meshPhase(frame, slice);
    }
};

/// Share j of the sum: the own one grows with every gradient's share, the others come whole.
void sharedParts(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    const auto& computed = index.computeEnd[static_cast<std::size_t>(node.rank)];
    node.parts.assign(static_cast<std::size_t>(index.workers), 0.0);
    partsBySender(node, slice, index, MessageKind::Shard, t);
    double sum = computed && t >= *computed ? 1 : 0;
    for (const double part : node.parts)
        sum += part;
    node.parts.assign(static_cast<std::size_t>(index.workers), 0.0);
    node.parts[static_cast<std::size_t>(node.rank)] = sum / index.workers;
    partsBySender(node, slice, index, MessageKind::Reduced, t);
}

QString sharedPhase(StageFrame& frame, const RoundSlice& slice, bool wholeTensors) {
    const MessageCount shares = countMessages(slice, MessageKind::Shard, frame.at);
    const MessageCount sums = countMessages(slice, MessageKind::Reduced, frame.at);
    if (shares.started == 0)
        return StageText::tr("computing");
    if (sums.started == 0 || (sums.started == sums.delivered && shares.delivered < shares.total)) {
        frame.sentence = wholeTensors ? StageText::tr("the owners collect and sum their tensors")
                                      : StageText::tr("each worker collects and sums one chunk");
        frame.step = StageText::tr("%1 of %2 chunks").arg(shares.delivered).arg(shares.total);
        return StageText::tr("reduce-scatter, %1 of %2 chunks received")
            .arg(shares.delivered)
            .arg(shares.total);
    }
    if (sums.delivered == sums.total && shares.delivered == shares.total)
        return StageText::tr("complete");
    frame.sentence = wholeTensors
        ? StageText::tr("the owners send their complete sums to all others")
        : StageText::tr("each worker sends its complete sum to all others");
    frame.step = StageText::tr("%1 of %2 sums").arg(sums.delivered).arg(sums.total);
    return StageText::tr("allgather, %1 of %2 sums received").arg(sums.delivered).arg(sums.total);
}

class ShardedPeerPresenter : public Presenter {
public:
    bool hasStacks() const override { return true; }
    /// Another worker's chunk has only the own gradient until its sum has arrived.
    std::vector<int> stacks(const NodeFrame& node, const RoundSlice& slice, const SliceIndex& index,
        Time t) const override {
        std::vector<int> counts = Presenter::stacks(node, slice, index, t);
        for (std::size_t i = 0; i < counts.size(); ++i)
            if (Rank(i) != node.rank && node.parts[i] < 1)
                counts[i] = hasGradient(node.rank, index, t) ? 1 : 0;
        return counts;
    }
    int slicesIn(
        std::size_t message, const RoundSlice& slice, const SliceIndex& index) const override {
        return slice.messages[message].kind == MessageKind::Reduced ? index.workers : 1;
    }
    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        sharedParts(node, slice, index, t);
    }
    QString phase(StageFrame& frame, const RoundSlice& slice, const SliceIndex&) const override {
        return sharedPhase(frame, slice, false);
    }
};

class TensorOwnersPresenter : public ShardedPeerPresenter {
public:
    /// Only the first ranks own tensors.
    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        sharedParts(node, slice, index, t);
        Rank lastOwner = 0;
        for (const std::size_t i : index.incoming[std::size_t(node.rank)])
            lastOwner = std::max(lastOwner, slice.messages[i].part % index.workers);
        node.parts.resize(std::size_t(lastOwner) + 1);
    }
    QString phase(StageFrame& frame, const RoundSlice& slice, const SliceIndex&) const override {
        return sharedPhase(frame, slice, true);
    }
};

QString inBucket(int bucket, const SliceIndex& index, const QString& words) {
    return index.buckets == 1
        ? words
        : StageText::tr("bucket %1 of %2, %3").arg(bucket + 1).arg(index.buckets).arg(words);
}

/// One part for each message that this node gets from its partners.
void exchangeParts(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    for (const std::size_t i : index.incoming[static_cast<std::size_t>(node.rank)])
        if (slice.messages[i].kind == MessageKind::Exchange)
            node.parts.push_back(
                elapsedFraction(slice.messages[i].firstBit, slice.messages[i].delivered, t));
}

QString cubePhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    int first = 0, last = -1, now = -1, moving = -1;
    for (const MessageEvent& message : slice.messages) {
        if (message.kind != MessageKind::Exchange)
            continue;
        const int part = message.part;
        first = last < 0 ? part : std::min(first, part);
        last = std::max(last, part);
        if (message.start > frame.at)
            continue;
        now = std::max(now, part);
        if (frame.at < message.delivered)
            moving = std::max(moving, part);
    }
    if (now < 0)
        return StageText::tr("computing");
    if (moving < 0 && now == last)
        return StageText::tr("complete");
    now = moving < 0 ? now : moving; // a straggler catches up on earlier exchanges
    const int parts = index.partsPerBucket;
    frame.step = StageText::tr("hop %1 of %2")
                     .arg((now - first) % parts + 1)
                     .arg((last - first) % parts + 1);
    frame.sentence = inBucket(
        now / parts, index, StageText::tr("partners swap their sums (%1)").arg(frame.step));
    frame.hop = frame.step; // else slides would add their own count
    return inBucket(now / parts, index, frame.step);
}

/// The sums of recursive doubling and of halving-doubling. Exchange 0 folds the extra workers into
/// the cube, and the last exchange returns the result to them.
class CubeSums {
public:
    explicit CubeSums(const SliceIndex& index)
        : m_cube(index.cube)
        , m_workers(index.workers)
        , m_power(m_cube.size())
        , m_levels(std::countr_zero(unsigned(m_power)))
        , m_halves(index.kind == ArchitectureKind::HalvingDoubling)
        , m_nearestFirst(!m_halves || index.racks > 1) { }

    int chunks() const { return m_halves ? m_power : 1; }

    /// The gradients in what a worker sends in an exchange.
    int sent(Rank sender, int exchange) const {
        return exchange == 0 ? 1 : exchange > m_levels ? m_workers : summed(sender, exchange - 1);
    }

    /// Updates a worker's stacks with what it receives in an exchange.
    void receive(std::vector<int>& stacks, Rank rank, int exchange) const {
        int first = 0, size = chunks();
        if (m_halves && !m_cube.isExtra(rank) && exchange > 0) {
            size = exchange <= m_levels ? m_power >> exchange
                                        : std::min(m_power / 2, 1 << (exchange - m_levels - 1));
            const int own = chunkAfterHalving(m_cube.indexOf(rank), m_power, m_nearestFirst);
            first = (exchange <= m_levels ? own : own ^ size) / size * size;
        }
        std::fill_n(
            stacks.begin() + first, size, exchange > m_levels ? m_workers : summed(rank, exchange));
    }

private:
    int summed(Rank rank, int levels) const {
        const int mask
            = m_nearestFirst ? (m_power - 1) >> levels << levels : (m_power >> levels) - 1;
        int count = 0;
        for (Rank other = 0; other < m_workers; ++other)
            count += (m_cube.indexOf(other) & mask) == (m_cube.indexOf(rank) & mask);
        return count;
    }

    RecordedCube m_cube;
    int m_workers, m_power, m_levels;
    bool m_halves, m_nearestFirst;
};

class HypercubePresenter : public Presenter {
public:
    bool hasStacks() const override { return true; }
    std::vector<int> stacks(const NodeFrame& node, const RoundSlice& slice, const SliceIndex& index,
        Time t) const override {
        if (index.buckets > 1)
            return {};
        const CubeSums cube(index);
        std::vector<int> counts(std::size_t(cube.chunks()), hasGradient(node.rank, index, t));
        std::map<int, Time> deliveries; // a worker takes its messages in the order of exchanges
        for (const std::size_t i : index.incoming[std::size_t(node.rank)])
            deliveries[partOf(slice.messages[i])] = slice.messages[i].delivered;
        for (const auto& [exchange, delivered] : deliveries) {
            if (delivered > t || counts.front() == 0)
                break;
            cube.receive(counts, node.rank, exchange);
        }
        return counts;
    }
    int slicesIn(
        std::size_t message, const RoundSlice& slice, const SliceIndex& index) const override {
        const MessageEvent& sent = slice.messages[message];
        return index.buckets > 1 ? 0 : CubeSums(index).sent(sent.from, partOf(sent));
    }
    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        exchangeParts(node, slice, index, t);
    }
    QString phase(
        StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) const override {
        return cubePhase(frame, slice, index);
    }
};

/// The finished halves of the double tree. A root has its sum when the last piece has come up.
void treeParts(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    const auto& computed = index.computeEnd[static_cast<std::size_t>(node.rank)];
    std::array<double, 2> all{}, here{};
    for (const MessageKind kind : {MessageKind::Downward, MessageKind::Upward})
        for (const int tree : {0, 1}) {
            if (all[static_cast<std::size_t>(tree)] > 0)
                continue; // who gets something from above is no root
            for (const std::size_t i : index.incoming[static_cast<std::size_t>(node.rank)]) {
                const MessageEvent& message = slice.messages[i];
                if (message.kind != kind || treeOf(message) != tree)
                    continue;
                all[static_cast<std::size_t>(tree)] += message.bytes.value;
                here[static_cast<std::size_t>(tree)] += message.bytes.value
                    * elapsedFraction(message.firstBit, message.delivered, t);
            }
        }
    const bool ready = computed && t >= *computed;
    for (const std::size_t tree : {0, 1})
        node.parts.push_back(ready && all[tree] > 0 ? here[tree] / all[tree] : 0);
}

/// The latest bucket with a message in transit, or else the latest that has begun.
int currentBucket(const RoundSlice& slice, const SliceIndex& index, Time t) {
    std::pair<bool, int> latest;
    for (const MessageEvent& message : slice.messages)
        if (message.start <= t)
            latest = std::max(latest, {t < message.delivered, message.part / index.partsPerBucket});
    return latest.second;
}

/// Both trees work at once, and one may be ahead.
QString treePhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    const int bucket = currentBucket(slice, index, frame.at);
    std::array<MessageCount, 2> up, down;
    for (const MessageEvent& message : slice.messages) {
        const bool rises = message.kind == MessageKind::Upward;
        if ((!rises && message.kind != MessageKind::Downward)
            || message.part / index.partsPerBucket != bucket)
            continue;
        MessageCount& pieces = (rises ? up : down)[static_cast<std::size_t>(treeOf(message))];
        ++pieces.total;
        pieces.started += message.start <= frame.at;
        pieces.delivered += message.delivered <= frame.at;
    }
    if (up[0].started + up[1].started == 0)
        return StageText::tr("computing");
    const auto phase = [](const MessageCount& rising, const MessageCount& falling) {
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
    if (delivered == total && bucket + 1 == index.buckets)
        return StageText::tr("complete");
    frame.step = StageText::tr("%1 of %2 chunks sent").arg(delivered).arg(total);
    if (index.buckets > 1)
        return inBucket(bucket, index,
            first == second ? StageText::tr("both halves %1").arg(first)
                            : StageText::tr("first half %1, second half %2").arg(first, second));
    if (down[0].started + down[1].started == 0) {
        int depth = 0;
        for (Rank rank = 0; rank < index.workers; ++rank)
            depth = std::max(depth, treeLevel(0, rank, index.workers, index.racks));
        if (depth > 1)
            frame.sentence = StageText::tr("sums go %1 hops up each tree, then %1 down").arg(depth);
    }
    return first == second
        ? StageText::tr("both gradient halves %1").arg(first)
        : StageText::tr("first half of the gradient %1, second half %2").arg(first, second);
}

class TreePresenter : public Presenter {
public:
    int gradientsIn(const MessageEvent& message, int, const SliceIndex& index) const override {
        return message.kind == MessageKind::Upward
            ? subtreeSize(treeOf(message), message.from, index.workers, index.racks)
            : index.workers;
    }
    bool hasStacks() const override { return true; }
    /// A child's subtree counts once all its pieces have arrived.
    std::vector<int> stacks(const NodeFrame& node, const RoundSlice& slice, const SliceIndex& index,
        Time t) const override {
        std::map<std::pair<int, Rank>, int> subtrees;
        for (const std::size_t i : index.incoming[std::size_t(node.rank)])
            if (const MessageEvent& piece = slice.messages[i]; piece.kind == MessageKind::Upward) {
                int& size = subtrees.try_emplace({treeOf(piece), piece.from}, index.summed[i])
                                .first->second;
                size = piece.delivered > t ? 0 : size;
            }
        std::vector<int> counts(2, hasGradient(node.rank, index, t));
        for (const auto& [child, size] : subtrees)
            counts[std::size_t(child.first)] += size;
        for (std::size_t tree = 0; tree < counts.size(); ++tree)
            counts[tree] = node.parts[tree] >= 1 ? index.workers : counts[tree];
        return counts;
    }
    QString label(const MessageEvent& message, const SliceIndex& index) const override {
        return QString::fromUtf8("Σ%1").arg(gradientsIn(message, 0, index));
    }
    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        treeParts(node, slice, index, t);
    }
    QString phase(
        StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) const override {
        return treePhase(frame, slice, index);
    }

protected:
    QString sendDetail(const NodeTraffic& traffic, const RoundSlice& slice,
        const SliceIndex& index) const override {
        return receiversText(traffic.leaving, slice, index.workers); // the label shows the sum
    }
};

} // namespace

const Presenter& genericAllreducePresenter() {
    static const GenericAllreducePresenter presenter;
    return presenter;
}

const Presenter& peerToPeerPresenter() {
    static const PeerToPeerPresenter presenter;
    return presenter;
}

const Presenter& shardedPeerPresenter() {
    static const ShardedPeerPresenter presenter;
    return presenter;
}

const Presenter& tensorOwnersPresenter() {
    static const TensorOwnersPresenter presenter;
    return presenter;
}

const Presenter& hypercubePresenter() {
    static const HypercubePresenter presenter;
    return presenter;
}

const Presenter& treePresenter() {
    static const TreePresenter presenter;
    return presenter;
}

} // namespace ringside
