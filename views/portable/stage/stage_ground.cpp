// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/stage_ground.h"

#include "views/portable/moment/stage_words.h"
#include "views/portable/stage/stage_captions.h"
#include "views/portable/stage/stage_links.h"

#include <algorithm>

namespace ringside {

namespace {

void drawRackBoxes(StageScene& scene, const Scenario& scenario, const StageLayout& layout) {
    const double k = layout.frameScale;
    const QString inside = rackWords(scenario).inside;
    for (int rack = 0; const RackPlace& place : layout.racks) {
        const QString name = rackNamePattern(scenario).arg(rack++);
        scene.roundedBox(place.box, Ink::Track, 7 * k, 0.6);
        if (place.head <= 0)
            continue;
        const QRectF head(
            place.box.left() + 9 * k, place.box.top(), place.box.width() - 18 * k, place.head);
        scene.write(head, {name}, legibleSize(12 * k), {Ink::Secondary, -1, true});
        scene.write(
            head, {inside}, legibleSize(12 * k), {.align = 1, .flow = TextStyle::Flow::Continues});
    }
}

/// Above and below the links between two racks that stand side by side.
void drawRackWords(StageScene& scene, const RackWords& words, const StageLayout& layout) {
    const double k = layout.frameScale, reach = 44 * k, size = legibleSize(13 * k);
    const QRectF space = layout.middle.adjusted(5 * k, 0, -5 * k, 0);
    scene.write({space.left(), space.center().y() - reach - 1.4 * size, space.width(), 1.4 * size},
        {words.between}, size, {Ink::Text, 0, true});
    scene.write(space.adjusted(0, space.height() / 2 + reach, 0, 0), {words.note},
        legibleSize(11 * k), {.flow = TextStyle::Flow::Wraps});
}

void drawTreeHeadings(StageScene& scene, const Scenario& scenario, const StageLayout& layout) {
    const QRectF& space = layout.middle;
    scene.line(
        {space.center().x(), space.top(), space.center().x(), space.bottom()}, Ink::Border, 1);
    const auto [first, second] = treeHeadings(scenario);
    const QRectF half(space.left(), space.top(), space.width() / 2 - 4, 18 * layout.frameScale);
    const double size = legibleSize(12 * layout.frameScale);
    scene.write(half, {first}, size, {Ink::Text, -1, true});
    scene.write(half.translated(half.width() + 8, 0), {second}, size, {Ink::Text, 1, true});
}

/// The groups and links of a split model. Links between racks are dashed.
void drawGridGround(StageScene& scene, const StageLayout& layout) {
    const GridPlaces& grid = layout.grid;
    const double k = layout.frameScale, size = legibleSize(10.5 * k),
                 width = 2 * layout.linkScale();
    const bool namesFit = std::ranges::all_of(grid.groups, [&](const GridPlaces::Group& group) {
        return estimatedWidth(group.name, size) <= group.box.width() - group.indent;
    });
    for (const auto& [box, name, indent] : grid.groups) {
        scene.roundedBox(box, Ink::Track, 7 * layout.linkScale(), 0.55);
        if (namesFit)
            scene.write(
                {box.left() + indent + 2 * k, box.top() + k, box.width() - indent, 1.36 * size},
                {name}, size, {Ink::Secondary, -1, true});
    }
    for (const GridPlaces::Label& label : grid.labels)
        scene.write(label.box, {label.text}, size, {.bold = true});
    if (grid.dense)
        return;
    for (const QLineF& connector : grid.connectors)
        scene.line(connector, Ink::Link, width);
    for (const auto& [link, lane] : grid.lanes)
        if (layout.isBetweenRacks(link))
            scene.add(lineShape(SceneShape::Kind::DashedLine, lane, Ink::Secondary, width));
        else
            scene.line(lane, Ink::Link, width);
}

} // namespace

void drawGround(StageScene& scene, const Scenario& scenario, const StageLayout& layout,
    const std::vector<Link>& links) {
    if (layout.scene)
        return;
    drawRackBoxes(scene, scenario, layout);
    if (layout.hasTrees())
        drawTreeHeadings(scene, scenario, layout);
    if (layout.isGrid())
        drawGridGround(scene, layout);
    else
        drawQuietLinks(scene, layout, links);
    if (!layout.racks.empty() && !layout.middle.isEmpty())
        drawRackWords(scene, rackWords(scenario), layout);
}

} // namespace ringside
