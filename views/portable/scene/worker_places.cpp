// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/worker_places.h"

#include "views/portable/moment/stage_words.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringside {

double cardWidth(const StageScene& scene) {
    return (scene.isNarrow() ? 4.2 : 4.8) * scene.textSize;
}

CardPlace cardIn(const StageScene& scene, const QRectF& cell) {
    constexpr double minWidth = 54, minHeight = 15;
    const QSizeF unit = cardSize(CardStyle::Words, 1);
    const double height = std::min(
        {0.88 * cell.height(), 2 * scene.textSize, cell.width() * unit.height() / unit.width()});
    if (cell.width() >= minWidth && height >= minHeight)
        return {centredOn(cell.center(), {cell.width(), height}), CardStyle::Words,
            height / unit.height()};
    const double diameter
        = std::max(0.5, 0.88 * std::min({cell.width(), cell.height(), 2 * scene.textSize}));
    return {centredOn(cell.center(), {diameter, diameter}), CardStyle::Disc,
        diameter / cardSize(CardStyle::Disc, 1).width()};
}

void placeCardGrid(StageScene& scene, const Scenario& scenario, const QRectF& room, Rank first,
    int count, int group) {
    const int gpus = scenario.cluster.gpusPerNode.value_or(1);
    const int perNode = gpus > 1 && count > gpus && count % gpus == 0 ? gpus : count,
              nodes = count / perNode;
    const auto cellOf = [](const QRectF& area, int cells, int columns, int index) {
        const int rows = (cells + columns - 1) / columns, row = index / columns;
        return columnsOf(rowsOf(area, rows, row), columns, index % columns);
    };
    struct Grid {
        int nodeColumns = 1, columns = 1;
    };
    const auto nodeBox = [&](int node, Grid grid, double margin) {
        const QRectF cell = cellOf(room, nodes, grid.nodeColumns, node);
        const double gap = nodes > 1 ? margin * std::min({cell.width(), cell.height(), 30.0}) : 0;
        return cell.adjusted(gap, gap, -gap, -gap);
    };
    const auto cardAt = [&](int index, Grid grid) {
        const QRectF cell
            = cellOf(nodeBox(index / perNode, grid, 0.1), perNode, grid.columns, index % perNode);
        return cardIn(scene,
            centredOn(
                cell.center(), {std::min(0.94 * cell.width(), cardWidth(scene)), cell.height()}));
    };
    const auto merit = [&](Grid grid) {
        const CardPlace card = cardAt(0, grid);
        return std::pair(card.style != CardStyle::Disc, card.rect.height());
    };
    group = std::gcd(group, perNode);
    Grid best;
    for (int nodeColumns = 1; nodeColumns <= nodes; ++nodeColumns)
        for (int columns = 1; columns <= perNode; ++columns)
            if ((columns % group == 0 || group % columns == 0)
                && merit({nodeColumns, columns}) > merit(best))
                best = {nodeColumns, columns};
    scene.framesNodes = nodes > 1;
    for (int node = 0; scene.framesNodes && node < nodes; ++node)
        scene.outline(nodeBox(node, best, 0.05), Ink::Secondary, 1);
    for (Rank rank = first; rank < first + count; ++rank)
        scene.cards[std::size_t(rank)] = cardAt(rank - first, best);
}

QRectF placeWorkerRows(StageScene& scene, const Scenario& scenario, const QRectF& room) {
    const int workers = scenario.cluster.workers, rack = rackSize(scenario);
    const double names = rack < workers && !scene.isNarrow() ? 4.6 * scene.textSize : 0;
    for (Rank first = 0; rack < workers && first < workers; first += rack) {
        const QRectF rows = rowsOf(room, workers, first, rack).adjusted(-3, 0.5, 3, -0.5);
        scene.outline(rows, Ink::Link, 1.5);
        scene.text({rows.topLeft(), QSizeF(names, rows.height())},
            {rackNamePattern(scenario).arg(first / rack)}, {Ink::Text, 0, true});
    }
    const QRectF column(room.left() + names, room.top(), cardWidth(scene), room.height());
    const int namedEvery
        = int(std::ceil(scene.lineHeight() * workers / std::max(1.0, room.height())));
    for (Rank rank = 0; rank < workers; ++rank) {
        const QRectF cell = rowsOf(column, workers, rank);
        CardPlace& card = scene.cards[std::size_t(rank)] = cardIn(scene, cell);
        if (card.style != CardStyle::Disc)
            continue;
        card.rect.translate(cell.right() - card.rect.right(), 0);
        if (rank % namedEvery == 0)
            scene.text(centredOn(cell.center(), {cell.width(), scene.textSize})
                           .adjusted(0, 0, -card.rect.width() - 4, 0),
                {shortName(rank, workers)}, {Ink::Text, 1, true});
    }
    return room.adjusted(names + column.width() + 8, 0, 0, 0);
}

WorkerColumns::WorkerColumns(
    StageScene& scene, const Scenario& scenario, const std::vector<double>& bands, int ring)
    : m_scene(scene)
    , m_workers(scenario.cluster.workers)
    , m_ring(ring) {
    const int rack = rackSize(scenario), group = rack < m_workers ? rack : ring;
    const double line = scene.lineHeight(), groupNames = group < m_workers ? line : 0;
    const QRectF room
        = scene.area.adjusted(scene.isNarrow() ? 0 : 8.6 * scene.textSize, groupNames, 0, 0);
    const QRectF cards(room.topLeft(), QSizeF(room.width(), 1.7 * line));
    const double above = scene.isNarrow() ? 1.5 * line : 0.45 * line;
    const double unit
        = std::max(1.0, room.height() - cards.height() - above * double(bands.size()) - 4)
        / std::reduce(bands.begin(), bands.end());
    double top = cards.bottom();
    for (const double share : bands)
        top = m_bands.emplace_back(room.left(), top + above, room.width(), share * unit).bottom();

    for (Rank first = 0; group < m_workers && first < m_workers; first += group) {
        const QRectF box = columnsOf(room, m_workers, first, group).adjusted(1, -line, -1, 0);
        scene.outline(
            {box.topLeft(), QSizeF(box.width(), line + cards.height() + 2)}, Ink::Link, 1);
        scene.text({box.topLeft(), QSizeF(box.width(), line)},
            {(rack < m_workers ? rackNamePattern(scenario) : StageText::tr("Replica %1"))
                    .arg(first / group)},
            {.bold = true});
    }
    for (Rank rank = 0; rank < m_workers; ++rank) {
        const QRectF place = columnsOf(cards, m_workers, rank);
        const double width
            = std::max(place.width() - gap(), std::min(0.9 * place.width(), cardWidth(scene)));
        CardPlace& card = scene.cards[std::size_t(rank)]
            = cardIn(scene, centredOn(place.center(), {width, place.height()}));
        if (card.style != CardStyle::Disc)
            continue;
        card = cardIn(scene, rowsOf(centredOn(place.center(), {width, place.height()}), 2, 1, 1.1));
        const bool named
            = estimatedWidth(shortName(m_workers - 1, m_workers), scene.textSize) < place.width();
        scene.text(rowsOf(place, 2, 0),
            {named ? shortName(rank, m_workers) : QString::number(rank)}, {Ink::Text, 0, true});
    }
}

QRectF WorkerColumns::cell(Rank rank, int number) const {
    return columnsOf(band(number), m_workers, rank).adjusted(gap() / 2, 0, -gap() / 2, 0);
}

QRectF WorkerColumns::labelBox(int number, int line) const {
    const QRectF box = band(number);
    const double height = m_scene.lineHeight(), left = m_scene.area.left();
    if (m_scene.isNarrow())
        return columnsOf({left, box.top() - 1.2 * height, box.width(), height}, 2, line);
    const int lines = box.height() > 1.6 * height ? 2 : 1;
    return line < lines
        ? QRectF(left, box.center().y() + (line - lines / 2.0) * height, box.left() - left, height)
        : QRectF();
}

void WorkerColumns::name(int number, const QStringList& alternatives, Lifetime lifetime) const {
    m_scene.text(labelBox(number, 0), alternatives, {Ink::Text, -1, true}, lifetime);
}

void WorkerColumns::detail(int number, const QString& text, Lifetime lifetime) const {
    m_scene.text(labelBox(number, 1), {text}, {.align = m_scene.isNarrow() ? 1 : -1}, lifetime);
}

void WorkerColumns::link(int number) const {
    const double y = band(number).center().y();
    for (Rank rank = 0; rank < m_workers; ++rank) {
        const bool isLast = (rank + 1) % m_ring == 0;
        const double left = cell(rank, number).right();
        const QLineF lane(left, y, left + gap() / (isLast ? 2 : 1), y);
        m_scene.lanes.try_emplace({rank, rank + 1 - (isLast ? m_ring : 0)}, lane);
        const double arm = std::min(0.3 * m_scene.textSize, gap() / 5),
                     tip = (lane.x1() + lane.x2() + arm) / 2;
        for (const double side : {-arm, arm})
            m_scene.line({tip - arm, y + side, tip, y}, Ink::Link, 1.5);
    }
}

void WorkerColumns::send(std::size_t index, const MessageEvent& message, Mark mark, double y,
    const QString& label) const {
    const double side = std::clamp(0.8 * gap(), 6.0, 1.6 * m_scene.textSize);
    const double from = cell(message.from, 0).right(), to = cell(message.to, 0).left();
    const auto travel = [&](double x1, double x2, Lifetime lifetime) {
        m_scene.message(index, mark, {x1, y, x2, y}, {side, side}, label, lifetime);
    };
    for (const QRectF& box : m_bands)
        if (y >= box.top() && y <= box.bottom() && box.height() > side)
            y = std::clamp(y, box.top() + side / 2, box.bottom() - side / 2);
    if (message.to > message.from)
        return travel(from, to, transitOf(message));
    const Time half{std::midpoint(message.start.ps, message.delivered.ps)};
    const double reach = (gap() - side) / 2;
    travel(from + reach - gap() / 2, from + reach, {message.start, half});
    travel(to - reach, to - reach + gap() / 2, {half, message.delivered});
}

} // namespace ringside
