// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/node_card.h"

#include "views/portable/moment/stage_words.h"
#include "views/portable/stage/card_diagram.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

/// The inside of a card at scale 1.
struct CardMetrics {
    double padding = 0; ///< also the radius of the corners
    double nameLine = 0, titleLine = 0, diagramTop = 0; ///< from the top; lines by their centre
    double name = 0, note = 0, title = 0, icon = 0; ///< sizes; a note of size 0 is left out
    double band = 0; ///< at the bottom, for communication that overlaps another state
};

CardMetrics cardMetrics(const CardPlace& card) {
    const bool titled = !card.title.isEmpty();
    if (card.style == CardStyle::Full)
        return {10, 18, 38, titled ? 48.0 : 35.0, 19, 12.5, 11, 20, 9};
    if (card.style == CardStyle::Compact)
        return {7, 12, 30, titled ? 40.0 : 23.0, 14, 10.5, 9.5, 14, 6};
    return {6, titled ? 11.5 : 12.5, 30, 0, 14, titled ? 10.5 : 0.0, 9.5, 12, 3.5};
}

/// The lowest `band` pixels of a rounded rectangle.
Symbol bandSymbol(const QRectF& rect, double radius, double band) {
    constexpr int steps = 6;
    std::vector<QPointF> points;
    for (int i = -steps; i <= steps + 1; ++i) {
        const double rise = band * std::pow(double(i > 0 ? i - 1 : i) / steps, 2);
        const double below = std::max(0.0, radius - rise),
                     x = rect.width() / 2 - radius + std::sqrt(radius * radius - below * below);
        points.push_back(QPointF(i > 0 ? x : -x, rect.height() / 2 - rise) / rect.height());
    }
    return {{{Ink::Sending, {points}}}};
}

/// The fill, the band (if 0: the rim) of a node that also communicates, and the outline of a
/// straggler.
void drawCardBody(StageScene& scene, const QRectF& rect, double scale, double radius, double band,
    const CardLook& look) {
    const auto outline = [&](Ink ink, double gap, double width) {
        const double out = gap + width;
        scene.add({.kind = SceneShape::Kind::Outline,
            .ink = ink,
            .rect = rect.adjusted(-out, -out, out, out),
            .size = width,
            .radius = radius + out});
    };
    const Ink fill = activityStyle(look.activity).fill;
    scene.add(
        {.ink = fill, .rect = rect, .size = fill == Ink::Inactive ? 0 : scale, .radius = radius});
    if (fill == Ink::Inactive)
        outline(Ink::Link, -1.2 * scale, 1.2 * scale);
    else if (look.communicates && band > 0)
        scene.symbol(bandSymbol(rect, radius, band), rect.center(), rect.height());
    else if (look.communicates && fill != Ink::SendingCard)
        outline(Ink::Sending, -1.5 * scale, 2.5 * scale);
    if (look.isStraggler)
        outline(Ink::Straggler, 2 * scale, 2.8 * scale);
    if (look.isHighlighted)
        outline(Ink::Text, (look.isStraggler ? 6 : 2) * scale, 2);
}

void drawCardHeading(
    StageScene& scene, const CardPlace& place, const CardLook& look, const QString& name) {
    const CardMetrics metrics = cardMetrics(place);
    const ActivityStyle& activity = activityStyle(look.activity);
    const double k = place.scale;
    const QRectF inner = place.rect.adjusted(metrics.padding * k, 0, -metrics.padding * k, 0);
    const QRectF row(inner.left(), inner.top(), inner.width() - (metrics.icon + 2) * k,
        2 * metrics.nameLine * k);
    scene.symbol(
        activity.icon, {inner.right() - metrics.icon * k / 2, row.center().y()}, metrics.icon * k);
    scene.write(row, {name}, legibleSize(metrics.name * k), {activity.text, -1, true});
    if (metrics.note > 0)
        scene.write(row.translated(0, k), {look.note}, legibleSize(metrics.note * k),
            {activity.text, -1, true, TextStyle::Flow::Continues});
    scene.write({inner.left(), inner.top() + (metrics.titleLine - 10) * k, inner.width(), 20 * k},
        {place.title}, legibleSize(metrics.title * k), {activity.text, -1});
}

/// With `name` or, without one, the activity's icon.
void drawDot(StageScene& scene, const QRectF& rect, const CardLook& look, const QString& name) {
    const double scale = std::max(0.45, rect.width() / 44);
    const ActivityStyle& activity = activityStyle(look.activity);
    drawCardBody(scene, rect, scale, rect.width() / 2, 0.17 * rect.height(), look);
    if (!name.isEmpty() && rect.width() >= 18)
        scene.write(rect, {name, name.mid(1)}, legibleSize(18 * scale), {activity.text, 0, true});
    else if (rect.width() >= 7)
        scene.symbol(activity.icon, rect.center(), std::max(0.46 * rect.width(), 5.5));
}

} // namespace

void drawCard(StageScene& scene, const StageLayout& layout, const CardLook& look, double progress) {
    const CardPlace& place = layout.cards[std::size_t(look.rank)];
    const double k = place.scale;
    if (place.style == CardStyle::Disc)
        return drawDot(scene, place.rect, look, {});
    const QString name = shortName(look.rank, layout.workers);
    if (place.style == CardStyle::Round) {
        drawCardBody(scene, place.rect, k, place.rect.width() / 2, 0, look);
        return drawRoundDiagram(scene, place, look, progress, name);
    }
    const CardMetrics metrics = cardMetrics(place);
    const double padding = metrics.padding * k;
    drawCardBody(scene, place.rect, k, look.isServer ? 3 * k : padding, metrics.band * k, look);
    drawCardHeading(scene, place, look, name);
    if (place.style <= CardStyle::Compact)
        drawCardDiagram(scene,
            place.rect.adjusted(padding, metrics.diagramTop * k, -padding, -(metrics.band + 3) * k),
            k, look, progress);
}

void drawCardExtras(StageScene& scene, const StageLayout& layout, const CardLook& look) {
    const auto rank = std::size_t(look.rank);
    for (const std::vector<QPointF>& discs : layout.trees)
        if (rank < discs.size())
            drawDot(scene, centredOn(discs[rank], QSizeF(2, 2) * layout.discRadius), look,
                shortName(look.rank, layout.workers));
    if (look.contribution == Contribution::Pending)
        return;
    const QRectF box = layout.contributionRect(layout.cards[rank]);
    scene.symbol(contributionSymbol(look.contribution, look.staleness), box.center(), box.height());
}

} // namespace ringside
