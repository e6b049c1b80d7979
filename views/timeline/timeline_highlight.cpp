// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/timeline/timeline_highlight.h"

#include "views/timeline/lane_boxes.h"
#include "views/timeline/timeline_painter.h"

#include <QPainter>

#include <algorithm>
#include <cmath>
#include <span>

namespace ringside {

namespace {

bool isStateOf(TimePart part, NodeState state) {
    switch (part) {
    case TimePart::Compute:
        return state == NodeState::Compute;
    case TimePart::Sending:
        return state == NodeState::Send;
    case TimePart::Network:
        return state == NodeState::Send || state == NodeState::Wait;
    case TimePart::Update:
        return state == NodeState::Update;
    default:
        return state == NodeState::Wait;
    }
}

bool isCauseOf(TimePart part, WaitCause cause) {
    if (part == TimePart::Network)
        return cause == WaitCause::Link || cause == WaitCause::Hub;
    if (part == TimePart::Straggler)
        return cause == WaitCause::Straggler;
    return cause == WaitCause::Bubble || cause == WaitCause::Compute;
}

class LaneHighlighter {
public:
    LaneHighlighter(
        QPainter& painter, const TimelineScene& scene, const QRectF& lane, const Theme& theme)
        : m_painter(painter)
        , m_scene(scene)
        , m_lane(lane)
        , m_veil(theme.panel) {
        m_veil.setAlphaF(0.8F);
    }

    void paint(Rank rank, TimePart part) {
        const auto waits = std::ranges::equal_range(m_scene.waits, rank, {}, &WaitInterval::node);

        for (const LaneBox& box :
            laneBoxes(m_scene.lanes, rank, m_scene.axis, m_scene.range, m_lane.width())) {
            const QRectF place(
                QPointF(m_lane.left() + box.left, m_lane.top() + box.top * m_lane.height()),
                QPointF(m_lane.left() + box.right, m_lane.top() + box.bottom * m_lane.height()));
            const bool isColumn = box.interval == LaneBox::column;
            if (!isStateOf(part, box.state))
                fade(place);
            else if (!isColumn && box.state == NodeState::Wait && part != TimePart::Waiting)
                keepWaits(place, {waits.begin(), waits.end()}, part);
            else if (!isColumn)
                keep(place);
        }
        outline();
    }

private:
    double x(Time moment) const {
        return m_lane.left()
            + (m_scene.axis.at(moment) - m_scene.range.from) / m_scene.range.span()
            * m_lane.width();
    }

    void fade(const QRectF& place) {
        m_painter.fillRect(QRectF(QPointF(std::round(place.left()), std::round(place.top())),
                               QPointF(std::round(place.right()), std::round(place.bottom()))),
            m_veil);
    }

    /// Neighbours share one outline.
    void keep(const QRectF& place) {
        if (!m_kept.empty() && place.left() - m_kept.back().right() < 1)
            m_kept.back().setRight(place.right());
        else
            m_kept.push_back(place);
    }

    void keepWaits(QRectF rest, std::span<const WaitInterval> waits, TimePart part) {
        auto wait = std::ranges::partition_point(
            waits, [&](const WaitInterval& one) { return x(one.end) <= rest.left(); });
        for (; wait != waits.end() && x(wait->begin) < rest.right(); ++wait) {
            if (!isCauseOf(part, wait->cause))
                continue;
            const double left = std::max(x(wait->begin), rest.left()),
                         right = std::min(x(wait->end), rest.right());
            fade({rest.topLeft(), QPointF(left, rest.bottom())});
            keep({QPointF(left, rest.top()), QPointF(right, rest.bottom())});
            rest.setLeft(right);
        }
        fade(rest);
    }

    void outline() {
        constexpr double smallest = 4;
        for (const QRectF& place : m_kept)
            if (place.width() >= smallest && place.height() >= smallest)
                m_painter.drawRect(place);
    }

    QPainter& m_painter;
    const TimelineScene& m_scene;
    QRectF m_lane;
    QColor m_veil;
    std::vector<QRectF> m_kept;
};

} // namespace

void paintHighlight(QPainter& painter, const TimelineScene& scene, const TimelineLayout& layout,
    const Theme& theme, TimePart part) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing, false);
    painter.setPen(QPen(theme.text, 1));
    painter.setBrush(Qt::NoBrush);
    for (Rank rank = 0; rank < scene.lanes.nodes(); ++rank)
        LaneHighlighter(painter, scene, layout.lane(rank), theme).paint(rank, part);
    painter.restore();
}

} // namespace ringside
