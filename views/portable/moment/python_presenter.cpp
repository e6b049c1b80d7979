// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/python_presenter.h"

#include "engine/scenario/code/script_trace.h"
#include "views/portable/moment/presenters.h"
#include "views/portable/moment/stage_words.h"

#include <QStringList>
#include <algorithm>

namespace ringside {

namespace {

/// Knows nothing about the algorithm: a card names the call that its worker is in.
class PythonPresenter : public Presenter {
public:
    int gradientsIn(const MessageEvent&, int, const SliceIndex&) const override { return 0; }
    bool waitsForAll(const SliceIndex&) const override { return false; }

    QString label(const MessageEvent& message, const SliceIndex&) const override {
        if (message.kind != MessageKind::Python)
            return QStringLiteral("c");
        return message.part == 0 ? QStringLiteral("m") : QStringLiteral("m%1").arg(message.part);
    }

    QString phase(StageFrame& frame, const RoundSlice& slice, const SliceIndex&) const override {
        const auto received = std::ranges::count_if(slice.messages,
            [&](const MessageEvent& message) { return message.delivered <= frame.at; });
        frame.step = StageText::tr("%1 of %2 received").arg(received).arg(slice.messages.size());
        return StageText::tr("Python code, %1 of %2 messages received")
            .arg(received)
            .arg(slice.messages.size());
    }

    void fillCard(
        NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) const override {
        if (index.partition && index.partition->grid().stages > 1)
            modelParallelPresenter().fillCard(node, slice, index, t);
        else
            Presenter::fillCard(node, slice, index, t);
    }

    void describeNode(NodeFrame& node, const NodeTraffic& traffic, const RoundSlice& slice,
        const SliceIndex& index, Time t) const override {
        Presenter::describeNode(node, traffic, slice, index, t);
        if (const CallEvent* call = callAt(slice, node.rank, t);
            call && call->kind != CallKind::Return) {
            node.action = node.call = callText(*call, index.workers);
            node.detail = lineText(*call);
        }
    }
};

} // namespace

QString lineText(const CallEvent& call) {
    return call.line > 0 ? StageText::tr("line %1").arg(call.line) : QString();
}

QString callText(const CallEvent& call, int workers) {
    const QString peer = call.peer == noRank ? QString() : shortName(call.peer, workers);
    switch (call.kind) {
    case CallKind::Send:
        return StageText::tr("send to %1").arg(peer);
    case CallKind::Receive:
        return StageText::tr("recv from %1").arg(peer);
    case CallKind::Forward:
        return StageText::tr("forward, mb %1", "mb: micro-batch index").arg(call.tag + 1);
    case CallKind::Backward:
        return StageText::tr("backward, mb %1", "mb: micro-batch index").arg(call.tag + 1);
    case CallKind::Return:
        return StageText::tr("returned");
    case CallKind::Error:
        return StageText::tr("error");
    default:
        return QString::fromStdString(std::string(callName(call.kind)));
    }
}

const Presenter& pythonPresenter() {
    static const PythonPresenter presenter;
    return presenter;
}

QString deadlockSentence(const LatestCalls& calls) {
    const std::vector<CallEvent> chain = calls.waitChain();
    if (chain.empty())
        return {};
    QStringList waits;
    for (const CallEvent& call : chain) {
        waits << StageText::tr("W%1 waits for W%2 on line %3")
                     .arg(call.node)
                     .arg(call.peer)
                     .arg(call.line);
        if (call.tag != 0)
            waits.back() += StageText::tr(" (tag %1)").arg(call.tag);
    }
    if (chain.back().peer != chain.front().node)
        waits << StageText::tr("W%1 has already returned").arg(chain.back().peer);
    return StageText::tr("Deadlock: %1.").arg(waits.join(QStringLiteral("; ")));
}

StageFrame stoppedCodeFrame(const Scenario& scenario, const LatestCalls& calls) {
    StageFrame frame;
    const int workers = scenario.cluster.workers;
    for (Rank rank = 0; rank < workers; ++rank) {
        NodeFrame& node = frame.nodes.emplace_back();
        node.rank = rank;
        node.progress = 0;
        const CallEvent* call = calls.of(rank);
        node.state = call && call->waits ? NodeState::Wait : NodeState::Finished;
        node.action = node.call = call ? callText(*call, workers) : StageText::tr("stopped");
        node.detail = call ? lineText(*call) : QString();
        if (call && call->kind == CallKind::Error && frame.headline.isEmpty())
            frame.headline = StageText::tr("Python error in %1").arg(roundText(call->step));
    }
    const std::vector<CallEvent> chain = calls.waitChain();
    const ScriptTrace* script = scriptOf(scenario);
    if (frame.headline.isEmpty() && script && script->failure && !script->failure->isDeadlock)
        frame.headline = chain.empty()
            ? StageText::tr("Python error in %1").arg(roundText(script->failure->step))
            : StageText::tr("The ranks' calls do not match in %1")
                  .arg(roundText(script->failure->step));
    if (!frame.headline.isEmpty() || chain.empty())
        return frame;
    QString ranks = shortName(chain.front().node, workers);
    for (const CallEvent& call : chain) {
        frame.waits.push_back({call.node, call.peer});
        ranks += QString::fromUtf8(" → ") + shortName(call.peer, workers);
    }
    if (const Rank last = chain.back().peer; last != chain.front().node) {
        NodeFrame& node = frame.nodes[static_cast<std::size_t>(last)];
        node.state = NodeState::Finished;
        node.action = node.call = StageText::tr("returned");
        node.detail.clear();
    }
    frame.headline = StageText::tr("Deadlock in %1: %2. Each arrow means \"waits for\".")
                         .arg(roundText(chain.front().step), ranks);
    return frame;
}

} // namespace ringside
