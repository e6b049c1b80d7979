// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/grid_layout.h"

#include "engine/scenario/validation/split_validation.h"
#include "engine/scenario/workload.h"
#include "engine/words/split_text.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/stage/stage_captions.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <tuple>

namespace ringside {

namespace {

/// With more workers, the links would take most of the space and hide the workers' states.
constexpr std::size_t maxLinkedWorkers = 64;

/// Assigns each worker a column and a row. A replica is a block of cells, and its longest axis, the
/// line, runs from left to right.
struct Arrangement {
    std::vector<QPoint> cells; ///< by rank
    int columns = 0, rows = 0;
    bool sideLanes = false, rowLanes = false; ///< some links pass other cards in a column, a row
    std::vector<int> groupOf; ///< by rank; empty without groups
    bool groupsAreRacks = false;

    bool isDense() const { return cells.size() > maxLinkedWorkers; }
    QPoint cell(Rank rank) const { return cells[static_cast<std::size_t>(rank)]; }
};

int ceilDiv(int a, int b) {
    return (a + b - 1) / b;
}

/// Rows alternate in direction, so that consecutive indices are adjacent.
QPoint foldedCell(int index, int perRow) {
    const int row = index / perRow, column = index % perRow;
    return {row % 2 == 0 ? column : perRow - 1 - column, row};
}

/// Whether each group of consecutive ranks fills a rectangle that has no other worker in it.
bool formsBoxes(const std::vector<QPoint>& cells, std::size_t size) {
    for (std::size_t first = 0; first < cells.size(); first += size) {
        QRectF box;
        for (std::size_t i = first; i < first + size; ++i)
            box |= QRectF(cells[i].x(), cells[i].y(), 1, 1);
        for (std::size_t i = 0; i < cells.size(); ++i)
            if (i / size != first / size
                && box.contains(QPointF(cells[i].x() + 0.5, cells[i].y() + 0.5)))
                return false;
    }
    return true;
}

/// The line is the stages, or else the tensor ranks, or else the replicas.
int lineLength(const ParallelGrid& grid) {
    if (grid.stages > 1)
        return grid.stages;
    return grid.tensorRanks > 1 ? grid.tensorRanks : grid.replicas;
}

Arrangement arranged(const Scenario& scenario, int folds, int blockRows) {
    const ParallelGrid grid = gridOf(scenario);
    const bool split = grid.workers() > grid.replicas;
    const int perRow = ceilDiv(lineLength(grid), folds);
    const int height = ceilDiv(lineLength(grid), perRow) * (grid.stages > 1 ? grid.tensorRanks : 1);
    Arrangement result;
    const int rack = rackSize(scenario);
    for (Rank rank = 0; rank < grid.workers(); ++rank) {
        const auto [stage, replica, tensorRank] = grid.positionOf(rank);
        const QPoint inside = grid.stages > 1 ? foldedCell(stage, perRow) + QPoint(0, tensorRank)
                                              : foldedCell(split ? tensorRank : replica, perRow);
        const QPoint block = foldedCell(split ? replica : 0, blockRows); // runs downwards
        const QPoint cell = inside + QPoint(block.y() * perRow, block.x() * height);
        result.cells.push_back(cell);
        result.columns = std::max(result.columns, cell.x() + 1);
        result.rows = std::max(result.rows, cell.y() + 1);
    }
    result.groupsAreRacks = rack < grid.workers() && formsBoxes(result.cells, std::size_t(rack));
    if (result.groupsAreRacks || (split && grid.replicas > 1))
        for (Rank rank = 0; rank < grid.workers(); ++rank)
            result.groupOf.push_back(
                result.groupsAreRacks ? rank / rack : grid.positionOf(rank).replica);
    for (const Link& link : builtInLinksOf(scenario)) {
        const QPoint step = result.cell(link.to) - result.cell(link.from);
        result.sideLanes |= step.x() == 0 && std::abs(step.y()) > 1;
        result.rowLanes |= step.y() == 0 && std::abs(step.x()) > 1;
    }
    return result;
}

/// In order of preference.
std::vector<Arrangement> arrangementsOf(const Scenario& scenario) {
    const ParallelGrid grid = gridOf(scenario);
    const int line = lineLength(grid), blocks = grid.workers() > grid.replicas ? grid.replicas : 1;
    std::vector<int> folds{1}, blockRows{blocks};
    if (grid.stages == 1 || grid.tensorRanks == 1)
        for (int count = 2; count * count <= std::max(line, 4) && line > 2; ++count)
            folds.push_back(count);
    if (grid.stages == 1 && blocks == 1 && line > 2) // a ring in two rows closes by itself
        std::swap(folds[0], folds[1]);
    for (int rows = blocks / 2; rows >= 1; --rows)
        if (blocks % rows == 0)
            blockRows.push_back(rows);
    std::vector<Arrangement> all;
    for (const int count : folds)
        for (const int rows : blockRows)
            all.push_back(arranged(scenario, count, rows));
    if (supports(scenario, Capability::GpuCosts)
        && std::ranges::any_of(all, &Arrangement::groupsAreRacks))
        std::erase_if(all, [](const Arrangement& cells) { return !cells.groupsAreRacks; });
    return all;
}

/// Lengths in pixels of one arrangement with one kind of card.
struct GridSpacing {
    CardStyle style = CardStyle::Full;
    double scale = 1;
    QSizeF card;
    QPointF gap, padding; ///< between cards; around a group, with room for lanes
    double head = 0; ///< above a group's cards, for its name

    QSizeF total(const Arrangement& cells) const {
        return {cells.columns * (card.width() + gap.x()) - gap.x() + 2 * padding.x(),
            cells.rows * (card.height() + gap.y()) - gap.y() + 2 * padding.y() + head};
    }
    bool fits(const Arrangement& cells, const QRectF& body) const {
        return total(cells).width() <= body.width() && total(cells).height() <= body.height();
    }
};

GridSpacing spacingOf(const Arrangement& cells, CardStyle style, double k, double head) {
    const bool discs = style == CardStyle::Disc;
    if (discs && cells.isDense())
        return {style, k, cardSize(style, k), QPointF(9, 9) * k, QPointF(3, 3) * k};
    const double lane = discs ? 12 : 20, edge = cells.groupOf.empty() ? 0 : 5;
    const QPointF padding(cells.sideLanes ? lane : edge, cells.rowLanes ? lane : edge);
    const QPointF gap(std::max(discs ? 16.0 : 36.0, 2 * padding.x() + 4),
        std::max(discs                     ? 14.0
                : style == CardStyle::Full ? 28.0
                                           : 20.0,
            2 * padding.y() + 4));
    return {style, k, cardSize(style, k, true),
        {gap.x() * k, std::max(gap.y() * k, (2 * padding.y() + 4) * k + head)}, padding * k, head};
}

/// The largest cards of this style that fit.
std::optional<GridSpacing> fitted(const StageLayout& layout, const Arrangement& cells,
    CardStyle style, bool named, double max, double min) {
    constexpr int maxNamedGroups = 32;
    const bool hasNames = named && !cells.groupOf.empty() && cells.groupOf.back() < maxNamedGroups;
    const double head = hasNames ? 14 * layout.frameScale : 0;
    for (double k = max; k >= min - 1e-9; k = k > min && k * 0.97 < min ? min : k * 0.97)
        if (const GridSpacing spacing = spacingOf(cells, style, k, head);
            spacing.fits(cells, layout.body))
            return spacing;
    return std::nullopt;
}

/// Cards with diagrams in the first arrangement that has room; then without; then the largest
/// discs.
std::pair<Arrangement, GridSpacing> bestFit(
    const StageLayout& layout, const std::vector<Arrangement>& all, double maxScale) {
    using enum CardStyle;
    const double readable = std::min(maxScale, std::max(0.8, 0.55 * maxScale));
    for (const auto& styles : {std::vector{Full, Compact}, std::vector{Words}})
        for (const bool named : {true, false})
            for (const Arrangement& cells : all)
                for (const CardStyle style : styles)
                    if (const auto spacing
                        = fitted(layout, cells, style, named, maxScale, readable))
                        return {cells, *spacing};
    for (double min = maxScale; min > 0.02; min *= 0.8)
        for (const Arrangement& cells : all)
            if (const auto spacing = fitted(layout, cells, Disc, !layout.plain, maxScale, min))
                return {cells, *spacing};
    return {all.front(), spacingOf(all.front(), Disc, 0.02, 0)};
}

/// Spare room goes to the gaps, in which the messages travel.
void widenGaps(GridSpacing& spacing, const Arrangement& cells, const QRectF& body) {
    const QSizeF total = spacing.total(cells);
    const auto extra = [&](double spare, int count, double max) {
        return count > 1 ? std::clamp(spare / (count - 1), 0.0, max * spacing.scale) : 0;
    };
    spacing.gap += QPointF(extra(body.width() - 6 - total.width(), cells.columns, 90),
        extra(body.height() - total.height(), cells.rows, 50));
}

void placeGroups(StageLayout& layout, const Scenario& scenario, const Arrangement& cells,
    const GridSpacing& spacing) {
    std::vector<GridPlaces::Group>& groups = layout.grid.groups;
    const QPointF pad = spacing.padding;
    for (std::size_t rank = 0; rank < cells.groupOf.size(); ++rank) {
        const auto group = static_cast<std::size_t>(cells.groupOf[rank]);
        groups.resize(std::max(groups.size(), group + 1));
        groups[group].box |= layout.cards[rank].rect.adjusted(
            -pad.x(), -pad.y() - spacing.head, pad.x(), pad.y());
        groups[group].indent = pad.x();
        if (spacing.head > 0)
            groups[group].name
                = (cells.groupsAreRacks ? rackNamePattern(scenario) : StageText::tr("Replica %1"))
                      .arg(group);
    }
}

constexpr double gridLabelHeight = 14, gridLabelDigit = 6.5, stageWordWidth = 44;

/// Dots have no titles, so the columns get them: a line for replicas, and one for stages.
void placeColumnLabels(StageLayout& layout, const ParallelGrid& grid, const Arrangement& cells) {
    const double k = layout.frameScale, line = gridLabelHeight * k;
    const double top = layout.cards.front().rect.top() - 4 * k - line;
    double nextFree = -1e9;
    const auto add = [&](const QRectF& box, const QString& text) {
        const double half = gridLabelDigit * k * double(text.size()) / 2;
        if (box.center().x() - half < nextFree)
            return;
        layout.grid.labels.push_back({box, text});
        nextFree = box.center().x() + half + 4 * k;
    };
    struct Block {
        QRectF box;
        int first = 0, last = 0;
    };
    std::map<int, Block> blocks; // columns of replicas, by their leftmost cell
    std::map<int, int> leftOfReplica;
    std::map<int, Rank> topRow;
    for (Rank rank = 0; rank < layout.workers; ++rank) {
        int& left
            = leftOfReplica.try_emplace(grid.positionOf(rank).replica, cells.columns).first->second;
        left = std::min(left, cells.cell(rank).x());
        if (cells.cell(rank).y() == 0)
            topRow[cells.cell(rank).x()] = rank;
    }
    for (Rank rank = 0; rank < layout.workers; ++rank) {
        const int replica = grid.positionOf(rank).replica;
        Block& block
            = blocks.try_emplace(leftOfReplica[replica], Block{{}, replica, replica}).first->second;
        block = {block.box | layout.cards[std::size_t(rank)].rect, std::min(block.first, replica),
            std::max(block.last, replica)};
    }
    for (const auto& [left, block] : blocks)
        add({block.box.left(), grid.stages > 1 ? top - line : top, block.box.width(), line},
            block.first == block.last
                ? StageText::tr("Replica %1").arg(block.first)
                : StageText::tr("Replicas %1–%2").arg(block.first).arg(block.last));
    if (grid.stages == 1)
        return;
    nextFree = -1e9;
    add({layout.cards.front().rect.left() - stageWordWidth * k, top, (stageWordWidth - 4) * k,
            line},
        StageText::tr("Stage"));
    for (const auto& [column, rank] : topRow) {
        const QRectF& card = layout.cards[std::size_t(rank)].rect;
        add({card.left(), top, card.width(), line}, QString::number(grid.positionOf(rank).stage));
    }
}

/// Gives each link a straight lane. A link that would cross other cards runs beside its column or
/// row, on the side that makes the traffic circle clockwise.
class LaneRouter {
public:
    LaneRouter(StageLayout& layout, const Arrangement& cells)
        : m_layout(layout)
        , m_cells(cells) { }

    void add(Link link, bool twoWay) {
        const CardPlace& from = m_layout.cards[static_cast<std::size_t>(link.from)];
        const CardPlace& to = m_layout.cards[static_cast<std::size_t>(link.to)];
        const QPoint step = m_cells.cell(link.to) - m_cells.cell(link.from);
        const QPointF a = from.rect.center(), b = to.rect.center();
        const QPointF along = (b - a) / std::max(QLineF(a, b).length(), 1e-9),
                      left(along.y(), -along.x());
        const bool discs = from.style == CardStyle::Disc;
        const double k = m_layout.scale;
        if (step.x() * step.y() != 0 || std::abs(step.x() + step.y()) == 1) {
            const double apart = discs ? 3 * k : std::min(14 * k, from.rect.height() / 4);
            const QPointF shift = left * (twoWay ? apart : 0);
            m_layout.grid.lanes[link]
                = {cardEdge(from, a + shift, b + shift), cardEdge(to, b + shift, a + shift)};
            return;
        }
        const bool vertical = step.x() == 0;
        const double across = (vertical ? from.rect.width() : from.rect.height()) / 2;
        const double inset = discs ? 0 : 0.38 * (vertical ? from.rect.height() : from.rect.width());
        const QPointF start = a + along * inset + left * across,
                      end = b - along * inset + left * across;
        if (m_layout.grid.dense) {
            m_layout.grid.lanes[link] = QLineF(start, end).translated(left * 4.5 * k);
            return;
        }
        const int level = takeLevel(link, vertical) % 3;
        const QPointF out = left * ((discs ? 5 + 3 * level : 9 + 5 * level) * k);
        m_layout.grid.lanes[link] = {start + out, end + out};
        m_layout.grid.connectors.insert(
            m_layout.grid.connectors.end(), {{start, start + out}, {end, end + out}});
    }

private:
    /// The innermost level on this side that no other lane uses between the two cards.
    int takeLevel(Link link, bool vertical) {
        const QPoint a = m_cells.cell(link.from), b = m_cells.cell(link.to);
        const int from = vertical ? a.y() : a.x(), to = vertical ? b.y() : b.x();
        std::vector<int>& levels = m_levels[{vertical, vertical ? a.x() : a.y(), to > from}];
        levels.resize(static_cast<std::size_t>(std::max(m_cells.columns, m_cells.rows)));
        const auto first = levels.begin() + std::min(from, to),
                   last = levels.begin() + std::max(from, to);
        const int level = *std::max_element(first, last);
        std::fill(first, last, level + 1);
        return level;
    }

    StageLayout& m_layout;
    const Arrangement& m_cells;
    std::map<std::tuple<bool, int, bool>, std::vector<int>> m_levels; ///< per gap between cards
};

} // namespace

bool placeInGrid(StageLayout& layout, const Scenario& scenario, double maxScale) {
    if (layout.topology != Topology::Grid || layout.workers < 2 || !hasValidSplit(scenario))
        return false;
    const QRectF body = layout.body;
    const double badge = 8 * layout.frameScale; // a straggler's, and its outline
    layout.body.adjust(badge / 2, badge, -badge / 2, -badge / 2);
    const ParallelGrid grid = gridOf(scenario);
    const bool hasLabels
        = std::size_t(layout.workers) > maxLinkedWorkers && grid.workers() > grid.replicas;
    if (hasLabels)
        layout.body.adjust(grid.stages > 1 ? stageWordWidth * layout.frameScale : 0,
            (grid.stages > 1 ? 2 : 1) * gridLabelHeight * layout.frameScale, 0, 0);
    auto [cells, spacing] = bestFit(layout, arrangementsOf(scenario), maxScale);
    widenGaps(spacing, cells, layout.body);
    layout.grid.dense = spacing.style == CardStyle::Disc && cells.isDense();
    layout.scale = spacing.scale;
    layout.markScale = spacing.style == CardStyle::Disc
        ? std::min(spacing.scale, spacing.gap.x() / 30)
        : std::min(spacing.scale, 1.15 * layout.frameScale);
    const QSizeF total = spacing.total(cells);
    const QPointF corner = layout.body.center() - QPointF(total.width(), total.height()) / 2
        + spacing.padding + QPointF(0, spacing.head);
    const ModelPartition partition(scenario);
    const bool titled = spacing.style != CardStyle::Disc;
    for (Rank rank = 0; rank < layout.workers; ++rank) {
        const QPointF offset(cells.cell(rank).x() * (spacing.card.width() + spacing.gap.x()),
            cells.cell(rank).y() * (spacing.card.height() + spacing.gap.y()));
        layout.cards.push_back({{corner + offset, spacing.card}, spacing.style, spacing.scale,
            titled ? modelPartText(partition, rank, spacing.style != CardStyle::Full) : QString()});
    }
    layout.body = body;
    placeGroups(layout, scenario, cells, spacing);
    if (hasLabels && layout.grid.dense)
        placeColumnLabels(layout, grid, cells);
    const std::vector<Link> links = builtInLinksOf(scenario); // sorted
    LaneRouter router(layout, cells);
    for (const Link& link : links)
        router.add(link, std::binary_search(links.begin(), links.end(), Link{link.to, link.from}));
    return true;
}

} // namespace ringside
