// SPDX-License-Identifier: GPL-3.0-or-later
// The labels of a sharded model's timeline: its passes and its collectives.
#include "views/portable/moment/stage_words.h"
#include "views/timeline/timeline_painter.h"

#include <QFontMetricsF>

#include <algorithm>
#include <vector>

namespace ringside {

namespace {

/// Consecutive messages of one kind, with no computation between their starts.
struct CollectiveSpan {
    Time begin, end;
    MessageKind kind;
};

std::vector<CollectiveSpan> exposedCollectives(const TimelineScene& scene, Rank rank) {
    std::vector<CollectiveSpan> spans;
    const auto computes = [&](Time from, Time to) {
        return scene.lanes.sums(rank, from, to)[static_cast<std::size_t>(NodeState::Compute)]
            > Time{};
    };
    for (const MessageEvent& message : scene.messages) {
        if (message.from != rank || computes(message.start, sentAt(message))
            || (message.kind != MessageKind::Gathered && message.kind != MessageKind::Chunk))
            continue;
        if (spans.empty() || spans.back().kind != message.kind
            || computes(spans.back().end, message.start))
            spans.push_back({message.start, message.start, message.kind});
        spans.back().end = std::max(spans.back().end, message.delivered);
    }
    return spans;
}

} // namespace

std::vector<std::pair<QRectF, QString>> TimelinePainter::collectiveLabels(
    const TimelineScene& scene, Rank rank) const {
    std::vector<std::pair<QRectF, QString>> labels;
    const QRectF lane = m_layout.lane(rank);
    const QFontMetricsF metrics(sized(9, true));
    for (const CollectiveSpan& span : exposedCollectives(scene, rank)) {
        const double left = std::max(x(scene, span.begin), lane.left());
        const double right = std::min(x(scene, span.end), lane.right());
        const QString name
            = span.kind == MessageKind::Gathered ? QStringLiteral("AG") : QStringLiteral("RS");
        QRectF label(0, 0, metrics.horizontalAdvance(name), 11);
        if (label.width() > right - left)
            continue;
        label.setWidth(std::min(label.width() + 6, right - left));
        label.moveCenter({(left + right) / 2, lane.center().y()});
        labels.emplace_back(label, name);
    }
    return labels;
}

bool TimelinePainter::labelsCollectives(const TimelineScene& scene) const {
    if (scene.lanes.isSharded() && m_layout.namesCollectives())
        for (Rank rank = 0; rank < scene.lanes.workers(); ++rank)
            if (!collectiveLabels(scene, rank).empty())
                return true;
    return false;
}

void TimelinePainter::paintCollectives(
    QPainter& painter, const TimelineScene& scene, Rank rank) const {
    painter.setFont(sized(9, true));
    painter.setPen(textOn(m_theme.sending));
    for (const auto& [label, name] : collectiveLabels(scene, rank)) {
        painter.fillRect(label, m_theme.fill(NodeState::Send));
        painter.drawText(label, Qt::AlignCenter | Qt::TextDontClip, name);
    }
}

std::optional<std::pair<double, double>> TimelinePainter::bracketOf(
    const TimelineScene& scene, const TimelinePass& pass) const {
    const double left = std::max(x(scene, pass.begin), m_layout.plot.left());
    const double right = std::min(x(scene, pass.end), m_layout.plot.right());
    return right - left < 6 ? std::nullopt : std::optional(std::pair(left, right));
}

bool TimelinePainter::marksPasses(const TimelineScene& scene) const {
    return std::ranges::any_of(
        scene.passes, [&](const TimelinePass& pass) { return bracketOf(scene, pass).has_value(); });
}

/// Above the lanes: a line over each pass, and its name where the step's number leaves room.
void TimelinePainter::paintPasses(QPainter& painter, const TimelineScene& scene) const {
    const QRectF& plot = m_layout.plot;
    painter.setFont(sized(11));
    const QFontMetricsF metrics(painter.font());
    for (const TimelinePass& pass : scene.passes) {
        const auto bracket = bracketOf(scene, pass);
        if (!bracket)
            continue;
        const auto [left, right] = *bracket;
        const double y = plot.top() - 1;
        painter.setPen(QPen(m_theme.secondary, 1));
        painter.drawPolyline(
            QPolygonF{{left + 1, y}, {left + 1, y - 2}, {right - 1, y - 2}, {right - 1, y}});
        const std::size_t round = scene.axis.roundAt(pass.begin);
        const double afterNumber = std::max(x(scene, scene.axis.begin(round)), plot.left())
            + metrics.horizontalAdvance(roundText(scene.axis.step(round))) + 14;
        const QRectF place(QPointF(std::max(left, afterNumber), m_layout.line.top() - 1),
            QPointF(right, m_layout.line.top() + (m_layout.compact ? 10 : 16)));
        const QString name = pass.backward ? StageText::tr("backward") : StageText::tr("forward");
        if (metrics.horizontalAdvance(name) <= place.width())
            painter.drawText(place, Qt::AlignCenter | Qt::TextDontClip, name);
    }
}

} // namespace ringside
