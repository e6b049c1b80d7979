// SPDX-License-Identifier: GPL-3.0-or-later
// What holds workers together on the stage: racks, and the two trees of a double tree.
#include "views/stage/stage_painter.h"

#include "views/portable/moment/stage_words.h"
#include "views/portable/words/number_text.h"

#include <QFontMetricsF>

#include <algorithm>
#include <array>
#include <cmath>

namespace ringside {

void StagePainter::paintRacks(QPainter& painter) const {
    const double k = m_frame.scale, radius = 7 * k;
    for (std::size_t rack = 0; rack < m_layout.racks.size(); ++rack) {
        const RackPlace& place = m_layout.racks[rack];
        const QRectF head(place.box.topLeft(), QSizeF(place.box.width(), place.head));
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_style.theme.soft(m_style.theme.track, 0.6));
        painter.drawRoundedRect(place.box, radius, radius);
        if (place.head <= 0)
            continue;
        const QRectF words = head.adjusted(9 * k, 0, -9 * k, 0);
        const QString name = m_rackNamePattern.arg(rack);
        painter.setPen(m_style.theme.secondary);
        painter.setFont(m_frame.sized(12, true));
        painter.drawText(words, Qt::AlignLeft | Qt::AlignVCenter, name);
        const double left = QFontMetricsF(painter.font()).horizontalAdvance(name) + 8 * k;
        painter.setFont(m_frame.sized(12));
        if (QFontMetricsF(painter.font()).horizontalAdvance(m_rackWords.inside)
            < words.width() - left)
            painter.drawText(words, Qt::AlignRight | Qt::AlignVCenter, m_rackWords.inside);
    }
}

/// Above and below the links between two racks that stand side by side.
void StagePainter::paintRackWords(QPainter& painter) const {
    if (m_layout.racks.empty() || m_layout.middle.isEmpty())
        return;
    const double k = m_frame.scale, reach = 44 * k;
    const QRectF room = m_layout.middle.adjusted(5 * k, 0, -5 * k, 0);
    painter.setFont(m_frame.sized(13, true));
    painter.setPen(m_style.theme.text);
    painter.drawText(QRectF(room.left(), room.center().y() - reach - 40 * k, room.width(), 40 * k),
        Qt::AlignHCenter | Qt::AlignBottom | Qt::TextWordWrap, m_rackWords.between);
    painter.setFont(m_frame.sized(11));
    painter.setPen(m_style.theme.secondary);
    const QRectF below(room.left(), room.center().y() + reach, room.width(),
        room.bottom() - room.center().y() - reach);
    constexpr int flags = Qt::AlignHCenter | Qt::AlignTop | Qt::TextWordWrap;
    if (painter.boundingRect(below, flags, m_rackWords.note).height() <= below.height())
        painter.drawText(below, flags, m_rackWords.note);
}

/// The exchange in true proportion, above what a flat ring would take.
void StagePainter::paintPhases(QPainter& painter, const PhaseBar& phases) const {
    const double k = m_frame.scale, height = 12 * k, ends = 76 * k;
    const QRectF room = m_layout.phases.adjusted(ends, 0, -ends, 0);
    const double longest = std::max(phases.total(), m_rackWords.flatRing);
    const auto write = [&](const QRectF& place, Qt::Alignment alignment, const QString& words) {
        painter.setPen(m_style.theme.secondary);
        painter.setFont(m_frame.sized(11));
        if (QFontMetricsF(painter.font()).horizontalAdvance(words) <= place.width())
            painter.drawText(place.adjusted(0, -3 * k, 0, 3 * k),
                alignment | Qt::AlignVCenter | Qt::TextSingleLine, words);
    };
    const auto beside = [&](double top, double seconds, const QString& name) {
        write(QRectF(m_layout.phases.left(), top, ends - 6 * k, height), Qt::AlignLeft, name);
        write(QRectF(room.left() + room.width() * seconds / longest + 6 * k, top, ends - 6 * k,
                  height),
            Qt::AlignLeft, durationText(seconds));
    };
    const auto& names = m_phaseNames;
    const double top = room.top() + 18 * k;
    double left = room.left();
    for (std::size_t phase = 0; phase < phases.seconds.size(); ++phase) {
        const QRectF piece(left, top, room.width() * phases.seconds[phase] / longest, height);
        painter.fillRect(piece, m_style.theme.soft(m_style.theme.sending, phase == 1 ? 1 : 0.55));
        const double over = phase == 1 ? 0 : 90 * k; // what is short lets its words stand out
        write(
            piece.adjusted(phase == 2 ? -over : 0, -18 * k, phase == 0 ? over : 0, -height - 3 * k),
            phase == 0       ? Qt::AlignLeft
                : phase == 1 ? Qt::AlignHCenter
                             : Qt::AlignRight,
            names[phase]);
        left = piece.right();
    }
    beside(top, phases.total(), names[3]);
    painter.setPen(QPen(m_style.theme.text, 2 * k));
    const double now = room.left() + room.width() * phases.now / longest;
    painter.drawLine(QPointF(now, top - 2 * k), QPointF(now, top + height + 2 * k));
    const QRectF flat(
        room.left(), top + 19 * k, room.width() * m_rackWords.flatRing / longest, height);
    painter.setPen(QPen(m_style.theme.sending, 1.2 * k, Qt::DashLine));
    painter.setBrush(Qt::NoBrush);
    painter.drawRect(flat);
    beside(flat.top(), m_rackWords.flatRing, names[4]);
}

void StagePainter::paintTreeGround(QPainter& painter) const {
    if (!m_layout.hasTrees())
        return;
    const QRectF room = m_layout.middle;
    painter.setPen(QPen(m_style.theme.border, 1));
    painter.drawLine(
        QPointF(room.center().x(), room.top()), QPointF(room.center().x(), room.bottom()));
    painter.setFont(m_frame.sized(12, true));
    painter.setPen(m_style.theme.text);
    const std::array headings = treeHeadings();
    painter.drawText(room, Qt::AlignLeft | Qt::AlignTop, headings[0]);
    painter.drawText(room, Qt::AlignRight | Qt::AlignTop, headings[1]);
}

/// Each worker stands in both trees.
void StagePainter::paintTrees(QPainter& painter, const StageFrame& frame, Rank highlighted) const {
    const QPointF reach(m_layout.discRadius, m_layout.discRadius);
    for (const std::vector<QPointF>& discs : m_layout.trees)
        for (const NodeFrame& node : frame.nodes)
            if (const auto rank = std::size_t(node.rank); rank < discs.size())
                paintDot(painter, m_style, {discs[rank] - reach, discs[rank] + reach}, node,
                    shortName(node.rank, m_layout.workers), node.rank == highlighted);
}

} // namespace ringside
