// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/stage_labels.h"

#include "engine/words/number_text.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/stage/ring_bypass.h"
#include "views/portable/stage/stage_captions.h"
#include "views/portable/stage/stage_links.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <ranges>
#include <tuple>
#include <utility>
#include <vector>

namespace ringside {

namespace {

void drawPill(
    StageScene& scene, const QRectF& box, const QString& text, double size, TextStyle style) {
    scene.add({.kind = SceneShape::Kind::Label,
        .ink = style.ink == Ink::OnStraggler ? Ink::Straggler : Ink::Panel,
        .rect = centredOn(box.center(), {box.width(), 1.25 * size}),
        .size = size,
        .text = text,
        .style = style,
        .radius = 0.625 * size});
}

/// Finds free places for labels, one after the other.
class PillPlaces {
public:
    PillPlaces(const StageLayout& layout, bool hasContributions)
        : m_layout(layout)
        , m_taken(layout.reservedRects()) {
        if (hasContributions)
            for (const CardPlace& card : layout.cards)
                m_taken.push_back(layout.contributionRect(card));
    }

    /// `side`: -1 prefers a place above the card, and 1 below it.
    std::optional<QRectF> take(const CardPlace& card, const QSizeF& size, double side) {
        const QRectF& body = m_layout.body;
        const QPointF offset = card.rect.center() - body.center();
        const double out = offset.x() < 0 ? -1 : 1;
        const double beside = out * (0.58 * card.rect.width() + size.width() / 2),
                     shift = out * size.width() / 2,
                     edge = side * (card.rect.height() / 2 + 0.35 * size.height());
        std::vector<QPointF> places{{0, edge}, {shift, edge}, {0, -edge}, {shift, -edge},
            {beside, 0}, {beside, edge}, {-shift, edge}, {-shift, -edge}, {-beside, 0},
            {0, edge + side * size.height()}, {0, -edge - side * size.height()}};
        if (card.style == CardStyle::Round) { // away from the other workers and the links
            const QPointF outward = card.rect.center() - centreOfRoundCards();
            const double x = std::abs(beside) * (outward.x() < -1 ? -1 : 1),
                         vertical = outward.y() < 0 ? -1 : 1,
                         y = 0.55 * size.height()
                * (std::abs(outward.x()) < card.rect.width() ? vertical : side);
            places.insert(places.begin(), {{x, y}, {x, -y}});
        }
        for (const QPointF& place : places) {
            const QRectF wanted = centredOn(card.rect.center() + place, size);
            const QRectF box(
                {std::max(body.left(), std::min(wanted.left(), body.right() - size.width())),
                    std::max(
                        body.top() - 4, std::min(wanted.top(), body.bottom() + 2 - size.height()))},
                size);
            if (isFree(box, card))
                return m_taken.emplace_back(box);
        }
        return std::nullopt;
    }

private:
    QPointF centreOfRoundCards() const {
        QPointF sum;
        int count = 0;
        for (const CardPlace& card : m_layout.cards)
            if (card.style == CardStyle::Round) {
                sum += card.rect.center();
                ++count;
            }
        return sum / std::max(1, count);
    }

    /// A label may overlap the rim of its own card.
    bool isFree(const QRectF& box, const CardPlace& own) const {
        const auto covers = [&](const CardPlace& card) {
            const double rim = &card == &own ? std::max(4.0, 0.09 * card.rect.height()) : 0;
            if (card.style != CardStyle::Round && card.style != CardStyle::Disc)
                return box.intersects(card.rect.adjusted(rim, rim, -rim, -rim));
            const QPointF centre = card.rect.center();
            const QPointF nearest(std::clamp(centre.x(), box.left(), box.right()),
                std::clamp(centre.y(), box.top(), box.bottom()));
            return QLineF(centre, nearest).length() < card.rect.width() / 2 - rim;
        };
        return std::ranges::none_of(m_layout.cards, covers)
            && std::ranges::none_of(
                m_taken, [&](const QRectF& rect) { return box.intersects(rect); });
    }

    const StageLayout& m_layout;
    std::vector<QRectF> m_taken;
};

void drawPills(StageScene& scene, const StageLayout& layout, const StageLabels& labels) {
    // In a large cluster, more badges would hide the workers. Stragglers keep their outline.
    constexpr int maxBadges = 3;
    if (layout.workers > 8
        && std::ranges::count(labels.nodes, true, &StageLabels::NodeLabel::isBadge) > maxBadges)
        return;
    PillPlaces places(layout, labels.hasContributions);
    for (const auto& [rank, text, isBadge] : labels.nodes) {
        const CardPlace& card = layout.cards[std::size_t(rank)];
        if (!isBadge && card.style >= CardStyle::Words)
            continue;
        const QString words
            = card.style == CardStyle::Disc ? shortName(rank, layout.workers) + u' ' + text : text;
        const bool isLarge = card.style == CardStyle::Full || card.style == CardStyle::Round;
        const double size = legibleSize(
            (isBadge ? 11.5 : 10) * std::max(0.85, card.scale * (isLarge ? 1 : 0.85)));
        if (const std::optional<QRectF> box = places.take(
                card, {estimatedWidth(words, size) + 1.25 * size, 1.25 * size}, isBadge ? -1 : 1))
            drawPill(scene, *box, words, size, {isBadge ? Ink::OnStraggler : Ink::Text, 0, true});
    }
}

/// A scene has no space around its cards, so their labels share a line with its caption.
void drawNotes(StageScene& scene, const StageLayout& layout, const StageLabels& labels) {
    constexpr std::size_t maxLabels = 16; // more never fit
    TextStyle::Flow flow = TextStyle::Flow::Starts;
    for (const auto& [rank, text, isBadge] : labels.nodes | std::views::take(maxLabels))
        drawPill(scene, layout.notes,
            QStringLiteral("%1: %2").arg(shortName(rank, layout.workers), text),
            legibleSize(11.5 * layout.frameScale),
            {isBadge ? Ink::OnStraggler : Ink::Text, 1, true,
                std::exchange(flow, TextStyle::Flow::Continues)});
    scene.write(layout.notes, layout.scene->captions, legibleSize(12 * layout.frameScale),
        {.align = -1, .flow = flow});
}

void drawCentreText(StageScene& scene, const StageLayout& layout, const StageLabels& labels) {
    const double k = layout.frameScale;
    const QRectF line(layout.middle.left() + 4 * k, layout.middle.center().y() - 25 * k,
        layout.middle.width() - 8 * k, 32 * k);
    scene.write(line, {labels.figure}, legibleSize(20 * k), {Ink::Text, 0, true});
    scene.write(
        line.adjusted(0, 30 * k, 0, 17 * k), {labels.caption}, legibleSize(15 * k), {Ink::Text});
}

void drawSumScale(StageScene& scene, const StageLayout& layout) {
    const KeyEntry entry = sumScaleEntry(layout.workers);
    const QRectF shades = rowsOf(layout.sumScale, 10, 0, 3);
    scene.symbol(entry.symbol, shades.center(), shades.height());
    scene.write(
        rowsOf(layout.sumScale, 10, 3, 7), {entry.text}, legibleSize(12 * layout.frameScale), {});
}

} // namespace

StageLabels stageLabels(
    const StageFrame& frame, const StageLayout& layout, const TrafficSentence& traffic) {
    StageLabels labels{.cuts = frame.cuts, .waits = frame.waits};
    const auto nodes = frame.nodes | std::views::take(layout.cards.size());
    for (const bool isBadge : {true, false})
        for (const NodeFrame& node : nodes)
            if (const QString text = isBadge ? badgeText(node) : footerText(node); !text.isEmpty())
                labels.nodes.push_back({node.rank, text, isBadge});
    labels.hasContributions = std::ranges::any_of(
        nodes, [](const NodeFrame& node) { return node.contribution.has_value(); });
    labels.showsTraffic = !layout.plain && !traffic.number.isEmpty() && !frame.isUnfinished
        && frame.cuts.empty() && std::ranges::none_of(nodes, [](const NodeFrame& node) {
               return node.dead || node.frozen;
           });
    const bool isCentreFree = !bypassCrossesCentre(layout, frame);
    labels.showsSumScale = labels.showsTraffic || (layout.plain && isCentreFree);
    if (frame.waitingSince) {
        labels.figure = durationText((frame.at - *frame.waitingSince).seconds());
        labels.caption = StageText::tr("waited in this step");
    } else if (frame.centre.first.isEmpty() && labels.showsTraffic) {
        labels.figure = traffic.number;
        labels.caption = trafficCaption(traffic);
    } else if (isCentreFree) {
        std::tie(labels.figure, labels.caption) = frame.centre;
    }
    return labels;
}

void drawLabels(StageScene& scene, const StageLayout& layout, const std::vector<Link>& links,
    const StageLabels& labels) {
    for (const Link& cut : labels.cuts)
        drawCut(scene, layout, links, cut);
    if (layout.traffic == TrafficPlace::Middle)
        drawCentreText(scene, layout, labels);
    if (layout.scene)
        drawNotes(scene, layout, labels);
    else
        drawPills(scene, layout, labels);
    for (const Link& wait : labels.waits)
        drawWait(scene, layout, wait);
    if (labels.showsSumScale && !layout.sumScale.isEmpty())
        drawSumScale(scene, layout);
}

} // namespace ringside
