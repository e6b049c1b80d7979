// SPDX-License-Identifier: GPL-3.0-or-later
// How cells look, close by and from afar, and what stands beside and under them.
#include "views/contributions/contribution_painter.h"
#include "views/contributions/contribution_words.h"
#include "views/theme/symbol_painter.h"

#include <QFontMetricsF>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace ringside {

void ContributionPainter::paintCircles(QPainter& painter) const {
    const auto [first, last] = roundsOnScreen();
    for (Step round = first; round < last; ++round)
        for (Rank worker = 0; worker < m_rows.workers(); ++worker)
            if (!m_rows.isDead(worker, round))
                paintCircle(painter, circle(worker, round), m_rows.cell(worker, round));
}

/// In place of the cells of a dead worker, up to the round in which it takes part again.
void ContributionPainter::paintAbsences(QPainter& painter) const {
    for (const auto& [worker, absences] : m_rows.absences())
        for (const ContributionRows::Absence& absence : absences) {
            const Step until = std::min(absence.until.value_or(m_rows.rounds()), m_rows.rounds());
            if (worker >= m_rows.workers() || absence.from >= until)
                continue;
            const double left = m_window.xOf(m_layout, double(absence.from));
            QRectF box = m_layout.row(worker);
            box.setLeft(std::max(left, m_layout.plot.left() - 20));
            box.setRight(
                std::min(m_window.xOf(m_layout, double(until)), m_layout.plot.right() + 20));
            if (!showsCircles())
                painter.fillRect(box.adjusted(0, 0.5, 0, -0.5), m_theme.panel);
            if (box.width() > 0)
                paintAbsence(
                    painter, box, absence.until && *absence.until <= m_rows.rounds(), m_theme);
        }
}

void ContributionPainter::paintCircle(
    QPainter& painter, const QRectF& place, const ContributionCell& cell) const {
    if (cell.overwritten > 0) {
        painter.fillRect(place.adjusted(-1, -1, 1, 1), m_theme.culprit);
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.soft(m_theme.culprit, 0.35));
        painter.drawEllipse(place);
    }
    painter.setFont(m_font);
    paintSymbol(painter, contributionSymbol(cell.symbol(), cell.age), place.center(),
        place.height(), m_theme);
    if (cell.lost) {
        painter.setPen(QPen(m_theme.culprit, 2));
        painter.drawLine(place.bottomLeft() + QPointF(1, 1), place.bottomRight() + QPointF(-1, 1));
    }
}

void ContributionPainter::paintShares(QPainter& painter) const {
    const auto [first, last] = roundsOnScreen();
    const double step = std::max(m_window.width, 1.0);
    painter.setRenderHint(QPainter::Antialiasing, false); // neighbours must not shine through
    const double between = m_layout.pitch >= 6 ? 2 : m_layout.pitch >= 3 ? 1 : 0;
    for (Rank worker = 0; worker < m_rows.workers(); ++worker) {
        const QRectF row = m_layout.row(worker).adjusted(0, between / 2, 0, -between / 2);
        painter.fillRect(row, m_theme.soft(m_theme.track, 0.6));
        for (Step round = first; round < last;) {
            const double left = m_window.xOf(m_layout, double(round));
            const Step next = std::clamp<Step>(
                Step(std::floor(m_window.roundAt(m_layout, left + step) + 1e-6)), round + 1, last);
            paintShare(painter, worker, QRectF(left, row.top(), step, row.height()), round, next);
            round = next;
        }
    }
}

void ContributionPainter::paintShare(
    QPainter& painter, Rank worker, const QRectF& box, Step from, Step to) const {
    double onTime = 0, late = 0;
    bool overwritten = false;
    for (Step round = from; round < to; ++round) {
        const ContributionCell& cell = m_rows.cell(worker, round);
        onTime += cell.what == ContributionCell::What::OnTime;
        late += cell.what == ContributionCell::What::Late;
        overwritten = overwritten || cell.overwritten > 0;
    }
    const double height = box.height() / double(to - from);
    const double full = onTime * height, half = late * height / 2;
    const double gap = box.width() >= 4 ? 1 : 0;
    const QRectF column = box.adjusted(0, 0, -gap, 0);
    painter.fillRect(QRectF(column.left(), column.bottom() - full, column.width(), full), m_fresh);
    painter.fillRect(
        QRectF(column.left(), column.bottom() - full - half, column.width(), half), m_theme.text);
    if (overwritten && box.height() >= 4)
        painter.fillRect(QRectF(column.left(), column.top(), column.width(), 1.5), m_theme.culprit);
}

void ContributionPainter::paintLedger(QPainter& painter) const {
    const bool wrong = m_rows.isSettled() && !m_rows.ledger().balanced();
    const QRectF& box = m_layout.ledger;
    if ((m_layout.narrow || m_layout.compact) && !wrong)
        return;
    if (m_layout.compact) {
        painter.fillRect(box, m_theme.panel); // in place of the rounds' numbers
        painter.setFont(sized(11, true));
        painter.setPen(m_theme.legible(m_theme.culprit, 4.5));
        painter.drawText(box, Qt::AlignLeft | Qt::AlignVCenter,
            m_layout.narrow ? ledgerWord(m_rows)
                            : ContributionText::tr("counts: %1").arg(ledgerWord(m_rows)));
        return;
    }
    painter.setPen(QPen(wrong ? m_theme.culprit : m_theme.border, wrong ? 2 : 1));
    painter.setBrush(m_theme.soft(wrong ? m_theme.culprit : m_theme.secondary, 0.08));
    painter.drawRoundedRect(box.adjusted(0.5, 0.5, -0.5, -0.5), 5, 5);
    QRectF room = box.adjusted(10, 0, -10, 0);
    painter.setFont(sized(12, true));
    const QFontMetricsF bold(painter.font());
    const QString word = ledgerWord(m_rows);
    painter.setPen(wrong ? m_theme.legible(m_theme.culprit, 4.5) : QColor(m_theme.text));
    painter.drawText(room, Qt::AlignRight | Qt::AlignVCenter, word);
    painter.setPen(m_theme.text);
    const QString title = ContributionText::tr("Counts");
    const QFontMetricsF plain(sized(11));
    const QString sentence = ledgerSentence(m_rows.ledger()), theorem = theoremWords(m_rows);
    const double indent = bold.horizontalAdvance(title) + 12;
    room.setRight(room.right() - bold.horizontalAdvance(word) - 12);
    if (indent + plain.horizontalAdvance(sentence) <= room.width()) { // else the counts need it all
        painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter, title);
        room.setLeft(room.left() + indent);
    }
    painter.setFont(sized(11));
    painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextWordWrap, sentence);
    room.setLeft(room.left() + plain.horizontalAdvance(sentence) + 24);
    painter.setPen(m_theme.secondary);
    if (plain.horizontalAdvance(theorem) <= room.width()) // else the tool tip has it
        painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter, theorem);
}

void ContributionPainter::paintPlayhead(QPainter& painter, Step round) const {
    const double left = m_window.xOf(m_layout, double(round));
    const double width = std::max(m_window.width, 3.0);
    const QRectF band(
        left, m_layout.quorum.top(), width, m_layout.plot.bottom() - m_layout.quorum.top());
    if (band.right() < m_layout.plot.left() || band.left() > m_layout.plot.right())
        return;
    painter.save();
    painter.setClipRect(m_layout.quorum.united(m_layout.axis));
    QColor fill = m_theme.text;
    fill.setAlphaF(0.10F);
    painter.fillRect(band, fill);
    painter.fillRect(QRectF(left, m_layout.plot.bottom(), width, 2.5), m_theme.text);
    painter.restore();
}

void ContributionPainter::paintPlace(QPainter& painter, const ContributionPlace& place) const {
    const QRectF row = m_layout.row(place.worker);
    const auto middle = [&](Step round) {
        return QPointF(m_window.xOf(m_layout, double(round) + 0.5), row.center().y());
    };
    painter.save();
    painter.setClipRect(m_layout.plot.adjusted(-3, -16, 3, 3));
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(m_theme.text, 1.8));
    const QPointF to = middle(place.round);
    const double wide = std::max(m_window.width - 1, 4.0);
    const double high = std::max(row.height() - 1, 4.0);
    painter.drawRoundedRect(QRectF(to.x() - wide / 2, to.y() - high / 2, wide, high), 3, 3);
    const ContributionCell& cell = m_rows.cell(place.worker, place.round);
    if (cell.age > 0) {
        paintThread(painter, middle(std::max<Step>(place.round - cell.age, 0)),
            QPointF(to.x(), to.y() - high / 2), high);
    }
    painter.restore();
}

/// An arc over the cells between, with a dot where it begins and a head where it ends.
void ContributionPainter::paintThread(
    QPainter& painter, const QPointF& from, const QPointF& end, double high) const {
    const double top = end.y() - std::clamp(high * 0.6, 5.0, 14.0);
    QPainterPath thread(from);
    thread.cubicTo(QPointF(from.x(), top - 3), QPointF(end.x(), top - 3), end - QPointF(0, 4));
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(m_theme.panel, 4)); // apart from the cells that it crosses
    painter.drawPath(thread);
    painter.setPen(QPen(m_theme.text, 1.8));
    painter.drawPath(thread);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.text);
    painter.drawEllipse(from, 3, 3);
    painter.drawPolygon(
        QPolygonF{end + QPointF(0, 1), end + QPointF(-3.5, -5.5), end + QPointF(3.5, -5.5)});
}

} // namespace ringside
