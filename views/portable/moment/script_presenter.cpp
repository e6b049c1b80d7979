// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/script_presenter.h"

#include "engine/words/number_text.h"
#include "views/portable/moment/python_presenter.h"
#include "views/portable/moment/stage_words.h"

#include <QStringList>

#include <algorithm>

namespace ringside {

namespace {

QString operationText(CallKind kind) {
    switch (kind) {
    case CallKind::Forward:
        return StageText::tr("forward pass");
    case CallKind::Backward:
        return StageText::tr("backward pass");
    case CallKind::Apply:
        return StageText::tr("optimizer step");
    case CallKind::Compute:
        return StageText::tr("other computation");
    default:
        return QString::fromStdString(std::string(callName(kind)));
    }
}

void addOnce(QStringList& texts, const QString& text) {
    if (std::ranges::find(texts, text) == texts.end())
        texts << text;
}

class ScriptPresenter : public Presenter {
public:
    int gradientsIn(const MessageEvent&, int, const SliceIndex&) const override { return 0; }
    bool waitsForAll(const SliceIndex&) const override { return false; }

    QString label(const MessageEvent& message, const SliceIndex&) const override {
        if (message.kind == MessageKind::Collective)
            return collectiveLabel(collectiveOfPart(message.part));
        return info(message.kind).control ? QString() : QStringLiteral("m");
    }

    QString phase(
        StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) const override {
        QStringList computing, moving;
        for (Rank rank = 0; rank < index.workers; ++rank)
            if (const CallEvent* call = callAt(slice, rank, frame.at);
                call && !isCommunication(call->kind) && call->kind != CallKind::Return)
                addOnce(computing, operationText(call->kind));
        for (const MessageEvent& message : slice.messages)
            if (message.start <= frame.at && frame.at < message.delivered
                && !info(message.kind).control)
                addOnce(moving,
                    operationText(message.kind == MessageKind::Collective
                            ? collectiveOfPart(message.part)
                            : CallKind::Send));
        if (std::ranges::count(frame.nodes, NodeState::Finished, &NodeFrame::state)
            == index.workers)
            return StageText::tr("finished");
        const QString comma = QStringLiteral(", ");
        if (!computing.isEmpty() && !moving.isEmpty())
            return StageText::tr("%1 during the %2", "communication during computation")
                .arg(moving.join(comma), computing.front());
        return computing.isEmpty() && moving.isEmpty() ? StageText::tr("waiting")
                                                       : (computing + moving).join(comma);
    }

    void describeNode(NodeFrame& node, const NodeTraffic& traffic, const RoundSlice& slice,
        const SliceIndex& index, Time t) const override {
        Presenter::describeNode(node, traffic, slice, index, t);
        const CallEvent* call = callAt(slice, node.rank, t);
        if (!call || call->kind == CallKind::Return)
            return;
        const bool hasPeer = call->kind == CallKind::Send || call->kind == CallKind::Receive;
        node.action = node.call = hasPeer || call->kind == CallKind::Error
            ? callText(*call, index.workers)
            : operationText(call->kind);
        node.detail = lineText(*call);
        if (call->bytes.value > 0)
            node.detail += (node.detail.isEmpty() ? QString() : QStringLiteral(", "))
                + bytesText(call->bytes.value);
    }
};

} // namespace

const Presenter& scriptPresenter() {
    static const ScriptPresenter presenter;
    return presenter;
}

QString collectiveLabel(CallKind kind) {
    using enum CallKind;
    constexpr std::pair<CallKind, const char*> labels[]{{AllReduce, "ar"}, {AllGather, "ag"},
        {ReduceScatter, "rs"}, {Broadcast, "bc"}, {Barrier, "ba"}, {AllToAll, "aa"}, {Gather, "g"},
        {Scatter, "s"}, {Reduce, "r"}};
    for (const auto& [known, label] : labels)
        if (known == kind)
            return QString::fromUtf8(label);
    return {};
}

} // namespace ringside
