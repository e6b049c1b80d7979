// SPDX-License-Identifier: GPL-3.0-or-later
// How a partial allreduce watches itself: the quorum that it needs, rounds that wait for everybody,
// and late streaks beside their limit.
#include "views/contributions/contribution_painter.h"
#include "views/contributions/contribution_words.h"

#include <algorithm>
#include <cmath>

namespace ringside {

void ContributionPainter::paintFullRounds(QPainter& painter) const {
    const auto [first, last] = roundsOnScreen();
    const QRectF below = m_layout.limits.isEmpty() ? m_layout.plot : m_layout.limits;
    for (Step round = first; round < last; ++round)
        if (m_rows.isFull(round))
            painter.fillRect(
                QRectF(m_window.xOf(m_layout, double(round)), m_layout.quorum.top(),
                    std::max(m_window.width, 1.0), below.bottom() - m_layout.quorum.top()),
                m_theme.track);
}

/// A line over the bars; where it moves is what one looks for.
void ContributionPainter::paintNeeded(QPainter& painter) const {
    const auto [first, last] = roundsOnScreen();
    const double perWorker = m_layout.quorum.height() / std::max(m_rows.workers(), 1);
    QPolygonF line;
    for (Step round = first; round < last; ++round) {
        if (m_rows.needed(round) == 0)
            return;
        const double y = m_layout.quorum.bottom() - m_rows.needed(round) * perWorker;
        if (line.isEmpty() || line.back().y() != y)
            line << QPointF(m_window.xOf(m_layout, double(round)), y);
        line << QPointF(m_window.xOf(m_layout, double(round + 1)), y);
    }
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(m_theme.panel, 4)); // apart from the bars
    painter.drawPolyline(line);
    painter.setPen(QPen(m_theme.text, 2));
    painter.drawPolyline(line);
}

void ContributionPainter::paintLimits(QPainter& painter) const {
    const QRectF& box = m_layout.limits;
    if (box.isEmpty())
        return;
    const int limit = m_rows.streakLimit();
    const auto [first, last] = roundsOnScreen();
    std::int64_t longest = limit;
    for (Step round = first; round < last; ++round)
        longest = std::max(longest, m_rows.latest(round));
    const double perRound = (box.height() - 2) / double(longest);
    const double width = std::max(m_window.width - (m_window.width >= 6 ? 3 : 0), 1.0);
    painter.setRenderHint(QPainter::Antialiasing, false);
    for (Step round = first; round < last; ++round) {
        const double height = double(m_rows.latest(round)) * perRound;
        painter.fillRect(
            QRectF(m_window.xOf(m_layout, double(round)), box.bottom() - height, width, height),
            m_rows.latest(round) >= limit ? m_theme.culprit : m_theme.soft(m_theme.secondary, 0.5));
    }
    painter.setRenderHint(QPainter::Antialiasing);
    const double top = box.bottom() - limit * perRound;
    painter.setPen(QPen(m_theme.culprit, 1.5, Qt::DashLine));
    painter.drawLine(QPointF(box.left(), top), QPointF(box.right(), top));
    painter.setFont(sized(11, true));
    painter.setPen(m_theme.legible(m_theme.culprit, 4.5));
    painter.drawText(QRectF(box.right() + 8, top - 8, m_layout.area.right() - box.right() - 8, 16),
        Qt::AlignLeft | Qt::AlignVCenter, ContributionText::tr("limit %1").arg(limit));
    painter.setFont(sized(10));
    painter.setPen(m_theme.secondary);
    painter.drawText(QRectF(m_layout.header.left(), box.top() - 2,
                         box.left() - m_layout.header.left() - 2, box.height() + 4),
        Qt::AlignLeft | Qt::AlignVCenter | Qt::TextWordWrap, ContributionText::tr("late streak"));
}

} // namespace ringside
