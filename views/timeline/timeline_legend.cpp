// SPDX-License-Identifier: GPL-3.0-or-later
// What the signs of the timeline mean.
#include "views/moment/stage_words.h"
#include "views/theme/patterns.h"
#include "views/theme/straggler_mark.h"
#include "views/timeline/timeline_painter.h"
#include "views/timeline/timeline_words.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr double box = 11, gap = 10, toWord = 4;

} // namespace

struct TimelinePainter::LegendEntry {
    enum class Sign { State, Straggler, Letter, Arrival, Tick, Change, Message, Dead };
    Sign sign = Sign::Letter;
    QString letter;
    QString word;
    NodeState state = NodeState::Wait;

    /// The lowest is dropped first. The animation's key also explains the states.
    int priority() const {
        if (sign == Sign::State)
            return state == NodeState::Compute || state == NodeState::Wait ? 2 : 1;
        return sign == Sign::Arrival || sign == Sign::Tick || sign == Sign::Message ? 0 : 3;
    }
    double boxWidth() const {
        return (sign == Sign::Straggler ? 8.0 * double(letter.size()) + 6 : box) + toWord;
    }
};

/// Only of what can be seen now: few words, and they have room.
std::vector<TimelinePainter::LegendEntry> TimelinePainter::legendEntries(
    const TimelineScene& scene) const {
    using Sign = LegendEntry::Sign;
    const auto seen = [&](Time from, Time to) {
        return x(scene, to) > m_layout.plot.left() && x(scene, from) < m_layout.plot.right();
    };
    std::vector<LegendEntry> entries{
        {Sign::State, {}, StageText::tr("compute"), NodeState::Compute},
        {Sign::State, {}, StageText::tr("send"), NodeState::Send},
        {Sign::State, {}, StageText::tr("update"), NodeState::Update},
        {Sign::State, {}, StageText::tr("wait"), NodeState::Wait}};
    for (const WaitCause cause : {WaitCause::Straggler, WaitCause::Link, WaitCause::Hub,
             WaitCause::Barrier, WaitCause::Bubble, WaitCause::Compute})
        if (std::ranges::any_of(scene.waits, [&](const WaitInterval& wait) {
                return wait.cause == cause && seen(wait.begin, wait.end);
            }))
            entries.push_back({Sign::Letter, waitLetter(cause), causeWord(cause)});
    if (const std::vector<Slowdown> slow = scene.stragglers(); slow.size() == 1)
        entries.push_back({Sign::Straggler, shortName(slow[0].worker, scene.lanes.workers()),
            slowdownText(slow[0].factor)});
    else if (!slow.empty())
        entries.push_back({Sign::Straggler, QStringLiteral("W"), StageText::tr("slow")});
    if (!scene.messages.empty())
        entries.push_back({Sign::Message, {}, StageText::tr("message")});
    if (std::ranges::any_of(scene.absences, [&](const Absence& absence) {
            return seen(absence.from, absence.until.value_or(scene.lanes.now()));
        }))
        entries.push_back({Sign::Dead, {}, StageText::tr("dead")});
    if (std::ranges::any_of(scene.changes,
            [&](const TimelineChange& change) { return seen(change.at, change.at); }))
        entries.push_back({Sign::Change, {}, StageText::tr("change or fault")});
    if (!m_layout.strip.isEmpty() && scene.lanes.workers() > 1 && scene.lanes.hasArrivals()) {
        entries.push_back({Sign::Arrival, {}, StageText::tr("gradient ready")});
        entries.push_back({Sign::Tick, {}, StageText::tr("last to arrive")});
    }
    return entries;
}

void TimelinePainter::paintEntry(
    QPainter& painter, const LegendEntry& entry, double left, double middle) const {
    const QRectF place(left + 0.5, std::round(middle - box / 2) + 0.5, box, box);
    switch (entry.sign) {
    case LegendEntry::Sign::State:
        paintState(painter, place, entry.state, m_theme, m_hue);
        break;
    case LegendEntry::Sign::Straggler:
        paintRowName(painter, place.translated(3, 0), entry.letter, true, m_theme);
        break;
    case LegendEntry::Sign::Arrival:
        painter.fillRect(
            QRectF(place.center().x(), place.top() + 2, 1.5, box - 3), m_theme.secondary);
        break;
    case LegendEntry::Sign::Message:
        painter.setPen(QPen(m_theme.text, 1));
        painter.drawLine(place.topLeft(), place.bottomRight());
        break;
    case LegendEntry::Sign::Dead:
        paintAbsence(painter, place, false, m_theme);
        break;
    case LegendEntry::Sign::Letter:
        painter.setPen(QPen(stateOutline(NodeState::Wait, m_theme), 1));
        painter.setBrush(Qt::NoBrush);
        painter.drawRect(place);
        painter.setPen(m_theme.text);
        painter.drawText(place, Qt::AlignCenter | Qt::TextDontClip, entry.letter);
        break;
    case LegendEntry::Sign::Tick:
        painter.fillRect(QRectF(std::round(place.center().x()) - 1, place.top() + 1, 3, box - 2),
            m_theme.culprit);
        break;
    case LegendEntry::Sign::Change:
        painter.setPen(QPen(m_theme.text, 1, Qt::DashLine));
        painter.drawLine(QPointF(std::round(place.center().x()) + 0.5, place.top()),
            QPointF(std::round(place.center().x()) + 0.5, place.bottom()));
        break;
    }
    painter.setPen(m_theme.secondary);
    painter.drawText(QRectF(left + entry.boxWidth(), middle - 9, 400, 18),
        Qt::AlignLeft | Qt::AlignVCenter, entry.word);
}

void TimelinePainter::paintLegend(QPainter& painter, const TimelineScene& scene) const {
    const QRectF& key = m_layout.key;
    if (key.isEmpty())
        return;
    painter.setFont(sized(11));
    const QFontMetricsF metrics(painter.font());
    std::vector<LegendEntry> entries = legendEntries(scene);

    std::vector<QPointF> positions;
    QPointF next;
    while (!entries.empty()) {
        positions.clear();
        next = key.topLeft() + QPointF(0, TimelineLayout::keyLineHeight / 2);
        for (const LegendEntry& entry : entries) {
            const double width = entry.boxWidth() + metrics.horizontalAdvance(entry.word);
            if (next.x() + width > key.right())
                next = {key.left(), next.y() + TimelineLayout::keyLineHeight};
            positions.push_back(next);
            next.rx() += width + gap;
        }
        if (next.y() < key.bottom())
            break;
        entries.erase(
            std::ranges::min_element(entries.rbegin(), entries.rend(), {}, &LegendEntry::priority)
                .base()
            - 1);
    }
    for (std::size_t i = 0; i < entries.size(); ++i)
        paintEntry(painter, entries[i], positions[i].x(), positions[i].y());
}

} // namespace ringside
