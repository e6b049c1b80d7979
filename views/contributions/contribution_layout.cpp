// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/contributions/contribution_layout.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr double margin = 14, headerHeight = 22, axisHeight = 17, ledgerHeight = 32;
constexpr double namesWidth = 40, narrowWidth = 480;
constexpr double highestRow = 27, labelHeight = 8, comfortableRow = 16;
constexpr double limitsHeight = 30;
constexpr double lowRow = 9, smallLabelHeight = 10;
constexpr int mostNameColumns = 3;

} // namespace

std::optional<Rank> ContributionLayout::rowAt(double y) const {
    if (y < plot.top() || y >= plot.bottom())
        return std::nullopt;
    return Rank((y - plot.top()) / pitch);
}

ContributionLayout layoutContributionFigure(const QRectF& area, int workers, int keyLines) {
    constexpr double bars = 16, belowBars = 4;
    ContributionLayout layout;
    layout.area = area;
    layout.header = {area.topLeft(), QSizeF(area.width(), 0)};
    const double keyHeight = keyLines * ContributionLayout::keyLineHeight;
    layout.key = {area.left(), area.bottom() - keyHeight, area.width(), keyHeight};
    const double room = area.height() - keyHeight - axisHeight - bars - belowBars;
    layout.pitch = std::min(room / std::max(workers, 1), highestRow);
    layout.labelEvery = std::max(1, int(std::ceil(smallLabelHeight / layout.pitch)));
    const double left = area.left() + namesWidth, width = area.right() - left;
    layout.quorum = {left, area.top(), width, bars};
    layout.plot = {left, area.top() + bars + belowBars, width, layout.pitch * workers};
    layout.axis = {left, layout.plot.bottom(), width, axisHeight};
    return layout;
}

ContributionLayout layoutContributions(const QRectF& area, int workers, bool limited, bool adapts) {
    ContributionLayout layout;
    layout.area = area;
    layout.narrow = area.width() < narrowWidth;
    const QRectF inside = area.adjusted(margin, 3, -margin, -2);
    layout.header = QRectF(inside.left(), inside.top(), inside.width(), headerHeight);
    const double top = layout.header.bottom();
    const double wanted = comfortableRow * workers + 20 + (limited ? limitsHeight : 0);
    double room = inside.bottom() - axisHeight - top; // for bars and rows
    const bool hasKey = room >= labelHeight * std::min(workers, 8) + 30; // row labels come first
    const double keyHeight
        = !hasKey ? 0 : ContributionLayout::keyLineHeight * (room > wanted + 80 ? 2 : 1);
    layout.key = QRectF(inside.left(), inside.bottom() - keyHeight, inside.width(), keyHeight);
    layout.ledger
        = QRectF(inside.left(), layout.key.top() - ledgerHeight - 2, inside.width(), ledgerHeight);
    layout.compact = layout.narrow || room - keyHeight - ledgerHeight - 4 < wanted;
    room = std::max(room - keyHeight - (layout.compact ? 0 : ledgerHeight + 4), 10.0);
    const double limits
        = limited && room >= lowRow * workers + 20 + limitsHeight ? limitsHeight : 0;
    room -= limits;
    const double bars = !limited && !adapts ? 0
        : layout.compact                    ? 11
                                            : std::clamp(room * 0.2, 14.0, 44.0);
    const double belowBars = layout.compact ? 2 : 6;
    layout.pitch = std::clamp((room - bars - belowBars) / std::max(workers, 1), 1.0, highestRow);
    layout.labelEvery = std::max(1, int(std::ceil(labelHeight / layout.pitch)));
    const int columns = int(std::ceil(smallLabelHeight / layout.pitch));
    layout.nameColumns = layout.pitch < labelHeight && columns <= mostNameColumns ? columns : 1;
    const double left = inside.left() + namesWidth;
    const double labelWidth = limited ? 70 : 0;
    constexpr double column = ContributionLayout::defaultColumnWidth;
    const double width
        = column * std::max(std::floor((inside.width() - namesWidth - labelWidth) / column), 2.0);
    layout.quorum = QRectF(left, top, width, bars);
    layout.plot = QRectF(left, top + bars + belowBars, width, layout.pitch * workers);
    if (limits > 0)
        layout.limits = QRectF(left, layout.plot.bottom() + 6, width, limits - 6);
    layout.axis = QRectF(left, layout.plot.bottom() + limits, width, axisHeight);
    if (layout.compact)
        layout.ledger = layout.axis;
    return layout;
}

} // namespace ringside
