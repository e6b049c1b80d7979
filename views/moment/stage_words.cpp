// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/moment/stage_words.h"

#include "engine/scenario/double_tree.h"
#include "views/moment/holdings.h"
#include "views/words/catalog_words.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <set>

namespace ringside {

namespace {

/// What a node has to do with messages at a moment.
struct Traffic {
    std::vector<std::size_t> leaving; ///< on their way out
    std::vector<std::size_t> arriving; ///< first bit is here
    std::set<Rank> missing; ///< whose message has not yet begun to arrive
    std::size_t delivered = 0, expected = 0;
};

Traffic trafficOf(const NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    Traffic traffic;
    for (const std::size_t i : index.outgoing[static_cast<std::size_t>(node.rank)])
        if (slice.messages[i].start <= t && t < slice.messages[i].delivered)
            traffic.leaving.push_back(i);
    for (const std::size_t i : index.incoming[static_cast<std::size_t>(node.rank)]) {
        const MessageEvent& message = slice.messages[i];
        if (info(message.kind).control)
            continue;
        ++traffic.expected;
        traffic.delivered += message.delivered <= t;
        if (message.firstBit <= t && t < message.delivered)
            traffic.arriving.push_back(i);
        else if (t < message.firstBit)
            traffic.missing.insert(message.from);
    }
    return traffic;
}

QString names(const std::set<Rank>& ranks, int workers) {
    if (ranks.size() > 2)
        return StageText::tr("%1 workers").arg(ranks.size());
    QStringList list;
    for (const Rank rank : ranks)
        list << shortName(rank, workers);
    return list.join(QStringLiteral(", "));
}

QString receivers(const std::vector<std::size_t>& messages, const RoundSlice& slice, int workers) {
    std::set<Rank> ranks;
    for (const std::size_t i : messages)
        ranks.insert(slice.messages[i].to);
    const bool servers = !ranks.empty() && *ranks.begin() >= workers;
    if (servers && ranks.size() > 2)
        return StageText::tr("to %1 servers").arg(ranks.size());
    return StageText::tr("to %1").arg(names(ranks, workers));
}

QString sumText(int summed, int contributors) {
    if (summed == 1)
        return StageText::tr("own chunk");
    return summed < contributors ? StageText::tr("sum of %1").arg(summed)
                                 : StageText::tr("sum of all %1").arg(contributors);
}

/// "2 % of its size"; whose gradient it is stands in the line above.
QString compressedText(const MessageEvent& message, const SliceIndex& index) {
    const double percent = 100 * message.bytes.value / index.gradientBytes;
    return StageText::tr("%1 % of full size").arg(QLocale().toString(percent, 'g', 2));
}

void sending(
    NodeFrame& node, const Traffic& traffic, const RoundSlice& slice, const SliceIndex& index) {
    const std::size_t last = traffic.leaving.back();
    const MessageEvent& message = slice.messages[last];
    node.action = info(message.kind).control
        ? StageText::tr("asking")
        : StageText::tr("sending %1").arg(messageLabel(message, index));
    if (index.summed[last] > 0 && index.kind != ArchitectureKind::Tree)
        node.detail = sumText(index.summed[last], index.contributors());
    else if (index.compressed && message.kind == MessageKind::Gradient)
        node.detail = compressedText(message, index);
    else if (info(message.kind).control)
        node.detail = StageText::tr("for weights");
    else
        node.detail = receivers(traffic.leaving, slice, index.workers);
}

void receiving(
    NodeFrame& node, const Traffic& traffic, const RoundSlice& slice, const SliceIndex& index) {
    node.receiving = true;
    const MessageEvent& message = slice.messages[traffic.arriving.front()];
    if (traffic.arriving.size() == 1) {
        node.action = StageText::tr("receiving %1").arg(messageLabel(message, index));
        node.detail = StageText::tr("from %1").arg(shortName(message.from, index.workers));
    } else {
        node.action = StageText::tr("receiving");
        node.detail = StageText::tr("%1 at once").arg(traffic.arriving.size());
    }
}

/// Whom a ps worker really waits for: the workers whose gradients its servers still miss.
std::set<Rank> missingPushers(const NodeFrame& node, const RoundSlice& slice, Time t) {
    std::set<Rank> pushers;
    for (const MessageEvent& message : slice.messages)
        if (message.kind == MessageKind::Push && t < message.start && message.from != node.rank)
            pushers.insert(message.from);
    return pushers;
}

void waiting(NodeFrame& node, const Traffic& traffic, const RoundSlice& slice,
    const SliceIndex& index, Time t) {
    node.action = StageText::tr("waiting");
    if (traffic.missing.empty() && traffic.delivered == traffic.expected && traffic.expected > 0) {
        node.action = StageText::tr("step done");
        node.detail = StageText::tr("ready");
        return;
    }
    if (index.kind == ArchitectureKind::PsAsync && traffic.leaving.empty()) {
        node.detail = traffic.missing.empty() ? StageText::tr("for the slowest")
                                              : StageText::tr("for weights");
        return;
    }
    if (index.kind == ArchitectureKind::LocalSgd && traffic.expected == 0) {
        node.action = StageText::tr("step done");
        node.detail = StageText::tr("local step");
        return;
    }
    if (index.servers == 0) {
        node.detail = StageText::tr("for %1").arg(names(traffic.missing, index.workers));
        return;
    }
    if (!traffic.leaving.empty()) {
        // The last bit has left; the server's network card is busy with others.
        node.detail = StageText::tr("%1 arriving")
                          .arg(messageLabel(slice.messages[traffic.leaving.back()], index));
        return;
    }
    const std::set<Rank> pushers = missingPushers(node, slice, t);
    node.detail = pushers.empty() ? StageText::tr("for weights")
                                  : StageText::tr("for %1").arg(names(pushers, index.workers));
}

void describeServer(
    NodeFrame& node, const Traffic& traffic, const RoundSlice& slice, const SliceIndex& index) {
    const auto in = static_cast<int>(
        std::count_if(node.parts.begin(), node.parts.end(), [](double part) { return part >= 1; }));
    node.detail = StageText::tr("got %1 of %2").arg(in).arg(index.workers);
    if (node.state == NodeState::Update) {
        node.action = StageText::tr("updating");
        node.detail = index.kind == ArchitectureKind::PsAsync ? StageText::tr("one gradient")
                                                              : StageText::tr("with the mean");
    } else if (!node.queue.empty()) {
        node.receiving = true;
        node.action = node.queue.size() == 1
            ? StageText::tr("receiving %1")
                  .arg(messageLabel(slice.messages[node.queue.front()], index))
            : StageText::tr("receiving");
    } else if (!traffic.leaving.empty()) {
        node.action = StageText::tr("sending %1")
                          .arg(messageLabel(slice.messages[traffic.leaving.front()], index));
        node.detail = receivers(traffic.leaving, slice, index.workers);
    } else if (node.state == NodeState::Finished) {
        node.action = StageText::tr("finished");
        node.detail.clear();
    } else {
        node.action = in == index.workers ? StageText::tr("step done") : StageText::tr("waiting");
    }
}

void describeCompute(NodeFrame& node, const StateEvent& state, const RoundSlice& slice) {
    node.action = StageText::tr("computing");
    if (state.step > slice.round.step)
        node.detail = StageText::tr("next step");
    else if (node.progress)
        node.detail = StageText::tr("%1 %").arg(static_cast<int>(*node.progress * 100));
}

/// What it does with which unit: the pass while it computes, else the exchange that it waits for.
bool describeUnit(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    const bool blocked = node.state == NodeState::Send || node.state == NodeState::Wait;
    const MemoryEvent* const row = node.state == NodeState::Compute ? passAt(node.rank, slice, t)
        : blocked && t < slice.round.end ? exchangeAt(node.rank, slice, t)
                                         : nullptr;
    if (!row)
        return false;
    const bool waits = index.units > 0 && row->work == UnitWork::Reduce;
    node.action = waits ? StageText::tr("waiting") : workText(row->work);
    node.detail
        = waits ? StageText::tr("for %1").arg(unitText(*row, index)) : unitText(*row, index);
    return true;
}

void describeWorker(NodeFrame& node, const Traffic& traffic, const RoundSlice& slice,
    const SliceIndex& index, Time t) {
    const StateEvent* state = stateAt(slice.states[static_cast<std::size_t>(node.rank)], t);
    if (state && state->state != NodeState::Finished && state->step < slice.round.step
        && traffic.arriving.empty() && traffic.leaving.empty()) {
        node.action = StageText::tr("finishing");
        node.detail = StageText::tr("previous step");
    } else if (describeUnit(node, slice, index, t)) {
        node.receiving = node.state == NodeState::Wait && !traffic.arriving.empty();
    } else if (state && node.state == NodeState::Compute) {
        describeCompute(node, *state, slice);
    } else if (node.state == NodeState::Update) {
        node.action = StageText::tr("updating");
        node.detail = StageText::tr("its weights");
    } else if (node.state == NodeState::Finished) {
        node.action = StageText::tr("finished");
        node.detail.clear();
    } else if (node.state == NodeState::Send && !traffic.leaving.empty()) {
        sending(node, traffic, slice, index);
    } else if (!traffic.arriving.empty()) {
        receiving(node, traffic, slice, index);
    } else {
        waiting(node, traffic, slice, index, t);
    }
}

} // namespace

namespace {
QString onMachine(const QString& name, const QString& machine) {
    return machine.isEmpty() ? name
                             : StageText::tr("%1 on %2", "a node, its machine").arg(name, machine);
}
} // namespace

QString shortName(Rank rank, int workers) {
    return rank < workers ? QStringLiteral("W%1").arg(rank)
                          : QStringLiteral("S%1").arg(rank - workers);
}

QString Crew::machineOf(Rank rank) const {
    for (const MachineRow& machine : machines)
        if (machine.holds(rank))
            return QString::fromStdString(machine.name);
    return {};
}

QString longName(Rank rank, const Crew& crew) {
    const QString name = rank < crew.workers ? StageText::tr("worker %1").arg(rank)
                                             : StageText::tr("server %1").arg(rank - crew.workers);
    return onMachine(name, crew.machineOf(rank));
}

QString longName(const NodeFrame& node, int workers) {
    return onMachine(capital(longName(node.rank, workers)), node.machine);
}

QString roundText(Step step) {
    return StageText::tr("step %L1").arg(step + 1);
}

QString eagerRoundText(Step round) {
    return StageText::tr("round %L1").arg(round + 1);
}

QString messageLabel(const MessageEvent& message, const SliceIndex& index) {
    if (index.kind == ArchitectureKind::Sharded)
        return QStringLiteral("s%1").arg(message.part % std::max(1, index.workers));
    if (index.units > 0) // the layer
        return QStringLiteral("L%1").arg(index.unitOf(message) + 1);
    if (handsOverResult(message))
        return QString::fromUtf8("Σ");
    switch (message.kind) {
    case MessageKind::Chunk: // with overlap: the chunk's number within its bucket
        return QStringLiteral("c%1").arg(partOf(message) % std::max(1, index.members));
    case MessageKind::Gradient:
        return QStringLiteral("g%1").arg(index.compressed ? message.part : message.from);
    case MessageKind::Push:
        return QStringLiteral("g%1").arg(message.from);
    case MessageKind::Weights:
        return index.servers > 1 ? QStringLiteral("w%1").arg(partOf(message)) : QStringLiteral("w");
    case MessageKind::Exchange:
        return QStringLiteral("x%1").arg(partOf(message));
    case MessageKind::Average:
        return QStringLiteral("c%1").arg(partOf(message) % std::max(1, index.members));
    case MessageKind::Partial: // around a ring the part says how many the sender sent before
        if (index.sumsGoRound) {
            const int back = partOf(message) % std::max(1, index.workers);
            return QStringLiteral("c%1").arg(
                (message.from - back + index.workers) % std::max(1, index.workers));
        }
        return QStringLiteral("c%1").arg(partOf(message));
    case MessageKind::Shard:
    case MessageKind::Reduced:
        return QStringLiteral("c%1").arg(partOf(message));
    case MessageKind::Across: // a piece of the sender's share of the gradient
        return QStringLiteral("c%1").arg(
            message.part % (2 * index.workers) / (2 * std::max(1, index.racks)));
    case MessageKind::Upward:
        return QString::fromUtf8("Σ%1").arg(
            subtreeSize(treeOf(message), message.from, index.workers, index.racks));
    case MessageKind::Downward:
        return QString::fromUtf8("Σ%1").arg(index.workers);
    case MessageKind::Mix:
        return QStringLiteral("w%1").arg(message.from);
    case MessageKind::Activation:
        return QStringLiteral("!");
    case MessageKind::Arrival:
    case MessageKind::Clock:
        return QString::number(message.from);
    case MessageKind::PullRequest:
    case MessageKind::Gathered: // sharded models have labels of their own
        break;
    }
    return QStringLiteral("?");
}

void describe(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    const Traffic traffic = trafficOf(node, slice, index, t);
    if (node.server)
        describeServer(node, traffic, slice, index);
    else
        describeWorker(node, traffic, slice, index, t);
}

} // namespace ringside
