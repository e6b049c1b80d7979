// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/stage_painter.h"

#include "views/moment/stage_words.h"
#include "views/stage/grid_painter.h"
#include "views/stage/node_card.h"
#include "views/stage/stage_links.h"
#include "views/theme/patterns.h"

#include <QFontMetricsF>
#include <QPolygonF>

#include <algorithm>
#include <array>
#include <cmath>

namespace ringside {

namespace {

double advance(QPainter& painter, const QString& words) {
    return QFontMetricsF(painter.font()).horizontalAdvance(words);
}

double distance(const QLineF& path, const QPointF& point) {
    const QPointF d = path.p2() - path.p1(), v = point - path.p1();
    const double squared = QPointF::dotProduct(d, d);
    const double t = squared > 0 ? std::clamp(QPointF::dotProduct(v, d) / squared, 0.0, 1.0) : 0;
    return QLineF(path.p1() + d * t, point).length();
}

/// Around the middle of a line of words, as far as the nearest cards beside it.
double widthBetweenCards(const StageLayout& layout, const QRectF& line) {
    double half = line.width() / 2;
    for (const CardPlace& card : layout.cards)
        if (card.rect.top() < line.bottom() && card.rect.bottom() > line.top())
            half = std::min(
                half, std::abs(card.rect.center().x() - line.center().x()) - card.rect.width() / 2);
    return 2 * half;
}

} // namespace

namespace {
/// Of a font that the window has enlarged for a hall.
double wordScale(const QFont& font) {
    constexpr double usual = 13; ///< pixels
    return std::max(1.0, QFontInfo(font).pixelSize() / usual);
}
} // namespace

StagePainter::StagePainter(
    const Scenario& scenario, const Theme& theme, const QFont& font, const QRectF& area, bool plain)
    : m_layout(layoutStage(scenario, area, wordScale(font), plain))
    , m_style{theme, theme.hue(scenario.architecture.kind), font, std::max(0.5, m_layout.markScale)}
    , m_frame{theme, m_style.hue, font, m_layout.frameScale}
    , m_eager(isEager(scenario.architecture.kind))
    , m_memory(plain ? std::vector<MemoryRow>() : memoryRows(scenario))
    , m_plain(plain)
    , m_links(scenario.python ? std::vector<Link>() : linksOf(scenario)) // only those it uses
    , m_traffic(trafficSentence(scenario))
    , m_rackWords(rackWords(scenario))
    , m_rackNamePattern(rackNamePattern(scenario))
    , m_phaseNames(phaseWords(scenario))
    , m_gridKey(gridKey(scenario)) { }

void StagePainter::paintGround(QPainter& painter) const {
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_style.theme.panel);
    painter.drawRoundedRect(m_layout.area, 6, 6);
    painter.setFont(m_frame.sized(14, true));
    painter.setPen(m_style.theme.text);
    if (m_layout.titled && !m_plain)
        painter.drawText(m_layout.header.adjusted(16 * m_frame.scale, 0, 0, 0),
            Qt::AlignLeft | Qt::AlignVCenter, StageText::tr("Animation"));
    paintRacks(painter);
    paintTreeGround(painter);
    if (m_layout.isGrid())
        paintGridGround(painter, m_style, m_frame, m_layout, m_gridKey);
    else
        paintQuietLinks(painter, m_style, m_layout, m_links);
    paintRackWords(painter);
    paintLegend(painter);
}

/// As many words as the legend leaves room for; none is better than a piece.
QString StagePainter::trafficInRow(QPainter& painter) const {
    painter.setFont(m_frame.sized(12));
    const double end = legendEnd(painter);
    painter.setFont(m_frame.sized(12, true));
    const double room = m_layout.legend.right() - 16 * m_frame.scale - end - signRoom();
    if (!m_memory.empty()) { // the number is peak memory, not traffic per step
        const QString words = QStringLiteral("%1 %2").arg(m_traffic.before, m_traffic.number);
        return advance(painter, words) <= room ? words : QString();
    }
    for (const QString& words :
        {StageText::tr("%1 %2 per step").arg(m_traffic.before, m_traffic.number),
            StageText::tr("%1 per step").arg(m_traffic.number)})
        if (advance(painter, words) <= room)
            return words;
    return {};
}

void StagePainter::paintTraffic(QPainter& painter) const {
    if (m_traffic.number.isEmpty())
        return;
    const double k = m_frame.scale;
    if (m_layout.traffic == TrafficPlace::LegendRow) {
        painter.setFont(m_frame.sized(12, true));
        painter.setPen(m_style.theme.text);
        const QRectF row = m_layout.legend.adjusted(0, 0, -16 * m_frame.scale, 0);
        painter.drawText(row, Qt::AlignRight | Qt::AlignVCenter, trafficInRow(painter));
        return;
    }
    const QRectF& room = m_layout.middle;
    const double key = memoryKeyHeight(m_frame, m_memory);
    const bool hasKey = !m_memory.empty() && key + 92 * k <= room.height()
        && memoryKeyWidth(m_frame, m_memory) <= room.width();
    const double middle = room.center().y() - (hasKey ? key / 2 + 6 * k : 0);
    const QRectF line(m_layout.middle.left(), 0, m_layout.middle.width(), 18 * k);
    painter.setFont(m_frame.sized(12));
    // On a small ring the cards leave room for half a line.
    const double height = QFontMetricsF(painter.font())
                              .boundingRect(QRectF(0, 0, line.width(), 200 * k),
                                  Qt::AlignHCenter | Qt::TextWordWrap, m_traffic.after)
                              .height();
    const QRectF after(line.left(), middle + 15 * k, line.width(), height + 3 * k);
    if (m_layout.twoWay || m_links.size() > m_layout.cards.size()) { // links run behind the words
        const double wide = std::min(line.width(), advance(painter, m_traffic.after) + 16 * k);
        QRectF ground(0, middle - 34 * k, wide, after.bottom() - middle + 36 * k);
        ground.moveCenter({line.center().x(), ground.center().y()});
        QColor veil = m_style.theme.panel;
        veil.setAlphaF(0.82f);
        painter.setPen(Qt::NoPen);
        painter.setBrush(veil);
        painter.drawRoundedRect(ground, 6 * k, 6 * k);
    }
    painter.setPen(m_style.theme.secondary);
    painter.drawText(line.translated(0, middle - 33 * k), Qt::AlignCenter, m_traffic.before);
    painter.drawText(after, Qt::AlignHCenter | Qt::AlignTop | Qt::TextWordWrap, m_traffic.after);
    const QRectF note(line.center().x() - 120 * k, after.bottom() + 8 * k, 240 * k, 34 * k);
    if (!hasKey && note.bottom() < m_layout.middle.bottom()
        && m_layout.middle.width() > note.width())
        painter.drawText(note, Qt::AlignHCenter | Qt::AlignTop | Qt::TextWordWrap, m_traffic.note);
    if (hasKey)
        paintMemoryKey(painter, m_frame, {line.center().x(), after.bottom() + 8 * k}, m_memory);
    painter.setFont(m_frame.sized(25, true));
    painter.setPen(m_style.theme.text);
    painter.drawText(QRectF(line.left(), middle - 16 * k, line.width(), 32 * k), Qt::AlignCenter,
        m_traffic.number);
}

/// Where the words before the first run stand: between racks are links and what they are like.
/// Empty: the heading says it.
QRectF StagePainter::promptRoom() const {
    return m_layout.racks.empty() ? m_layout.middle : m_layout.phases;
}

/// The room that the sentence under the prompt takes, wrapped.
QRectF StagePainter::promptDetail(const StageCaption& caption) const {
    const double widest = (m_layout.racks.empty() ? 330 : 800) * m_frame.scale;
    const QRectF wanted(0, 0, std::min(promptRoom().width(), widest), 200 * m_frame.scale);
    return QFontMetricsF(m_frame.sized(12))
        .boundingRect(wanted, Qt::AlignHCenter | Qt::TextWordWrap, caption.promptDetail);
}

/// Between the cards of a small stage there is no room for the sentence: the heading says it.
bool StagePainter::hasPromptDetail(const StageCaption& caption) const {
    const QRectF detail = promptDetail(caption);
    QRectF words(QPointF(), QSizeF(detail.width(), detail.height() + 34 * m_frame.scale));
    words.moveCenter(promptRoom().center());
    return !m_layout.hasTrees() && words.height() <= promptRoom().height()
        && std::ranges::none_of(
            m_layout.cards, [&](const CardPlace& card) { return card.rect.intersects(words); });
}

void StagePainter::paintPrompt(QPainter& painter, const StageCaption& caption) const {
    const double k = m_frame.scale;
    const QRectF box = promptRoom();
    if (box.isEmpty())
        return;
    const bool whole = hasPromptDetail(caption);
    const QRectF detail = whole ? promptDetail(caption) : QRectF();
    const QRectF wanted(0, 0, std::min(box.width(), std::max(detail.width(), 130 * k)), 200 * k);
    const double height = (whole ? 34 : 30) * k + detail.height();
    const QPointF top(box.center().x(), box.center().y() - height / 2);
    const bool crossed = m_layout.twoWay || m_links.size() > m_layout.cards.size();
    if (crossed && m_layout.topology != Topology::Star && m_layout.racks.empty()) {
        // Links cross here: the words stand on a card of their own.
        painter.setPen(QPen(m_style.theme.border, 1));
        painter.setBrush(m_style.theme.panel);
        painter.drawRoundedRect(QRectF(top.x() - wanted.width() / 2 - 10 * k, top.y() - 8 * k,
                                    wanted.width() + 20 * k, height + 16 * k),
            8 * k, 8 * k);
    }
    painter.setPen(m_style.theme.secondary);
    painter.setFont(m_frame.sized(12));
    if (whole)
        painter.drawText(QRectF(top.x() - wanted.width() / 2, top.y() + 32 * k, wanted.width(),
                             detail.height() + 4),
            Qt::AlignHCenter | Qt::TextWordWrap, caption.promptDetail);
    const QRectF line(top.x() - 200 * k, top.y(), 400 * k, 30 * k);
    const double width = QFontMetricsF(m_frame.sized(22, true)).horizontalAdvance(caption.prompt),
                 room = widthBetweenCards(m_layout, line) - 16 * k;
    painter.setFont(m_frame.sized(std::clamp(22 * room / width, 14.0, 22.0), true));
    painter.setPen(m_style.theme.text);
    painter.drawText(line, Qt::AlignCenter, caption.prompt);
}

/// Draws the pill at the upper right; returns where it begins.
double StagePainter::paintBadge(QPainter& painter, const StageCaption& caption) const {
    const double k = m_frame.scale,
                 right = m_layout.header.right() - std::max(14 * k, m_cornerWidth);
    if (caption.badge.isEmpty())
        return right;
    painter.setFont(m_frame.sized(12, true));
    const double sign = caption.folded ? 34 * k : 0;
    const double width = advance(painter, caption.badge) + 28 * k + sign;
    const QRectF pill(right - width, m_layout.header.center().y() - 12 * k, width, 24 * k);
    painter.setPen(Qt::NoPen);
    painter.setBrush(m_style.theme.soft(m_style.theme.track, 0.75));
    painter.drawRoundedRect(pill, 12 * k, 12 * k);
    painter.setPen(m_style.theme.text);
    painter.drawText(pill.adjusted(sign, 0, 0, 0), Qt::AlignCenter, caption.badge);
    if (caption.folded) {
        QPolygonF zigzag;
        for (int tooth = 0; tooth <= 6; ++tooth)
            zigzag << QPointF(pill.left() + (13 + 4.5 * tooth) * k,
                pill.center().y() + (tooth % 2 == 0 ? 3.5 : -3.5) * k);
        painter.setPen(
            QPen(m_style.theme.text, 1.6 * k, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        painter.setBrush(Qt::NoBrush);
        painter.drawPolyline(zigzag);
    }
    return pill.left() - 10 * k;
}

void StagePainter::paintHeader(
    QPainter& painter, const StageFrame& frame, const StageCaption& caption) const {
    const double k = m_frame.scale, right = paintBadge(painter, caption);
    painter.setFont(m_frame.sized(14, true));
    const double title
        = m_layout.titled ? advance(painter, StageText::tr("Animation")) + 10 * k : 0;
    const double left = m_layout.header.left() + 16 * k + title;
    painter.setFont(m_frame.sized(12));
    painter.setPen(m_style.theme.secondary);
    const QRectF room(
        left, m_layout.header.top() + k, std::max(0.0, right - left), m_layout.header.height());
    constexpr int flags = Qt::AlignLeft | Qt::AlignVCenter | Qt::TextWordWrap | Qt::TextDontClip;
    const QFontMetricsF metrics(painter.font());
    const auto fits = [&](const QString& text) { // in two lines
        return metrics.boundingRect(room, flags, text).height() < 2.5 * metrics.height();
    };
    QString words = frame.headline;
    if (!caption.prompt.isEmpty() && promptRoom().isEmpty())
        words += QStringLiteral(". ") + caption.prompt;
    if (!caption.prompt.isEmpty() && !hasPromptDetail(caption)) {
        const QString stop = QStringLiteral(". ");
        const QString full = words + stop + caption.promptDetail;
        words = fits(full) || promptRoom().isEmpty() ? full : caption.promptDetail;
        while (!fits(words) && words.contains(stop)) // drop whole sentences before eliding
            words.truncate(words.lastIndexOf(stop) + 1);
    }
    painter.drawText(room, flags,
        fits(words) ? words : metrics.elidedText(words, Qt::ElideRight, 1.5 * room.width()));
}

/// Dark, as the soft ring in the hue means that weights are updated; clear of card and queue.
void StagePainter::paintPointer(QPainter& painter, const StageCaption& caption) const {
    const auto node = static_cast<std::size_t>(caption.pointedAt);
    if (caption.pointedAt == noRank || node >= m_layout.cards.size())
        return;
    const CardPlace& card = m_layout.cards[node];
    const double k = m_frame.scale, gap = (m_plain ? 5 : 10) * k, radius = 12 * k;
    QRectF queue = card.queue; // its first rows
    queue.setHeight(std::min(queue.height(), 0.6 * card.rect.height()));
    const QRectF ring
        = (queue.isEmpty() ? card.rect : card.rect | queue).adjusted(-gap, -gap, gap, gap);
    painter.setPen(QPen(m_frame.theme.text, 3 * k));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(ring, gap, gap);
    QPointF middle(ring.center().x(), ring.top());
    if (m_plain) // at the corner that looks inward: the hall's headline stands close above
        middle
            = ring.center().y() < m_layout.body.center().y() ? ring.bottomLeft() : ring.topLeft();
    painter.setBrush(m_frame.theme.text);
    painter.drawEllipse(middle, radius, radius);
    painter.setFont(m_frame.sized(13, true));
    painter.setPen(m_frame.theme.panel);
    painter.drawText(QRectF(middle - QPointF(radius, radius), QSizeF(radius, radius) * 2),
        Qt::AlignCenter, caption.pointer);
}

void StagePainter::paintMoment(QPainter& painter, const StageFrame& frame,
    const std::vector<QString>& messageLabels, const StageCaption& caption,
    CardPictures* pictures) const {
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_links.size() <= 300)
        paintBusyLinks(painter, m_style, m_layout, frame.links);
    paintCuts(painter, m_style, m_layout, m_links, frame.cuts);
    // The traffic figure holds for the full cluster only.
    if (caption.prompt.isEmpty() && !m_plain && std::ranges::none_of(frame.nodes, &NodeFrame::dead))
        paintTraffic(painter);
    paintTrees(painter, frame, caption.highlighted);
    if (frame.phases && !m_layout.phases.isEmpty())
        paintPhases(painter, *frame.phases);
    for (std::size_t i = 0; i < frame.nodes.size() && i < m_layout.cards.size(); ++i) {
        const NodeFrame& node = frame.nodes[i];
        const bool highlighted = node.rank == caption.highlighted;
        if (pictures)
            pictures->paint(
                painter, m_style, m_layout.cards[i], node, m_layout.workers, highlighted);
        else
            paintCard(painter, m_style, m_layout.cards[i], node, m_layout.workers, highlighted);
        std::vector<QString> labels;
        for (const std::size_t message : node.queue)
            if (message < messageLabels.size())
                labels.push_back(messageLabels[message]);
        paintQueue(painter, m_style, m_layout.cards[i], labels);
    }
    paintMarks(
        painter, m_style, placeMarks(frame, m_layout), caption.paused, isCrowd(frame, m_layout));
    paintWaits(painter, m_style, m_layout, frame.waits);
    if (!caption.prompt.isEmpty())
        paintPrompt(painter, caption);
    paintPointer(painter, caption);
    if (!m_plain)
        paintHeader(painter, frame, caption);
    paintSigns(painter, frame);
}

Rank StagePainter::nodeAt(const QPointF& point) const {
    for (std::size_t i = 0; i < m_layout.cards.size(); ++i)
        if (m_layout.cards[i].rect.contains(point))
            return static_cast<Rank>(i);
    for (const std::vector<QPointF>& discs : m_layout.trees)
        for (std::size_t i = 0; i < discs.size(); ++i)
            if (QLineF(discs[i], point).length() <= m_layout.discRadius)
                return static_cast<Rank>(i);
    return noRank;
}

std::optional<std::size_t> StagePainter::messageAt(
    const QPointF& point, const StageFrame& frame) const {
    for (const PlacedMark& mark : placeMarks(frame, m_layout))
        if (QLineF(mark.centre, point).length() <= mark.radius + 3)
            return mark.message->index;
    return std::nullopt;
}

void StagePainter::paintSelected(
    QPainter& painter, const StageFrame& frame, std::size_t message) const {
    for (const PlacedMark& mark : placeMarks(frame, m_layout))
        if (mark.message->index == message) {
            painter.setBrush(Qt::NoBrush);
            painter.setPen(QPen(m_style.theme.text, 2));
            painter.drawEllipse(mark.centre, mark.radius + 4, mark.radius + 4);
        }
}

Link StagePainter::linkAt(const QPointF& point, const StageFrame& frame) const {
    for (const PlacedMark& mark : placeMarks(frame, m_layout))
        if (QLineF(mark.centre, point).length() <= mark.radius + 3)
            return mark.message->link;
    Link nearest;
    double best = 7 * m_style.scale;
    for (const Link& link : m_links)
        if (const double far = distance(m_layout.path(link), point); far < best) {
            best = far;
            nearest = link;
        }
    return nearest;
}

} // namespace ringside
