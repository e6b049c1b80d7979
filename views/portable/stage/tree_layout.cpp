// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/cluster/double_tree.h"
#include "views/portable/stage/stage_layout.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

/// From left to right no edge crosses another: by rank, in an odd number's second tree one further.
int columnOf(int tree, Rank rank, int workers) {
    return tree == 1 && workers % 2 == 1 ? (rank + workers - 1) % workers : rank;
}

void placeTree(StageLayout& layout, int tree, const QRectF& room) {
    std::vector<QPointF>& discs = layout.trees[static_cast<std::size_t>(tree)];
    discs.clear();
    int deepest = 1;
    for (Rank rank = 0; rank < layout.workers; ++rank)
        deepest = std::max(deepest, treeLevel(tree, rank, layout.workers));
    const double k = layout.frameScale, most = 19 * k;
    const double column = (room.width() - 2 * most) / (layout.workers - 1);
    const double row = (room.height() - 2 * most) / deepest;
    // Neighbours stand on different levels, so that a disc may be nearly as wide as a column.
    layout.discRadius = std::clamp(std::min(0.8 * column, 0.38 * row), 3 * k, most);
    for (Rank rank = 0; rank < layout.workers; ++rank)
        discs.push_back(room.topLeft()
            + QPointF(most + columnOf(tree, rank, layout.workers) * column,
                most + treeLevel(tree, rank, layout.workers) * row));
}

} // namespace

QLineF pathInTree(const StageLayout& layout, Link link, int tree) {
    if (tree == eitherTree) {
        const QLineF first = pathInTree(layout, link, 0);
        return first.isNull() ? pathInTree(layout, link, 1) : first;
    }
    if (treePlace(tree, link.from, layout.workers).parent != link.to
        && treePlace(tree, link.to, layout.workers).parent != link.from)
        return {};
    const std::vector<QPointF>& discs = layout.trees[static_cast<std::size_t>(tree)];
    QLineF line(
        discs[static_cast<std::size_t>(link.from)], discs[static_cast<std::size_t>(link.to)]);
    const double length = line.length();
    const QPointF end = (line.p2() - line.p1()) / std::max(1.0, length) * layout.discRadius;
    return length > 2 * layout.discRadius ? QLineF(line.p1() + end, line.p2() - end) : line;
}

bool placeTrees(StageLayout& layout, CardStyle style) {
    const QSizeF size = cardSize(style, layout.scale);
    const double k = layout.frameScale, gap = 16 * layout.scale, least = 0.8;
    const int fitting = static_cast<int>((layout.body.width() + gap) / (size.width() + gap));
    if (fitting < 1)
        return false;
    const int rows = (layout.workers + fitting - 1) / fitting;
    const int columns = (layout.workers + rows - 1) / rows;
    const double height = rows * (size.height() + gap);
    const double heading = 20 * k;
    QRectF above = layout.body;
    above.setHeight(layout.body.height() - height - 10 * k);
    if (above.height() < least * layout.body.height())
        return false;
    layout.cards.clear();
    const double width = columns * size.width() + (columns - 1) * gap;
    for (Rank rank = 0; rank < layout.workers; ++rank) {
        const QPointF corner(
            layout.body.center().x() - width / 2 + rank % columns * (size.width() + gap),
            layout.body.bottom() - height + 0.6 * gap + rank / columns * (size.height() + gap));
        layout.cards.push_back({QRectF(corner, size), style, layout.scale});
    }
    const double half = above.width() / 2, aside = 12 * k;
    for (const int tree : {0, 1})
        placeTree(layout, tree,
            QRectF(above.left() + tree * (half + aside), above.top() + heading, half - aside,
                above.height() - heading));
    layout.middle = above;
    return true;
}

} // namespace ringside
