// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/stage_painter.h"

#include "engine/scenario/workload.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/scenes.h"
#include "views/portable/stage/node_card.h"
#include "views/portable/stage/ring_bypass.h"
#include "views/portable/stage/stage_ground.h"
#include "views/portable/stage/stage_labels.h"
#include "views/portable/stage/stage_links.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

/// Around the middle of a line of words, as far as the nearest cards beside it.
double widthBetweenCards(const StageLayout& layout, const QRectF& line) {
    double half = line.width() / 2;
    for (const CardPlace& card : layout.cards)
        if (card.rect.top() < line.bottom() && card.rect.bottom() > line.top())
            half = std::min(
                half, std::abs(card.rect.center().x() - line.center().x()) - card.rect.width() / 2);
    return 2 * half;
}

/// Of a font that the window has enlarged for a hall.
double wordScale(const QFont& font) {
    constexpr double usual = 13; ///< pixels
    return std::max(1.0, QFontInfo(font).pixelSize() / usual);
}
} // namespace

StagePainter::StagePainter(const Scenario& scenario, const Theme& theme, const QFont& font,
    const QRectF& area, bool plain, const SceneContext& context)
    : m_context(context)
    , m_layout(layoutStage(scenario, area, wordScale(font), plain, context))
    , m_shapes({theme, font})
    , m_links(!supports(scenario, Capability::BuiltInMessages)
              ? std::vector<Link>()
              : linksOf(scenario)) // only those it uses
    , m_traffic(showsMemory(scenario, context) ? TrafficSentence() : trafficSentence(scenario))
    , m_key(stageKey(scenario, m_layout)) {
    drawGround(m_ground, scenario, m_layout, m_links);
}

QFont StagePainter::sized(double pixels, bool bold) const {
    return m_shapes.style().sized(legibleSize(pixels * m_layout.frameScale), bold);
}

void StagePainter::showNetwork(const Scenario& scenario) {
    m_layout
        = layoutNetwork(scenario, m_layout.area, wordScale(m_shapes.style().font), m_layout.plain);
    m_scene.reset();
    m_layout.sumScale = {};
    m_key = stateKey();
    m_keyFollowsStep = false;
    drawGround(m_ground = {}, scenario, m_layout, m_links);
}

void StagePainter::setStep(const Scenario& scenario, const RoundSlice& slice,
    const SliceIndex& index, const FrameAnnotator& annotator) {
    if (m_scene)
        m_scene = slice.empty() ? m_layout.scene
                                : std::make_shared<const StageScene>(
                                      sceneOf({scenario, slice, index, m_context, &annotator},
                                          m_scene->area, m_scene->textSize));
    if (m_keyFollowsStep)
        m_key
            = stageKey(scenario, m_layout, absentFromStep(slice, index, annotator, m_scene.get()));
}

std::vector<PlacedMark> StagePainter::marksOf(const StageFrame& frame) const {
    if (!m_scene)
        return placeMarks(frame, m_layout);
    std::vector<PlacedMark> marks;
    for (const SceneShape& shape : m_scene->shapes) {
        if (!shape.message || !shape.lifetime.contains(frame.at))
            continue;
        const auto message
            = std::ranges::find(frame.messages, shape.message.value_or(0), &MessageFrame::index);
        if (const QRectF rect = shape.rectAt(frame.at); message != frame.messages.end())
            marks.push_back(
                {&*message, rect.center(), {}, rect.height() / 2, rect.width() / rect.height()});
    }
    return marks;
}

void StagePainter::paintGround(QPainter& painter) const {
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().panel);
    painter.drawRoundedRect(m_layout.area, 6, 6);
    m_shapes.paint(painter, m_ground);
}

/// It ends with the entries that come and go, and the traffic where the centre has no space for it.
void StagePainter::paintKey(QPainter& painter, const StageFrame& frame, bool withTraffic) const {
    const double k = m_layout.keyScale(), height = keySymbolHeight * k, size = legibleSize(12 * k);
    const QFontMetricsF metrics(m_shapes.style().sized(size));
    QRectF free = m_layout.legend.adjusted(14 * k, 2 * k, -6 * k, 0);
    free.setHeight(keyRowHeight * k);
    const QRectF first = free;
    std::vector<KeyEntry> entries = m_key;
    const auto isCommonState = [](const KeyEntry& entry) { // they are the first to be left out
        return entry.text == activityWord(Activity::Computing)
            || entry.text == activityWord(Activity::Sending);
    };
    entries.insert_range(
        std::ranges::find_if_not(entries.rbegin(), entries.rend(), isCommonState).base(),
        transientKey(frame));
    StageScene key;
    for (int row = 0; const auto& [symbol, text] : entries) {
        if (m_omittedKey.contains(text))
            continue;
        const double indent = symbol.width * height + 5 * k,
                     width = indent + metrics.horizontalAdvance(text);
        if (width > free.width() && row + 1 < m_layout.keyRows)
            free = first.translated(0, ++row * first.height());
        if (width > free.width())
            continue;
        key.symbol(symbol, {free.left() + symbol.width * height / 2, free.center().y()}, height);
        key.write(free.adjusted(indent, 0, 0, 0), {text}, size, {Ink::Text, -1});
        free.setLeft(free.left() + width + 12 * k);
    }
    if (withTraffic && m_layout.traffic == TrafficPlace::LegendRow)
        key.write(free.adjusted(0, 0, -8 * k, 0), {trafficText(m_traffic)}, size, {.align = 1});
    m_shapes.paint(painter, key);
}

void StagePainter::omitContributions() {
    m_marksContributions = false;
    for (int kind = 0; kind < contributionCount; ++kind)
        m_omittedKey << keyEntry(Contribution(kind)).text;
}

void StagePainter::paintNetwork(QPainter& painter, const StageFrame& frame) const {
    StageScene network;
    drawBusyLinks(network, m_layout, frame.links, m_links.size());
    const MarkDetail detail = markDetail(frame, m_layout);
    std::vector<PlacedMark> marks = placeMarks(frame, m_layout, detail);
    std::ranges::stable_partition(marks, &PlacedMark::isFaded);
    for (const PlacedMark& mark : marks)
        network.add(markShape(mark, m_layout, detail));
    m_shapes.paint(painter, network);
}

void StagePainter::paintCards(
    QPainter& painter, const StageFrame& frame, Rank highlighted, CardPictures* pictures) const {
    StageScene cards;
    for (std::size_t i = 0; i < frame.nodes.size() && i < m_layout.cards.size(); ++i) {
        CardLook look = cardLook(frame.nodes[i], m_layout.cards[i].style);
        look.isHighlighted = look.rank == highlighted;
        if (frame.isUnfinished
            || (!m_marksContributions && look.contribution != Contribution::Skipped))
            look.contribution = Contribution::Pending;
        const double progress = frame.nodes[i].progress.value_or(0);
        if (pictures)
            pictures->paint(painter, m_shapes, m_layout, look, progress);
        else
            drawCard(cards, m_layout, look, progress);
        drawCardExtras(cards, m_layout, look);
    }
    m_shapes.paint(painter, cards);
}

/// Where the words before the first run stand: between racks are links and what they are like.
/// Empty: the heading says it.
QRectF StagePainter::promptRoom() const {
    return m_layout.racks.empty() && !m_layout.hasTrees() ? m_layout.middle : QRectF();
}

/// The room that the sentence under the prompt takes, wrapped.
QRectF StagePainter::promptDetail(const StageCaption& caption) const {
    const double widest = 380 * m_layout.frameScale;
    const QRectF wanted(0, 0, std::min(promptRoom().width(), widest), 200 * m_layout.frameScale);
    return QFontMetricsF(sized(12)).boundingRect(
        wanted, Qt::AlignHCenter | Qt::TextWordWrap, caption.promptDetail);
}

/// Between the cards of a small stage there is no room for the sentence: the heading says it.
bool StagePainter::hasPromptDetail(const StageCaption& caption) const {
    const QRectF detail = promptDetail(caption);
    QRectF words(QPointF(), QSizeF(detail.width(), detail.height() + 34 * m_layout.frameScale));
    words.moveCenter(promptRoom().center());
    return words.height() <= promptRoom().height()
        && std::ranges::none_of(m_layout.cards, [&](const CardPlace& card) {
               const double labels = 14 * card.scale;
               return card.rect.adjusted(0, -labels, 0, labels).intersects(words);
           });
}

void StagePainter::paintPrompt(QPainter& painter, const StageCaption& caption) const {
    const double k = m_layout.frameScale;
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
        painter.setPen(QPen(theme().border, 1));
        painter.setBrush(theme().panel);
        painter.drawRoundedRect(QRectF(top.x() - wanted.width() / 2 - 10 * k, top.y() - 8 * k,
                                    wanted.width() + 20 * k, height + 16 * k),
            8 * k, 8 * k);
    }
    painter.setPen(theme().secondary);
    painter.setFont(sized(12));
    if (whole)
        painter.drawText(QRectF(top.x() - wanted.width() / 2, top.y() + 32 * k, wanted.width(),
                             detail.height() + 4),
            Qt::AlignHCenter | Qt::TextWordWrap, caption.promptDetail);
    const QRectF line(top.x() - 200 * k, top.y(), 400 * k, 30 * k);
    const double width = QFontMetricsF(sized(22, true)).horizontalAdvance(caption.prompt),
                 room = widthBetweenCards(m_layout, line) - 16 * k;
    painter.setFont(sized(std::clamp(22 * room / width, 14.0, 22.0), true));
    painter.setPen(theme().text);
    painter.drawText(line, Qt::AlignCenter, caption.prompt);
}

void StagePainter::paintHeader(
    QPainter& painter, const StageFrame& frame, const StageCaption& caption) const {
    const double k = m_layout.frameScale;
    const QRectF row = m_layout.header.adjusted(14 * k, k, -std::max(14 * k, m_cornerWidth), 0);
    if (!caption.prompt.isEmpty() && !hasPromptDetail(caption))
        return paintIdleHeader(painter, row, frame, caption);
    const QString title
        = caption.isReplay ? replayTitleOf(frame, caption.isSimulated) : titleOf(frame);
    StageScene header;
    if (const double small = legibleSize(11 * k);
        QFontMetricsF(sized(11, true)).horizontalAdvance(title) > row.width()) {
        const qsizetype split = title.indexOf(u' ', title.size() * 9 / 20);
        const QRectF lines = centredOn(row.center() + QPointF(0, 1), {row.width(), 2.1 * small});
        header.write(rowsOf(lines, 2, 0), {title.left(split)}, small, {Ink::Text, -1, true});
        header.write(rowsOf(lines, 2, 1), {split < 0 ? QString() : title.mid(split + 1)}, small,
            {Ink::Text, -1, true});
    } else {
        header.write(row, {title}, legibleSize(15 * k), {Ink::Text, -1, true});
        header.write(row, {caption.badge}, legibleSize(11.5 * k),
            {.align = 1, .flow = TextStyle::Flow::Continues});
    }
    m_shapes.paint(painter, header);
}

/// Says what the centre has no room for before the first run.
void StagePainter::paintIdleHeader(QPainter& painter, const QRectF& room, const StageFrame& frame,
    const StageCaption& caption) const {
    painter.setFont(sized(12));
    painter.setPen(theme().secondary);
    constexpr int flags = Qt::AlignLeft | Qt::AlignVCenter | Qt::TextWordWrap | Qt::TextDontClip;
    const QFontMetricsF metrics(painter.font());
    const auto fits = [&](const QString& text) { // in two lines
        return metrics.boundingRect(room, flags, text).height() < 2.5 * metrics.height();
    };
    const QString stop = QStringLiteral(". ");
    QString words
        = (promptRoom().isEmpty() ? caption.prompt + stop : QString()) + caption.promptDetail;
    if (const QString full = frame.headline + stop + words; fits(full))
        words = full;
    while (!fits(words) && words.contains(stop)) // drop whole sentences before eliding
        words.truncate(words.lastIndexOf(stop) + 1);
    painter.drawText(room.translated(0, -1), flags,
        fits(words) ? words : metrics.elidedText(words, Qt::ElideRight, 1.5 * room.width()));
}

/// A numbered frame around the node that a lesson speaks of.
void StagePainter::paintPointer(QPainter& painter, const StageCaption& caption) const {
    const auto node = static_cast<std::size_t>(caption.pointedAt);
    if (caption.pointedAt == noRank || node >= m_layout.cards.size())
        return;
    const CardPlace& card = m_layout.cards[node];
    const double k = m_layout.frameScale, gap = 9 * std::max(k, card.scale), radius = 12 * k;
    const QRectF ring = card.rect.adjusted(-gap, -gap, gap, gap);
    painter.setPen(QPen(theme().text, 3 * k));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(ring, gap, gap);
    // At the corner that looks inward: the headline stands close above.
    const QPointF middle
        = ring.center().y() < m_layout.body.center().y() ? ring.bottomLeft() : ring.topLeft();
    painter.setBrush(theme().text);
    painter.drawEllipse(middle, radius, radius);
    painter.setFont(sized(13, true));
    painter.setPen(theme().panel);
    painter.drawText(QRectF(middle - QPointF(radius, radius), QSizeF(radius, radius) * 2),
        Qt::AlignCenter, caption.pointer);
}

void StagePainter::paintMoment(QPainter& painter, const StageFrame& frame,
    const StageCaption& caption, CardPictures* pictures) const {
    if (m_scene)
        m_shapes.paint(painter, frame.isUnfinished ? *m_layout.scene : *m_scene, frame.at);
    else
        paintNetwork(painter, frame);
    paintCards(painter, frame, caption.highlighted, pictures);
    const bool prompts = !caption.prompt.isEmpty();
    StageLabels labels = stageLabels(frame, m_layout, prompts ? TrafficSentence() : m_traffic);
    labels.showsSumScale = labels.showsSumScale && !prompts;
    StageScene overlay;
    drawLabels(overlay, m_layout, m_links, labels);
    m_shapes.paint(painter, overlay);
    if (prompts)
        paintPrompt(painter, caption);
    paintPointer(painter, caption);
    if (!m_layout.plain)
        paintHeader(painter, frame, caption);
    paintKey(painter, frame, labels.showsTraffic);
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
    for (const PlacedMark& mark : marksOf(frame))
        if (QLineF(mark.centre, point).length() <= mark.radius + 3)
            return mark.message->index;
    return std::nullopt;
}

void StagePainter::paintSelected(
    QPainter& painter, const StageFrame& frame, std::size_t message) const {
    for (const PlacedMark& mark : marksOf(frame))
        if (mark.message->index == message) {
            painter.setBrush(Qt::NoBrush);
            painter.setPen(QPen(theme().text, 2));
            painter.drawEllipse(mark.centre, mark.radius + 4, mark.radius + 4);
        }
}

Link StagePainter::linkAt(const QPointF& point, const StageFrame& frame) const {
    for (const PlacedMark& mark : marksOf(frame))
        if (QLineF(mark.centre, point).length() <= mark.radius + 3)
            return mark.message->link;
    Link nearest;
    double best = 7 * m_layout.linkScale();
    for (const Link& link : m_links)
        if (const double far = distanceToLine(m_layout.path(link), point);
            far < best && !m_layout.path(link).isNull()) {
            best = far;
            nearest = link;
        }
    for (std::size_t server = 0; server < m_layout.trunks.size(); ++server)
        if (distanceToLine(m_layout.trunks[server], point) < best)
            return {0, m_layout.workers + Rank(server)};
    return nearest;
}

} // namespace ringside
