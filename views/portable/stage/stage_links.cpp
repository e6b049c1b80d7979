// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/stage_links.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace ringside {

namespace {

/// Links get thinner beyond the first number, and become a texture beyond the second.
constexpr std::size_t manyLinks = 60, textureLinks = 300;

void drawRate(StageScene& scene, const QLineF& path, double scale, const QString& rate) {
    if (rate.isEmpty() || path.length() < 60 * scale)
        return;
    const double size = legibleSize(10 * scale), width = estimatedWidth(rate, size) + 8 * scale;
    const QPointF along = (path.p2() - path.p1()) / path.length();
    const QPointF offset(along.y() * 0.7 * width, -along.x() * 18 * scale);
    scene.add({.kind = SceneShape::Kind::Label,
        .ink = Ink::Panel,
        .rect = centredOn(path.pointAt(0.5) + offset, {width, 1.36 * size}),
        .size = size,
        .text = rate,
        .radius = 4});
}

/// A double tree may link the same two nodes twice.
std::vector<QLineF> lanesOfLink(const StageLayout& layout, Link link, int tree) {
    std::vector<QLineF> lanes;
    for (int lane = 0; lane < (layout.hasTrees() ? 2 : 1); ++lane)
        if (const QLineF path = layout.path(link, lane);
            !path.isNull() && (!layout.hasTrees() || tree == eitherTree || tree == lane))
            lanes.push_back(path);
    return lanes;
}

/// Such links carry the triggers of eager-SGD, and are not drawn.
bool crossesRing(const StageLayout& layout, Link link) {
    return layout.topology == Topology::Ring && link.to != (link.from + 1) % layout.workers;
}

/// Wide and pale inside a rack, thin and strong between them: as fast as they look.
void drawLinksOfRacks(
    StageScene& scene, const StageLayout& layout, const std::vector<Link>& links) {
    for (const Link& link : links)
        if (const bool far = layout.isBetweenRacks(link); !crossesRing(layout, link))
            scene.add(lineShape(SceneShape::Kind::FlatLine, layout.path(link),
                far ? Ink::Secondary : Ink::Link, (far ? 1.6 : 8) * layout.linkScale()));
}

} // namespace

void drawQuietLinks(StageScene& scene, const StageLayout& layout, const std::vector<Link>& links) {
    if (!layout.racks.empty())
        return drawLinksOfRacks(scene, layout, links);
    const bool many = links.size() > manyLinks, isTexture = links.size() > textureLinks;
    const double width = layout.topology == Topology::Ring         ? 3
        : many || (layout.trunks.empty() && !layout.ports.empty()) ? 0.8
                                                                   : 2;
    std::vector<QLineF> lines = layout.ports;
    for (const Link& link : links)
        if (!crossesRing(layout, link) && (!isTexture || link.from < link.to))
            lines.append_range(lanesOfLink(layout, link, eitherTree));
    for (const QLineF& line : lines)
        scene.add(lineShape(SceneShape::Kind::Line, line, Ink::Secondary,
            isTexture ? 0.6 : width * layout.linkScale(),
            isTexture  ? 0.12
                : many ? 0.25
                       : 0.4));
    for (const QLineF& trunk : layout.trunks)
        scene.line(trunk, Ink::Link, 7 * layout.linkScale());
}

void drawBusyLinks(StageScene& scene, const StageLayout& layout,
    const std::vector<LinkFrame>& links, std::size_t allLinks) {
    if (allLinks > textureLinks || layout.grid.dense || layout.scene)
        return;
    const bool many = allLinks > manyLinks, isRing = layout.topology == Topology::Ring;
    // Data rates are shown by the links themselves. In a replay, they stay paler than the messages.
    const bool showsRates
        = std::ranges::any_of(links, [](const LinkFrame& link) { return !link.rate.isEmpty(); });
    const double thickest = isRing ? (showsRates ? 6 : 3) : many ? 1.4 : showsRates ? 3.5 : 2;
    const auto draw = [&](const QLineF& line, double heat, double width) {
        scene.add(lineShape(SceneShape::Kind::FlatLine, line, Ink::Sending,
            width * layout.linkScale(), many || !showsRates ? 0.4 : 0.3 + 0.7 * heat));
    };
    std::vector<double> trunkHeat(layout.trunks.size());
    std::set<std::pair<Rank, Rank>> drawn;
    for (const LinkFrame& link : links) {
        if (link.heat < 0.03 || (!showsRates && layout.fades(link.link))
            || (layout.isGrid() && layout.isBetweenRacks(link.link))) // keeps dashes
            continue;
        if (!layout.ports.empty() && layout.trunks.empty()
            && !drawn.insert(std::minmax(link.link.from, link.link.to)).second)
            continue; // between ports, both directions share a line
        const auto server = std::size_t(std::max(link.link.from, link.link.to) - layout.workers);
        if (server < trunkHeat.size())
            trunkHeat[server] = std::max(trunkHeat[server], link.heat);
        for (const QLineF& lane : lanesOfLink(layout, link.link, link.tree))
            draw(lane, link.heat, thickest * (0.5 + 0.5 * link.heat));
    }
    for (std::size_t server = 0; server < trunkHeat.size(); ++server)
        if (trunkHeat[server] > 0)
            draw(layout.trunks[server], trunkHeat[server], 7);
    if (isRing && layout.workers <= 8)
        for (const LinkFrame& link : links)
            drawRate(scene, layout.path(link.link), layout.linkScale(), link.rate);
}

void drawWait(StageScene& scene, const StageLayout& layout, Link wait) {
    const QLineF path = layout.path(wait);
    if (path.isNull())
        return;
    const double head = std::min(14 * layout.linkScale(), path.length() / 2);
    const QPointF along = (path.p2() - path.p1()) / path.length();
    const QPointF base = path.p2() - along * head, side = QPointF(-along.y(), along.x()) * 0.45;
    scene.add(lineShape(
        SceneShape::Kind::DashedLine, {path.p1(), base}, Ink::Straggler, 2.6 * layout.linkScale()));
    scene.symbol({{{Ink::Straggler, {{along, side, -side}}}}}, base, head);
}

void drawCut(
    StageScene& scene, const StageLayout& layout, const std::vector<Link>& links, Link cut) {
    constexpr double along = 0.3; // the rate stands in the middle
    const double size = 32 * layout.linkScale();
    for (const Link& link : {cut, Link{cut.to, cut.from}}) {
        const QLineF path = layout.path(link);
        if (path.isNull() || !std::ranges::contains(links, link))
            continue;
        const QPointF centre = path.pointAt(link == cut ? along : 1 - along);
        scene.roundedBox(centredOn(centre, {size, size}), Ink::Panel, size / 2);
        scene.symbol(crossSymbol(Ink::Straggler), centre, 0.8 * size);
    }
}

} // namespace ringside
