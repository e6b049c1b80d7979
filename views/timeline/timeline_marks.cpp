// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/timeline/message_lines.h"
#include "views/timeline/step_details.h"
#include "views/timeline/timeline_painter.h"

#include <QFontMetricsF>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

/// What TimelinePainter draws over the lanes: messages and the arrow to the culprit.
namespace ringside {

namespace {

constexpr std::size_t crowd = 250; ///< lines; more are drawn fainter

/// The part of a line between the plot's sides. An SVG file does not clip it.
QLineF partWithin(const QLineF& line, const QRectF& plot) {
    if (line.dx() == 0)
        return line;
    const auto at = [&](double x) {
        return line.pointAt((std::clamp(x, plot.left(), plot.right()) - line.x1()) / line.dx());
    };
    return {at(line.x1()), at(line.x2())};
}

} // namespace

std::vector<MessageLine> TimelinePainter::shownMessageLines(const TimelineScene& scene) const {
    const auto place = [&](Time moment) { return x(scene, moment); };
    const auto stepAt
        = [&](double position) { return scene.axis.roundAt(scene.axis.timeAt(position)); };
    return !scene.messages.empty()
            && showsMessageLines(
                m_layout, stepAt(scene.range.to - 1e-9) - stepAt(scene.range.from + 1e-9))
        ? messageLines(scene.messages, m_layout, place)
        : std::vector<MessageLine>();
}

/// Over the lanes, whose colours shine through.
void TimelinePainter::paintMessages(QPainter& painter, const TimelineScene& scene) const {
    const auto place = [&](Time moment) { return x(scene, moment); };
    const std::vector<MessageLine> lines = shownMessageLines(scene);
    painter.save();
    painter.setClipRect(m_layout.plot);
    QColor ink = m_theme.text;
    ink.setAlphaF(lines.size() > crowd ? 0.35F : 0.6F);
    painter.setPen(QPen(ink, 1));
    painter.setBrush(ink);
    for (const MessageLine& message : lines) {
        const QRectF& plot = m_layout.plot;
        if (message.line.x2() < plot.left() || message.line.x1() > plot.right())
            continue;
        painter.drawLine(partWithin(message.line, plot));
        if (lines.size() <= crowd && message.line.x2() <= plot.right() + 0.5)
            paintEnd(painter, scene, scene.messages[message.message]);
    }
    if (scene.message) {
        painter.setPen(QPen(m_theme.text, 2.5));
        painter.drawLine(
            QPointF(place(scene.message->start), m_layout.lane(scene.message->from).center().y()),
            QPointF(
                place(scene.message->delivered), m_layout.lane(scene.message->to).center().y()));
    }
    painter.restore();
}

void TimelinePainter::paintOverlap(QPainter& painter, const TimelineScene& scene, Rank rank,
    const std::vector<LaneBox>& boxes) const {
    QRectF lane = m_layout.lane(rank);
    double top = lane.top() + 0.68 * lane.height();
    if (m_layout.labelEvery > 1) {
        constexpr double thinnestStrip = 3;
        lane.setHeight(thinnestStrip);
        top = lane.top();
    }
    constexpr double seamOverlap = 0.3; // antialiasing would show where two strips meet
    std::optional<double> previousEnd;
    for (const MessageEvent& message : scene.messages) {
        if (message.from != rank || info(message.kind).control)
            continue;
        double left = x(scene, message.start);
        const double right = x(scene, sentAt(message));
        if (!m_screen && previousEnd && !isVisibleGap(left - *previousEnd, right - left))
            left = std::min(left, *previousEnd - seamOverlap);
        previousEnd = right;
        const QRectF strip(QPointF(left, top), QPointF(right, lane.bottom() + 1));
        const auto first = std::ranges::partition_point(
            boxes, [&](const LaneBox& box) { return lane.left() + box.right <= strip.left(); });
        for (auto box = first; box != boxes.end() && lane.left() + box->left < strip.right(); ++box)
            if (const QRectF part = strip & placeOf(lane, *box); box->state == NodeState::Compute
                && part.isValid() && part.width() >= std::min(1.0, strip.width() / 2))
                painter.fillRect(part.adjusted(0, 0, std::max(0.0, 1 - part.width()), 0),
                    m_theme.fill(NodeState::Send));
    }
}

/// A point; a bar where nobody knows it so exactly.
void TimelinePainter::paintEnd(
    QPainter& painter, const TimelineScene& scene, const MessageEvent& message) const {
    constexpr double thickness = 3;
    const double y = m_layout.lane(message.to).center().y();
    const Time doubt = clockDoubt(message, scene.machines);
    const double left = x(scene, message.delivered - doubt);
    const double right = x(scene, message.delivered + doubt);
    if (right - left > thickness)
        painter.drawRect(QRectF(left, y - thickness / 2, right - left, thickness));
    else
        painter.drawEllipse(QPointF((left + right) / 2, y), thickness / 2, thickness / 2);
}

void TimelinePainter::paintSelection(QPainter& painter, const TimelineScene& scene) const {
    if (!scene.selected)
        return;
    const WaitInterval& wait = *scene.selected;
    const auto clamped = [&](Time moment) {
        return std::clamp(x(scene, moment), m_layout.plot.left(), m_layout.plot.right());
    };
    const double left = clamped(wait.begin), right = clamped(wait.end);
    if (right - left < 0.5)
        return;
    const QRectF lane = m_layout.lane(wait.node);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(m_theme.text, 2));
    painter.drawRect(QRectF(left, lane.top(), right - left, lane.height()));
    const auto target = targetOf(wait, scene.lanes);
    if (!target)
        return;
    const QRectF other = m_layout.lane(target->node);
    const double from = clamped(target->begin), to = clamped(target->end);
    painter.setPen(QPen(m_theme.culprit, 2));
    painter.drawRect(QRectF(from, other.top() - 0.5, to - from, other.height() + 1));
    const double tip = std::max(clamped(target->at) - 3, m_layout.plot.left());
    const bool down = target->node > wait.node;
    paintArrow(painter, {(left + right) / 2, down ? lane.bottom() : lane.top()},
        {tip, down ? other.top() : other.bottom()});
}

void TimelinePainter::paintArrow(QPainter& painter, const QPointF& from, const QPointF& to) const {
    const QPointF bend((from.x() + 2 * to.x()) / 3, (2 * from.y() + to.y()) / 3);
    QPainterPath path(from);
    path.quadTo(bend, to);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(m_theme.panel, 5, Qt::SolidLine, Qt::RoundCap));
    painter.drawPath(path);
    painter.setPen(QPen(m_theme.text, 2, Qt::SolidLine, Qt::RoundCap));
    painter.drawPath(path);
    const QPointF way = to - bend;
    const double length = std::max(std::hypot(way.x(), way.y()), 1e-6);
    const QPointF ahead = way / length, aside(-ahead.y(), ahead.x());
    const QPolygonF head{to + ahead * 2, to - ahead * 8 + aside * 5, to - ahead * 8 - aside * 5};
    painter.setPen(QPen(m_theme.panel, 1));
    painter.setBrush(m_theme.text);
    painter.drawPolygon(head);
}

} // namespace ringside
