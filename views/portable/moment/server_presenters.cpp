// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/presenters.h"

#include "views/portable/moment/message_progress.h"
#include "views/portable/moment/stage_words.h"

#include <algorithm>

namespace ringside {

namespace {

void serverParts(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    node.parts.assign(static_cast<std::size_t>(index.workers), 0.0);
    partsBySender(node, slice, index, MessageKind::Push, t);
    for (const std::size_t i : index.incoming[static_cast<std::size_t>(node.rank)]) {
        const MessageEvent& message = slice.messages[i];
        if (message.kind == MessageKind::Push && message.from < index.workers
            && message.firstBit <= t && t < message.delivered)
            node.queue.push_back(i);
    }
    std::stable_sort(node.queue.begin(), node.queue.end(), [&](std::size_t a, std::size_t b) {
        return slice.messages[a].delivered < slice.messages[b].delivered;
    });
}

/// A shard is half done when its gradient is at the server, done when the new weights are back.
void shardParts(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    node.parts.assign(static_cast<std::size_t>(index.servers), 0.0);
    const auto raise = [&](const MessageEvent& message, double value) {
        if (message.part >= 0 && index.servers > 0 && message.delivered <= t) {
            // With overlap a push of bucket k to shard s is part k S + s.
            double& part = node.parts[static_cast<std::size_t>(message.part % index.servers)];
            part = std::max(part, value);
        }
    };
    for (const std::size_t i : index.outgoing[static_cast<std::size_t>(node.rank)])
        if (slice.messages[i].kind == MessageKind::Push)
            raise(slice.messages[i], 0.5);
    for (const std::size_t i : index.incoming[static_cast<std::size_t>(node.rank)])
        // Weights that left before the last gradient was ready opened this step; they do not end
        // it.
        if (slice.messages[i].kind == MessageKind::Weights
            && slice.messages[i].start >= slice.round.lastArrival)
            raise(slice.messages[i], 1);
}

QString starPhase(StageFrame& frame, const RoundSlice& slice, bool oneServer) {
    const MessageCount pushes = countMessages(slice, MessageKind::Push, frame.at);
    if (pushes.started == 0)
        return StageText::tr("computing");
    if (pushes.delivered < pushes.total) {
        frame.sentence = !oneServer
            ? StageText::tr("each server collects its shard of the gradients")
            : StageText::tr("all gradients must pass through the server's link");
        frame.serverHop = 1;
        frame.step = StageText::tr("%1 of %2 pushes").arg(pushes.delivered).arg(pushes.total);
        return StageText::tr("push, %1 of %2 gradients at the servers")
            .arg(pushes.delivered)
            .arg(pushes.total);
    }
    const bool updating = std::any_of(frame.nodes.begin(), frame.nodes.end(),
        [](const NodeFrame& node) { return node.server && node.state == NodeState::Update; });
    if (updating) {
        frame.sentence = !oneServer ? StageText::tr("the servers update the weights")
                                    : StageText::tr("the server updates the weights");
        return frame.step = StageText::tr("update");
    }
    MessageCount weights;
    for (const MessageEvent& message : slice.messages)
        if (message.kind == MessageKind::Weights && message.start >= slice.round.lastArrival) {
            ++weights.total;
            weights.delivered += message.delivered <= frame.at;
        }
    if (weights.delivered == weights.total)
        return StageText::tr("complete");
    frame.sentence = !oneServer ? StageText::tr("the servers send the new weights to each worker")
                                : StageText::tr("the server sends the new weights to each worker");
    frame.serverHop = 2;
    frame.step = StageText::tr("%1 of %2 pulls").arg(weights.delivered).arg(weights.total);
    return StageText::tr("pull, %1 of %2 weight messages delivered")
        .arg(weights.delivered)
        .arg(weights.total);
}

/// Whom a ps worker really waits for: the workers whose gradients its servers still miss.
std::set<Rank> missingPushers(const NodeFrame& node, const RoundSlice& slice, Time t) {
    std::set<Rank> pushers;
    for (const MessageEvent& message : slice.messages)
        if (message.kind == MessageKind::Push && t < message.start && message.from != node.rank)
            pushers.insert(message.from);
    return pushers;
}

void describeServer(
    NodeFrame& node, const NodeTraffic& traffic, const RoundSlice& slice, const SliceIndex& index) {
    const auto in = static_cast<int>(
        std::count_if(node.parts.begin(), node.parts.end(), [](double part) { return part >= 1; }));
    const bool sums = !updatesOnArrival(index.kind);
    if (sums)
        node.detail = StageText::tr("got %1 of %2").arg(in).arg(index.workers);
    else
        node.parts.clear();
    if (node.state == NodeState::Update) {
        node.action = StageText::tr("updating");
        node.detail = sums ? StageText::tr("with the mean") : StageText::tr("one gradient");
    } else if (!node.queue.empty()) {
        node.action = node.queue.size() == 1
            ? StageText::tr("receiving %1")
                  .arg(messageLabel(slice.messages[node.queue.front()], index))
            : StageText::tr("receiving");
    } else if (!traffic.leaving.empty()) {
        node.action = StageText::tr("sending %1")
                          .arg(messageLabel(slice.messages[traffic.leaving.front()], index));
        node.detail = receiversText(traffic.leaving, slice, index.workers);
    } else if (node.state == NodeState::Finished) {
        node.action = StageText::tr("finished");
        node.detail.clear();
    } else {
        node.action
            = sums && in == index.workers ? StageText::tr("step done") : StageText::tr("waiting");
    }
}

class ServerPresenter : public Presenter {
public:
    bool hasStacks() const override { return true; }
    /// A worker has its own gradient until the server has all of it.
    std::vector<int> stacks(
        const NodeFrame& node, const RoundSlice&, const SliceIndex& index, Time t) const override {
        if (node.server)
            return stackOfWholeGradients(node);
        const bool pushed = std::ranges::all_of(node.parts, [](double part) { return part > 0; });
        return hasGradient(node.rank, index, t) && !pushed ? std::vector{1} : std::vector<int>();
    }
    int slicesIn(std::size_t message, const RoundSlice& slice, const SliceIndex&) const override {
        return slice.messages[message].kind == MessageKind::Push ? 1 : 0;
    }
    QString label(const MessageEvent& message, const SliceIndex& index) const override {
        return message.kind == MessageKind::Push ? QStringLiteral("g%1").arg(message.from)
                                                 : Presenter::label(message, index);
    }
    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        (node.server ? serverParts : shardParts)(node, slice, index, t);
    }
    QString phase(
        StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) const override {
        return starPhase(frame, slice, index.servers == 1);
    }
    void describeNode(NodeFrame& node, const NodeTraffic& traffic, const RoundSlice& slice,
        const SliceIndex& index, Time t) const override {
        if (node.server)
            describeServer(node, traffic, slice, index);
        else
            Presenter::describeNode(node, traffic, slice, index, t);
    }

protected:
    void describeWait(NodeFrame& node, const NodeTraffic& traffic, const RoundSlice& slice,
        const SliceIndex& index, Time t) const override {
        if (!traffic.leaving.empty()) {
            // The last bit has left; the server's network card is busy with others.
            node.note = StageText::tr("in queue");
            node.detail = StageText::tr("%1 arriving")
                              .arg(label(slice.messages[traffic.leaving.back()], index));
            return;
        }
        const std::set<Rank> pushers = missingPushers(node, slice, t);
        node.detail = pushers.empty()
            ? StageText::tr("for weights")
            : StageText::tr("for %1").arg(nodeNames(pushers, index.workers));
    }
};

/// Nobody waits for all: how many are computing, how much is on its way.
QString freePhase(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    const auto computing = std::count_if(frame.nodes.begin(), frame.nodes.end(),
        [](const NodeFrame& node) { return !node.server && node.state == NodeState::Compute; });
    const auto moving = std::count_if(
        slice.messages.begin(), slice.messages.end(), [&](const MessageEvent& message) {
            return message.start <= frame.at && frame.at < message.delivered;
        });
    frame.step = StageText::tr("%1 in transit").arg(moving);
    frame.sentence = index.racksAreNodes ? StageText::tr("each node steps at its own pace")
                                         : StageText::tr("each worker steps at its own pace");
    return StageText::tr("as counted by the slowest worker; %1 computing, messages in transit: %2")
        .arg(computing)
        .arg(moving);
}

class AsyncServerPresenter : public ServerPresenter {
public:
    bool hasStacks() const override { return false; }
    bool waitsForAll(const SliceIndex&) const override { return false; }
    QString phase(
        StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) const override {
        return freePhase(frame, slice, index);
    }

protected:
    void describeWait(NodeFrame& node, const NodeTraffic& traffic, const RoundSlice& slice,
        const SliceIndex& index, Time t) const override {
        if (!traffic.leaving.empty())
            return ServerPresenter::describeWait(node, traffic, slice, index, t);
        node.detail = traffic.missing.empty() ? StageText::tr("for the slowest")
                                              : StageText::tr("for weights");
        if (traffic.missing.empty())
            node.note = StageText::tr("at bound");
    }
};

} // namespace

const Presenter& serverPresenter() {
    static const ServerPresenter presenter;
    return presenter;
}

const Presenter& asyncServerPresenter() {
    static const AsyncServerPresenter presenter;
    return presenter;
}

} // namespace ringside
