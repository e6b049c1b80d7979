// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/stage_layout.h"
#include "engine/scenario/workload.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/scenes.h"
#include "views/portable/stage/grid_layout.h"
#include "views/portable/stage/rack_grid.h"
#include "views/portable/stage/stage_key.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <numbers>
#include <optional>

namespace ringside {

QSizeF cardSize(CardStyle style, double scale, bool titled) {
    switch (style) {
    case CardStyle::Full:
        return QSizeF(156, titled ? 104 : 78) * scale;
    case CardStyle::Compact:
        return QSizeF(titled ? 124 : 108, titled ? 66 : 52) * scale;
    case CardStyle::Round:
        return QSizeF(80, 80) * scale;
    case CardStyle::Words:
        return QSizeF(titled ? 104 : 60, titled ? 44 : 26) * scale;
    case CardStyle::Disc:
        break;
    }
    return QSizeF(36, 36) * scale;
}

namespace {

QRectF around(const QPointF& centre, const QSizeF& size) {
    return {
        centre.x() - size.width() / 2, centre.y() - size.height() / 2, size.width(), size.height()};
}

/// Exponents of the curves on which nodes stand: 2 is an ellipse, 9 nearly a rectangle.
constexpr std::array curveExponents{2.0, 2.6, 4.0, 9.0};
constexpr int curveSamples = 480;
constexpr double centreWidth = 160; ///< of the text in a ring

/// Points of |x|^n + |y|^n = 1, clockwise on a screen from the top.
std::vector<QPointF> unitCurve(double n) {
    std::vector<QPointF> points;
    for (int i = 0; i <= curveSamples; ++i) {
        const double angle = 2 * std::numbers::pi * i / curveSamples - std::numbers::pi / 2;
        const double c = std::cos(angle), s = std::sin(angle);
        const double sum = std::pow(std::abs(c), n) + std::pow(std::abs(s), n);
        points.push_back(QPointF(c, s) * std::pow(sum, -1 / n));
    }
    return points;
}

/// Calculated once: a layout tries some hundred curves that differ in width and height only.
const std::vector<QPointF>& curve(double exponent) {
    static const std::array curves{unitCurve(curveExponents[0]), unitCurve(curveExponents[1]),
        unitCurve(curveExponents[2]), unitCurve(curveExponents[3])};
    const auto found = std::find(curveExponents.begin(), curveExponents.end(), exponent);
    return curves[std::min(
        static_cast<std::size_t>(found - curveExponents.begin()), curves.size() - 1)];
}

/// `count` points along the curve, clockwise from the top, equally far apart when lengths are
/// measured in cards (`cell`): wide cards need more room beside each other than one above the
/// other.
std::vector<QPointF> alongCurve(int count, double a, double b, double n, const QSizeF& cell) {
    std::vector<QPointF> points;
    std::vector<double> lengths{0};
    for (const QPointF& unit : curve(n)) {
        points.emplace_back(a * unit.x(), b * unit.y());
        if (points.size() == 1)
            continue;
        const QPointF d = points.back() - points[points.size() - 2];
        lengths.push_back(lengths.back() + std::hypot(d.x() / cell.width(), d.y() / cell.height()));
    }
    std::vector<QPointF> result;
    for (int k = 0; k < count; ++k) {
        // Two nodes stand side by side, which reads better than one above the other.
        const double part = static_cast<double>(k) / count + (count == 2 ? 0.75 : 0.0);
        const double wanted = lengths.back() * (part - std::floor(part));
        const auto after = std::upper_bound(lengths.begin() + 1, lengths.end() - 1, wanted);
        const auto i = static_cast<std::size_t>(after - lengths.begin());
        const double share = (wanted - lengths[i - 1]) / (lengths[i] - lengths[i - 1]);
        result.push_back(points[i - 1] + (points[i] - points[i - 1]) * share);
    }
    return result;
}

bool fits(const std::vector<CardPlace>& cards, const QRectF& body, double gap) {
    for (std::size_t i = 0; i < cards.size(); ++i) {
        if (!body.adjusted(-0.5, -0.5, 0.5, 0.5).contains(cards[i].rect))
            return false;
        for (std::size_t j = 0; j < i; ++j)
            if (cards[i].rect.adjusted(-gap, -gap, gap, gap).intersects(cards[j].rect))
                return false;
    }
    return true;
}

/// A worker alone stands above the words.
void placeAlone(StageLayout& layout, CardStyle style) {
    const QSizeF size = cardSize(style, layout.scale);
    const QPointF above(0, 0.7 * size.height());
    const QRectF card = around(layout.body.center() - above, size);
    layout.cards = {{card, style, layout.scale}};
    layout.middle = QRectF(layout.body.left(), card.bottom(), layout.body.width(),
        layout.body.bottom() - card.bottom());
    layout.middle.setHeight(std::min(layout.middle.height(), 2.2 * size.height()));
}

void placeOnCurve(StageLayout& layout, int count, CardStyle style, double exponent) {
    if (count == 1)
        return placeAlone(layout, style);
    const QSizeF size = cardSize(style, layout.scale);
    const double badge = (style == CardStyle::Disc ? 8 : 20) * layout.scale; // and the outline
    const double b = (layout.body.height() - size.height() - badge) / 2;
    double a = (layout.body.width() - size.width() - badge) / 2;
    // A few nodes look best nearly round; many need the whole width.
    if (exponent <= 2)
        a = std::min(a, std::max((count < 7 ? 1.5 : 2.0) * b, 1.5 * size.width()));
    const QPointF centre = layout.body.center();
    const QSizeF cell = size + QSizeF(30, 30) * layout.scale;
    layout.cards.clear();
    for (const QPointF& point : alongCurve(count, a, b, exponent, cell))
        layout.cards.push_back({around(centre + point, size), style, layout.scale});
    layout.middle = around(centre,
        QSizeF(std::max(2 * a - size.width() - 44 * layout.scale, 0.8 * a),
            std::max(b, 2 * b - size.height()) * 0.8));
}

/// The two lines of text in the centre of a ring.
bool centreIsFree(const StageLayout& layout) {
    const QRectF text = around(layout.middle.center(), QSizeF(centreWidth, 52) * layout.frameScale);
    return !layout.middle.isEmpty()
        && std::ranges::none_of(
            layout.cards, [&](const CardPlace& card) { // with a straggler's badge
                return card.rect.adjusted(0, -9 * card.scale, 0, 0).intersects(text);
            });
}

/// The largest round workers that leave space for messages on an ellipse `stretch` times as wide as
/// high. False if they would be smaller than `minDiameter`.
bool placeOnEllipse(StageLayout& layout, CardStyle style, double stretch, double minDiameter) {
    const int count = layout.workers;
    const double k = layout.frameScale, width = layout.body.width() - 8 * k,
                 height = layout.body.height() - 16 * k;
    const double pitch = count > 16 ? 1.45 : count > 8 ? 1.55 : 1.68; // in diameters
    const double share = count == 2 ? 0.42 : count == 3 || stretch > 1.5 ? 0.34 : 0.28;
    const bool hasText = layout.traffic == TrafficPlace::Middle;
    for (double d = share * std::min(width, height); d >= minDiameter; d *= 0.97) {
        const double b = (std::min(height, stretch * width) - d) / 2;
        const double a = std::min((count == 2 ? 1.6 : stretch) * b, (width - d) / 2);
        if (std::numbers::pi * (a + b) < count * pitch * d || (hasText && 2 * a - d < 128 * k))
            continue;
        const std::vector<QPointF> points = alongCurve(count, a, b, 2, {1, 1});
        if (std::ranges::adjacent_find(points,
                [&](const QPointF& p, const QPointF& q) {
                    return QLineF(p, q).length() < pitch * d;
                })
            != points.end())
            continue;
        layout.scale = d / cardSize(style, 1).width();
        layout.cards.clear();
        for (const QPointF& point : points)
            layout.cards.push_back(
                {around(layout.body.center() + point, {d, d}), style, layout.scale});
        layout.middle = around(layout.body.center(), QSizeF(2 * a - d - 8 * k, 0.8 * (2 * b - d)));
        if (const double between = 2 * a * (1 - 22 * k / b) - 34 * k; count == 4) // the messages
            layout.middle = around(layout.body.center(),
                {std::min(layout.middle.width(), between), layout.middle.height()});
        return true;
    }
    return false;
}

/// The largest round workers that fit around the start of the servers' links.
bool placeRoundStar(StageLayout& layout, int servers) {
    for (double d = 0.3 * layout.body.height(); d >= (layout.workers > 8 ? 36 : 48); d *= 0.97) {
        layout.scale = d / cardSize(CardStyle::Round, 1).width();
        if (placeStar(layout, servers, CardStyle::Round))
            return true;
    }
    return false;
}

/// A circle where its workers are legible, else an ellipse. Python calls need the width of a card.
bool placeRound(StageLayout& layout, const Scenario& scenario) {
    const bool isCircular = layout.topology == Topology::Ring || layout.topology == Topology::Racks
        || layout.topology == Topology::Neighbours || layout.topology == Topology::Mesh;
    const bool isStar = layout.topology == Topology::Star;
    if ((!isCircular && !isStar) || layout.workers < 2 || layout.rackSize < layout.workers
        || !supports(scenario, Capability::BuiltInMessages))
        return false;
    if (isStar)
        return placeRoundStar(layout, scenario.architecture.servers);
    const double legible = layout.workers <= maxCountedSum ? 78 : layout.workers <= 8 ? 62 : 42;
    // A mesh needs width for its crossing links, and four workers for the text between them.
    const double minStretch = layout.topology == Topology::Mesh ? 1.5
        : layout.workers == 4                                   ? 1.25
                                                                : 1;
    for (const double minDiameter :
        {legible, std::max(38.0, 0.85 * legible), std::max(38.0, 0.74 * legible), 38.0})
        for (const double stretch : {1.0, 1.3, 1.7, 2.3, 3.0})
            if (placeOnEllipse(
                    layout, CardStyle::Round, std::max(stretch, minStretch), minDiameter))
                return true;
    return layout.workers > 16
        && (placeOnEllipse(layout, CardStyle::Disc, 1, 12)
            || placeOnEllipse(layout, CardStyle::Disc, 2.3, 12));
}

void placeSumScale(StageLayout& layout, const Scenario& scenario) {
    const double k = layout.frameScale;
    if (layout.topology != Topology::Ring || layout.traffic != TrafficPlace::Middle
        || layout.cards.front().style != CardStyle::Round || layout.workers <= maxCountedSum
        || layout.middle.height() < 125 * k
        || scenario.architecture.compression != Compression::None)
        return;
    layout.sumScale = around(
        layout.middle.center() + QPointF(0, 34 * k), {0.85 * layout.middle.width(), 28 * k});
    layout.middle.adjust(0, 0, 0, -30 * k);
}

bool place(StageLayout& layout, const Scenario& scenario, CardStyle style, double exponent) {
    if (layout.rackSize < layout.workers)
        return placeInRacks(layout, scenario, style);
    if (layout.topology == Topology::Trees && layout.workers > 1)
        return placeTrees(layout, style);
    if (layout.topology == Topology::Star)
        return placeStar(layout, scenario.architecture.servers, style);
    placeOnCurve(layout, scenario.cluster.workers, style, exponent);
    // On a ring the messages travel between neighbours: the gap is their stage.
    const bool ring = layout.topology == Topology::Ring || layout.topology == Topology::Neighbours;
    // In a mesh, the messages need the room inside.
    if (layout.topology == Topology::Mesh && layout.workers > 3 && style != CardStyle::Disc
        && layout.cards[0].rect.height() > layout.body.height() / (layout.workers > 4 ? 5.5 : 4.6))
        return false;
    const bool small = style >= CardStyle::Words;
    const double gap = small                              ? (ring ? 14 : 6)
        : layout.workers == 2                             ? 90
        : layout.workers <= 5 && style == CardStyle::Full ? 56
        : ring && style == CardStyle::Full                ? 64
        : ring && layout.scale > 1.1                      ? 46
                                                          : 34;
    const bool needsCentre = layout.traffic == TrafficPlace::Middle && layout.workers > 3
        && layout.body.height() > 200 * layout.frameScale && !small;
    return fits(layout.cards, layout.body, gap * layout.scale)
        && (!needsCentre || centreIsFree(layout));
}

void placeNodes(StageLayout& layout, const Scenario& scenario, double largest) {
    struct Choice {
        CardStyle style;
        double smallest;
    };
    const double readable = std::max(0.8, 0.55 * largest);
    const std::array choices{Choice{CardStyle::Full, readable},
        Choice{CardStyle::Compact, 1.06 * readable},
        Choice{CardStyle::Words, std::max(0.9, 0.8 * readable)}, Choice{CardStyle::Disc, 0.2}};
    // Many cards stand tidier in rows than on an oval.
    const std::array exponents = scenario.cluster.workers > 8 ? std::array{9.0, 4.0, 2.6, 2.0}
                                                              : std::array{2.0, 2.6, 4.0, 9.0};
    for (const Choice& choice : choices)
        for (double scale = largest; scale >= choice.smallest; scale *= 0.97)
            for (const double exponent : exponents) {
                layout.scale = scale;
                if (place(layout, scenario, choice.style, exponent))
                    return;
            }
    if (layout.rackSize < layout.workers)
        placeInRackGrid(layout);
}

/// Marks as large as cards allow, but on a ring no larger than the gaps they travel through.
void setMarkScale(StageLayout& layout) {
    const CardStyle style = layout.cards.empty() ? CardStyle::Disc : layout.cards.front().style;
    double scale
        = std::min((style == CardStyle::Words ? 0.75 : 1) * layout.scale, 1.15 * layout.frameScale);
    if (style == CardStyle::Round)
        scale = std::min(scale,
            std::max(0.7, (layout.twoWay && layout.workers > 2 ? 0.62 : 0.85) * layout.frameScale));
    if (layout.hasTrees()) {
        scale = layout.discRadius / 21;
        for (Rank rank = 1; rank < layout.workers; ++rank)
            if (const QLineF edge = layout.path({rank - 1, rank}); !edge.isNull())
                scale = std::min(scale, edge.length() / 42);
    } else if (layout.trunks.empty() && layout.workers > 2 && layout.rackSize > 1)
        for (Rank rank = 0; rank < layout.workers; ++rank) {
            const Rank first = rank / layout.rackSize * layout.rackSize;
            const double gap
                = layout.path({rank, first + (rank - first + 1) % layout.rackSize}).length();
            scale = std::min(scale,
                gap
                    / (style == CardStyle::Round ? 62
                            : layout.twoWay      ? 42
                                                 : 34));
        }
    if (layout.topology == Topology::Neighbours && layout.workers > 8)
        scale = std::min(scale, 0.45); // two lanes of marks would not fit
    const bool keepsStacks
        = style != CardStyle::Disc && !layout.hasTrees() && layout.topology != Topology::Neighbours;
    layout.markScale = keepsStacks ? std::max(scale, 0.5) : scale;
}

/// Ports lie on an ellipse inside the cards, so no line between two of them touches a card.
void placePorts(StageLayout& layout) {
    layout.markScale = std::min(layout.markScale, 0.62 * layout.frameScale);
    const QPointF centre = layout.body.center();
    const bool dots = layout.cards.front().style == CardStyle::Disc || layout.markScale < 0.5;
    const QPointF reach
        = dots ? QPointF(2, 2) * layout.dotRadius() : QPointF(24, 17) * layout.markScale;
    const auto offset = [&](const CardPlace& card) { return card.rect.center() - centre; };
    const auto clearance = [&](const CardPlace& card) {
        return QPointF(
            std::max(0.0, std::abs(offset(card).x()) - card.rect.width() / 2 - reach.x()),
            std::max(0.0, std::abs(offset(card).y()) - card.rect.height() / 2 - reach.y()));
    };
    double a = 1, b = 1, shrink = 1;
    for (const CardPlace& card : layout.cards) {
        a = std::max(a, clearance(card).x());
        b = std::max(b, clearance(card).y());
    }
    for (const CardPlace& card : layout.cards)
        shrink = std::min(shrink, std::hypot(clearance(card).x() / a, clearance(card).y() / b));
    for (const CardPlace& card : layout.cards) {
        const double angle = std::atan2(
            offset(card).y() / layout.body.height(), offset(card).x() / layout.body.width());
        const QPointF port = centre + QPointF(a * std::cos(angle), b * std::sin(angle)) * shrink;
        layout.ports.emplace_back(cardEdge(card, card.rect.center(), port), port);
    }
}

/// Divides the area into header, body and key.
void placeFrame(StageLayout& layout, const std::vector<KeyEntry>& entries, double words) {
    const QRectF& area = layout.area;
    const double k = layout.frameScale
        = std::max(std::clamp(std::min(area.width() / 748, area.height() / 360), 0.92, 2.6),
            std::min(words, area.height() / 330));
    const double margin = 14 * k, header = layout.plain ? 0 : 34 * k;
    layout.keyRows = keyRows(entries, area.width() / layout.keyScale() - 20);
    const double key = (5 + keyRowHeight * layout.keyRows) * layout.keyScale();
    layout.header = QRectF(area.left(), area.top(), area.width(), header);
    layout.legend = QRectF(area.left(), area.bottom() - key, area.width(), key);
    layout.body = QRectF(QPointF(area.left() + margin, layout.header.bottom()),
        QPointF(area.right() - margin, layout.legend.top()));
}

} // namespace

QPointF cardEdge(const CardPlace& card, const QPointF& from, const QPointF& other) {
    const QPointF d = other - from;
    const double length = std::hypot(d.x(), d.y());
    if (length <= 0)
        return from;
    if (card.style == CardStyle::Disc || card.style == CardStyle::Round)
        return from + d * (card.rect.width() / 2 / length);
    double t = 1;
    if (d.x() != 0)
        t = std::min(t, ((d.x() > 0 ? card.rect.right() : card.rect.left()) - from.x()) / d.x());
    if (d.y() != 0)
        t = std::min(t, ((d.y() > 0 ? card.rect.bottom() : card.rect.top()) - from.y()) / d.y());
    return from + d * t;
}

QRectF StageLayout::contributionRect(const CardPlace& card) const {
    const QPointF offset = card.rect.center() - body.center();
    const double height = card.rect.height(),
                 size = std::min(height, std::max(19.0, 0.27 * height));
    if (card.style == CardStyle::Disc)
        return around(card.rect.center()
                - offset * (1.2 * size / std::max(1.0, std::hypot(offset.x(), offset.y()))),
            {size, size});
    const double reach = card.style == CardStyle::Round ? 0.36 * (1 + size / height) : 0.5;
    if (card.style == CardStyle::Round && std::abs(offset.x()) < height / 2) // clear of its labels
        return around(
            card.rect.center() + QPointF(1.3, std::copysign(0.5, offset.y())) * reach * height,
            {size, size});
    const QPointF corner(offset.x() < -1 ? -card.rect.width() : card.rect.width(),
        offset.y() > 1 ? height : -height);
    return around(card.rect.center() + corner * reach, {size, size});
}

std::vector<QRectF> StageLayout::reservedRects() const {
    std::vector<QRectF> rects;
    if (traffic == TrafficPlace::Middle)
        rects.push_back(around(middle.center(),
            {std::min(middle.width(), centreWidth * frameScale), 48 * frameScale}));
    if (!sumScale.isEmpty())
        rects.push_back(sumScale);
    if (!racks.empty() && !middle.isEmpty())
        rects.push_back(middle);
    for (const RackPlace& rack : racks)
        rects.emplace_back(rack.box.topLeft(), QSizeF(rack.box.width(), rack.head));
    for (const std::vector<QPointF>& discs : trees)
        for (const QPointF& disc : discs)
            rects.push_back(around(disc, QSizeF(2, 2) * discRadius));
    return rects;
}

double StageLayout::dotRadius() const {
    return grid.dense ? std::max(1.5, 6 * scale) : 4.5 * std::max(markScale, 0.8);
}

QLineF StageLayout::path(Link link, int tree) const {
    if (link.from < 0 || link.to < 0
        || static_cast<std::size_t>(std::max(link.from, link.to)) >= cards.size())
        return {};
    if (scene)
        return scene->lanes.contains(link) ? scene->lanes.at(link) : QLineF();
    if (grid.lanes.contains(link)) // Python code may also send where there is no lane
        return grid.lanes.at(link);
    if (!trunks.empty())
        return pathInStar(*this, link);
    if (hasTrees())
        return pathInTree(*this, link, tree);
    if (!isGrid() && isBetweenRacks(link))
        return pathBetweenRacks(*this, link);
    if (!ports.empty())
        return {ports[std::size_t(link.from)].p2(), ports[std::size_t(link.to)].p2()};
    const CardPlace& from = cards[static_cast<std::size_t>(link.from)];
    const CardPlace& to = cards[static_cast<std::size_t>(link.to)];
    QPointF a = from.rect.center(), b = to.rect.center();
    const double length = QLineF(a, b).length();
    if (twoWay && length > 0) {
        const double apart = from.style >= CardStyle::Words ? 3 : 13;
        const QPointF aside = QPointF(a.y() - b.y(), b.x() - a.x()) / length * apart * scale;
        a += aside;
        b += aside;
    }
    return {cardEdge(from, a, b), cardEdge(to, b, a)};
}

StageLayout layoutStage(const Scenario& scenario, const QRectF& area, double words, bool plain,
    const SceneContext& context) {
    if (!hasScene(scenario, context))
        return layoutNetwork(scenario, area, words, plain);
    StageLayout layout{.area = area,
        .traffic = TrafficPlace::LegendRow,
        .plain = plain,
        .topology = Topology::Mesh,
        .workers = scenario.cluster.workers,
        .rackSize = rackSize(scenario)};
    placeFrame(layout, sceneKey(sceneAtRest(scenario, context, area, minTextPixels)), words);
    const double textSize = std::round(12 * layout.keyScale()), line = 1.45 * textSize;
    layout.notes = layout.body.adjusted(0, layout.body.height() - line, 0, 0);
    layout.scene = std::make_shared<const StageScene>(
        sceneAtRest(scenario, context, layout.body.adjusted(0, 0, 0, -line), textSize));
    layout.cards = layout.scene->cards;
    layout.scale = layout.markScale = layout.frameScale;
    return layout;
}

StageLayout layoutNetwork(const Scenario& scenario, const QRectF& area, double words, bool plain) {
    StageLayout layout;
    layout.plain = plain;
    layout.area = area;
    placeFrame(layout, stageKey(scenario, CardStyle::Full), words);
    layout.topology = topologyOf(executedKind(scenario));
    if (!supports(scenario, Capability::BuiltInMessages) && layout.topology != Topology::Grid)
        layout.topology = Topology::Mesh;
    layout.workers = scenario.cluster.workers;
    layout.rackSize = namesRacksOnCards(scenario) ? layout.workers : rackSize(scenario);
    layout.followed = followedWorker(scenario);
    layout.labelsMessages = !supports(scenario, Capability::BuiltInMessages)
        || stepsOverlap(scenario.architecture) || hasFeature(scenario.architecture.kind, HasStages)
        || supports(scenario, Capability::GpuCosts);
    const bool pair = (layout.topology == Topology::Ring || layout.topology == Topology::Racks)
        && layout.rackSize == 2;
    const bool oneWay = layout.topology == Topology::Ring || layout.topology == Topology::Racks;
    layout.twoWay = layout.topology == Topology::Star ? updatesOnArrival(scenario.architecture.kind)
                                                      : !oneWay || pair;
    const bool crossed // links run through the middle
        = layout.topology != Topology::Star
        && ((!oneWay && layout.topology != Topology::Neighbours) || layout.rackSize < layout.workers
            || layout.workers == 2 || layout.workers == 3
            || (layout.workers == 4 && layout.topology == Topology::Neighbours)
            || (isEager(scenario.architecture.kind)
                && scenario.architecture.collective != Collective::Ring)
            || isGradientPush(scenario.architecture));
    layout.traffic = crossed ? TrafficPlace::LegendRow : TrafficPlace::Middle;
    const double largest = std::clamp(std::min(area.width() / 520, area.height() / 230), 0.9, 4.0);
    if (placeInGrid(layout, scenario, largest))
        return layout;
    const bool isRound = placeRound(layout, scenario);
    if (!isRound)
        placeNodes(layout, scenario, largest);
    if (isRound && layout.trunks.empty())
        placeSumScale(layout, scenario);
    else if (!centreIsFree(layout))
        layout.traffic = TrafficPlace::LegendRow;
    else if (const double wider = centreWidth * layout.frameScale - layout.middle.width();
        wider > 0 && layout.traffic == TrafficPlace::Middle)
        layout.middle.adjust(-wider / 2, 0, wider / 2, 0);
    setMarkScale(layout);
    if (layout.workers > 4 && layout.racks.empty()
        && (layout.topology == Topology::Mesh || isGradientPush(scenario.architecture)))
        placePorts(layout);
    return layout;
}

} // namespace ringside
