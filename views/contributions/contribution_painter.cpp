// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/contributions/contribution_painter.h"

#include "views/contributions/contribution_words.h"
#include "views/portable/moment/stage_words.h"
#include "views/theme/straggler_mark.h"
#include "views/theme/symbol_painter.h"

#include <QFontMetricsF>
#include <QPainterPath>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr double leastCircle = 8; ///< pixels of a column or row with circles
constexpr double tickGap = 60;

} // namespace

ContributionPainter::ContributionPainter(const ContributionLayout& layout,
    const ContributionWindow& window, const ContributionRows& rows, const Theme& theme,
    const QFont& font)
    : m_layout(layout)
    , m_window(window)
    , m_rows(rows)
    , m_theme(theme)
    , m_fresh(colorOf(contributionSymbol(Contribution::Fresh).shapes.front().ink, theme))
    , m_font(font) {
    const auto [first, last] = roundsOnScreen();
    m_stragglers = rows.stragglers(first, last);
}

double ContributionPainter::slowdownOf(Rank worker) const {
    const auto found = std::ranges::find(m_stragglers, worker, &Slowdown::worker);
    return found == m_stragglers.end() ? 0 : found->factor;
}

bool ContributionPainter::isLabelled(Rank worker, int every) const {
    const auto covers
        = [&](const Slowdown& slow) { return std::abs(slow.worker - worker) < every; };
    return slowdownOf(worker) > 0
        || (worker % every == 0 && std::ranges::none_of(m_stragglers, covers));
}

QFont ContributionPainter::sized(double pixels, bool bold) const {
    QFont font = m_font;
    font.setPixelSize(std::max(6, int(std::lround(pixels))));
    font.setWeight(bold ? QFont::DemiBold : QFont::Normal);
    return font;
}

bool ContributionPainter::showsCircles() const {
    return m_window.width >= leastCircle && m_layout.pitch >= leastCircle;
}

/// Rounds of which something is on screen: [first, second).
std::pair<Step, Step> ContributionPainter::roundsOnScreen() const {
    const auto first = Step(std::floor(m_window.first));
    const auto last = Step(std::ceil(m_window.roundAt(m_layout, m_layout.plot.right())));
    return {
        std::clamp<Step>(first, 0, m_rows.rounds()), std::clamp<Step>(last, 0, m_rows.rounds())};
}

QRectF ContributionPainter::circle(Rank worker, Step round) const {
    const double size = std::min({m_window.width - 2.5, m_layout.pitch - 2, 22.0});
    const double x = m_window.xOf(m_layout, double(round) + 0.5);
    const double y = m_layout.row(worker).center().y();
    return {x - size / 2, y - size / 2, size, size};
}

void ContributionPainter::paintGround(QPainter& painter) const {
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_theme.panel);
    painter.drawRoundedRect(m_layout.area, 6, 6);
}

void ContributionPainter::paintHeader(QPainter& painter, const QString& facts, double right) const {
    QRectF row = m_layout.header;
    row.setRight(right);
    painter.setFont(sized(14, true));
    painter.setPen(m_theme.text);
    const QString title = ContributionText::tr("Contributions");
    const double titleWidth = QFontMetricsF(painter.font()).horizontalAdvance(title) + 14;
    painter.drawText(row, Qt::AlignLeft | Qt::AlignVCenter, title);
    row.setLeft(row.left() + titleWidth);
    painter.setFont(sized(11));
    const QFontMetricsF metrics(painter.font());
    const bool fits = facts.isEmpty() || metrics.horizontalAdvance(facts) <= row.width();
    painter.drawText(fits ? row : m_layout.key, Qt::AlignLeft | Qt::AlignVCenter,
        metrics.elidedText(facts, Qt::ElideRight, m_layout.key.width()));
    if (fits)
        paintKey(painter);
}

void ContributionPainter::paintKey(QPainter& painter) const {
    if (m_layout.key.isEmpty())
        return;
    Occurring has{.stale = m_rows.rounds() == 0, .skipped = m_rows.rounds() == 0};
    for (auto [round, end] = roundsOnScreen(); round < end; ++round) {
        has.full = has.full || m_rows.isFull(round);
        for (Rank worker = 0; worker < m_rows.workers(); ++worker) {
            const ContributionCell& cell = m_rows.cell(worker, round);
            const bool isDead = !m_rows.absences().empty() && m_rows.isDead(worker, round);
            has.stale = has.stale || cell.what == ContributionCell::What::Late;
            has.skipped = has.skipped || (!isDead && cell.what == ContributionCell::What::Nothing);
            has.both = has.both || (cell.symbol() == Contribution::Fresh && cell.age > 0);
            has.dropped = has.dropped || cell.overwritten > 0;
            has.lost = has.lost || cell.lost;
            has.dead = has.dead || isDead;
        }
    }
    paintLegend(&painter, has, !paintLegend(nullptr, has, false));
}

bool ContributionPainter::paintLegend(QPainter* painter, const Occurring& has, bool brief) const {
    using What = ContributionCell::What;
    constexpr double line = ContributionLayout::keyLineHeight;
    const QRectF& key = m_layout.key;
    QPointF next = key.topLeft();
    bool complete = true;
    const auto add = [&](const QString& text, double markWidth, const auto& paintMark) {
        const double width = markWidth + 4 + QFontMetricsF(sized(11)).horizontalAdvance(text);
        if (next.x() + width > key.right() && next.y() + line < key.bottom() - 1)
            next = {key.left(), next.y() + line};
        complete = complete && next.x() + width <= key.right();
        if (!complete)
            return;
        if (painter) {
            paintMark(QRectF(next.x(), next.y() + 1, markWidth, 14));
            painter->setFont(sized(11));
            painter->setPen(m_theme.secondary);
            painter->drawText(QRectF(next.x() + markWidth + 4, next.y(), width, line),
                Qt::AlignLeft | Qt::AlignVCenter, text);
        }
        next.rx() += width + (brief ? 9 : 14);
    };
    const auto addCell = [&](const ContributionCell& cell, const QString& text) {
        add(text, 14, [&](const QRectF& rect) { paintCircle(*painter, rect, cell); });
    };
    const auto addShare = [&](const QColor& colour, double height, Contribution contribution) {
        add(contribution == Contribution::Stale ? ContributionText::tr("stale")
                                                : contributionWord(contribution),
            10, [&](const QRectF& rect) {
                painter->fillRect(rect, m_theme.soft(m_theme.track, 0.6));
                painter->fillRect(rect.adjusted(0, (1 - height) * rect.height(), 0, 0), colour);
            });
    };
    const auto addContribution = [&](const ContributionCell& cell, const QColor& colour,
                                     double height) {
        showsCircles() || m_rows.rounds() == 0 ? addCell(cell, contributionWord(cell.symbol()))
                                               : addShare(colour, height, cell.symbol());
    };
    addContribution({.what = What::OnTime}, m_fresh, 1);
    if (has.stale)
        addContribution({.what = What::Late, .age = 1}, m_theme.text, 0.5);
    if (has.both && showsCircles())
        addCell({.what = What::OnTime, .age = 1}, ContributionText::tr("fresh and stale"));
    if (has.skipped)
        addContribution({.what = What::Nothing}, m_theme.text, 0);
    if (has.dropped)
        addCell({.overwritten = 1}, ContributionText::tr("dropped"));
    if (has.lost)
        addCell({.lost = true}, ContributionText::tr("result dropped"));
    if (has.full)
        add(brief ? ContributionText::tr("full round")
                  : ContributionText::tr("full round: waits for all"),
            14, [&](const QRectF& rect) { painter->fillRect(rect, m_theme.track); });
    if (has.dead)
        add(brief ? ContributionText::tr("dead") : ContributionText::tr("dead until restarted"), 30,
            [&](const QRectF& rect) { paintAbsence(*painter, rect, true, m_theme); });
    return complete;
}

void ContributionPainter::paintEmpty(QPainter& painter, const QString& sentence) const {
    painter.setFont(sized(13));
    painter.setPen(m_theme.secondary);
    painter.drawText(
        m_layout.area.adjusted(16, 30, -16, 0), Qt::AlignCenter | Qt::TextWordWrap, sentence);
}

void ContributionPainter::paintMatrix(QPainter& painter, std::optional<Step> current) const {
    paintNames(painter);
    painter.save();
    painter.setClipRect(m_layout.quorum.united(m_layout.axis).adjusted(-1, -1, 1, 1));
    paintFullRounds(painter);
    if (m_layout.quorum.height() > 0) {
        paintQuorums(painter);
        paintNeeded(painter);
    }
    painter.setRenderHint(QPainter::Antialiasing);
    if (showsCircles())
        paintCircles(painter);
    else
        paintShares(painter);
    painter.setRenderHint(QPainter::Antialiasing);
    paintAbsences(painter);
    painter.restore();
    paintLimits(painter);
    paintAxis(painter, current);
}

void ContributionPainter::paintNames(QPainter& painter) const {

    const double left = m_layout.header.left(), width = m_layout.plot.left() - left - 4;
    painter.setFont(sized(11));
    painter.setPen(m_theme.secondary);
    if (m_layout.quorum.height() > 0)
        painter.drawText(QRectF(left, m_layout.quorum.bottom() - 15, width + 2, 15),
            Qt::AlignLeft | Qt::AlignBottom, ContributionText::tr("ready", "workers of a quorum"));
    const int needed = m_rows.needed(m_rows.rounds() - 1);
    if (needed > 0 && m_layout.quorum.height() >= 28) {
        painter.setFont(sized(12, true));
        painter.setPen(m_theme.text);
        painter.drawText(QRectF(left, m_layout.quorum.top() - 2, width + 2, 15),
            Qt::AlignLeft | Qt::AlignTop, ContributionText::tr("Q = %1").arg(needed));
    }
    painter.setFont(sized(std::clamp(m_layout.pitch * m_layout.labelEvery, 9.0, 12.0), true));
    const int columns = m_layout.nameColumns;
    if (columns > 1)
        painter.setFont(sized(10, true));
    for (Rank worker = 0; worker < m_rows.workers(); ++worker) {
        if (columns == 1 && !isLabelled(worker, m_layout.labelEvery))
            continue;
        const QRectF place(left + worker % columns * (width / columns),
            m_layout.row(worker).center().y() - 10, width, 20);
        const QString name = shortName(worker, m_rows.workers());
        paintRowName(
            painter, place, columns > 1 ? name.mid(1) : name, slowdownOf(worker) > 0, m_theme);
    }
}

/// Hollow bars: fewer than half of the workers were ready.
void ContributionPainter::paintQuorums(QPainter& painter) const {
    const auto [first, last] = roundsOnScreen();
    const double step = std::max(m_window.width, 1.0), gap = step >= 6 ? 3 : step >= 3 ? 1 : 0;
    const double perWorker = m_layout.quorum.height() / std::max(m_rows.workers(), 1);
    const QPen outline(m_theme.secondary, 1);
    painter.setRenderHint(QPainter::Antialiasing, step >= 4);
    for (Step round = first; round < last;) {
        const double left = m_window.xOf(m_layout, double(round));
        const Step next = std::clamp<Step>(
            Step(std::floor(m_window.roundAt(m_layout, left + step) + 1e-6)), round + 1, last);
        double sum = 0;
        for (Step at = round; at < next; ++at)
            sum += m_rows.quorum(at);
        const double mean = sum / double(next - round), height = mean * perWorker;
        const QRectF bar(left + gap / 2, m_layout.quorum.bottom() - height, step - gap, height);
        const bool few = 2 * mean < m_rows.workers();
        painter.setPen(step >= 4 ? outline : QPen(Qt::NoPen));
        painter.setBrush(
            few ? (step >= 4 ? m_theme.panel : colorOf(Ink::Stale, m_theme)) : m_theme.secondary);
        painter.drawRect(step >= 4 ? bar.adjusted(0.5, 0.5, -0.5, -0.5) : bar);
        round = next;
    }
}

void ContributionPainter::paintAxis(QPainter& painter, std::optional<Step> current) const {
    const auto [first, last] = roundsOnScreen();
    QRectF marked;
    if (current && *current >= first && *current < last) {
        const QString label = QStringLiteral("%L1").arg(*current + 1);
        painter.setFont(sized(11, true));
        const double width
            = std::max(QFontMetricsF(painter.font()).horizontalAdvance(label) + 6, 18.0);
        const double left = m_window.xOf(m_layout, double(*current) + 0.5) - width / 2;
        marked = QRectF(std::max(left, m_layout.axis.left()), m_layout.axis.top() + 1, width, 14);
        painter.fillRect(marked, m_theme.text);
        painter.setPen(m_theme.panel);
        painter.drawText(marked, Qt::AlignCenter, label);
    }
    painter.setFont(sized(11));
    painter.setPen(m_theme.secondary);
    double gap = 1; // rounds from tick to tick: 1, 2, 5 times a power of ten
    for (int i = 0; gap * m_window.width < tickGap; ++i)
        gap *= i % 3 == 1 ? 2.5 : 2;
    const auto every = std::max<Step>(1, Step(gap));
    for (Step number = (first / every + 1) * every; number <= last; number += every) {
        const double x = m_window.xOf(m_layout, double(number) - 0.5);
        const QString label = QStringLiteral("%L1").arg(number);
        const double half = QFontMetricsF(painter.font()).horizontalAdvance(label) / 2 + 1;
        if (x - half < m_layout.axis.left() - 8 || x + half > m_layout.axis.right() + 8
            || (x + half > marked.left() && x - half < marked.right()))
            continue;
        painter.drawText(
            QRectF(x - half, m_layout.axis.top() + 2, 2 * half, 14), Qt::AlignCenter, label);
    }
    painter.drawText(QRectF(m_layout.header.left(), m_layout.axis.top() + 2,
                         m_layout.axis.left() - m_layout.header.left(), 14),
        Qt::AlignLeft | Qt::AlignVCenter, ContributionText::tr("round"));
}

} // namespace ringside
