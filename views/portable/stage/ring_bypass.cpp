// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/ring_bypass.h"

#include <algorithm>

namespace ringside {

double distanceToLine(const QLineF& line, const QPointF& point) {
    const QPointF along = line.p2() - line.p1(), offset = point - line.p1();
    const double squared = along.x() * along.x() + along.y() * along.y(),
                 product = offset.x() * along.x() + offset.y() * along.y();
    const double share = squared > 0 ? std::clamp(product / squared, 0.0, 1.0) : 0;
    return QLineF(line.p1() + along * share, point).length();
}

bool bypassCrossesCentre(const StageLayout& layout, const StageFrame& frame) {
    const std::size_t count = frame.nodes.size();
    for (std::size_t from = 0; from < count && layout.trunks.empty(); ++from) {
        if (frame.nodes[from].dead)
            continue;
        std::size_t to = from + 1;
        while (frame.nodes[to % count].dead)
            ++to;
        if (to > from + 1
            && distanceToLine(layout.path({Rank(from), Rank(to % count)}), layout.middle.center())
                < 80 * layout.frameScale)
            return true;
    }
    return false;
}

} // namespace ringside
