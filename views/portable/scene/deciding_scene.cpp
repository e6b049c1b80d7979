// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/deciding_scene.h"

#include <algorithm>
#include <cmath>

namespace ringside {

StageScene decidingScene(
    const DecidingComparison& deciding, const QRectF& area, double textSize, double corner) {
    constexpr double enlargement = 2, arrowWidth = 1.8;
    StageScene scene{area, textSize};
    if (deciding.isEmpty())
        return scene;
    const double line = scene.lineHeight();
    scene.text({area.left(), area.top(), area.width() - corner, line},
        {deciding.quantity, deciding.quantity.section(u',', 0, 0)}, {Ink::Text, -1, true});
    const double ems = estimatedWidth(deciding.baseline + deciding.own, 1) / minTextCondensing;
    const double size
        = std::floor(std::min(enlargement * textSize, area.width() / (ems + arrowWidth)));
    const QRectF row(area.left(), area.top() + line, area.width(), (decidingHeight - 1.2) * line);
    constexpr auto continues = TextStyle::Flow::Continues;
    scene.write(row, {deciding.baseline}, size, {Ink::Baseline, -1, true});
    scene.write(row, {QString::fromUtf8("→")}, size, {Ink::Text, -1, true, continues});
    scene.write(row, {deciding.own}, size, {Ink::Setup, -1, true, continues});
    return scene;
}

} // namespace ringside
