// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/stage/stage_layout.h"

#include <compare>

namespace ringside {

/// Everything that a node's card shows, so that equal looks can share one drawing.
struct CardLook {
    enum class Diagram : std::uint8_t { None, Shares, Call, Steps, Progress, Sums, Parts };

    Rank rank = noRank;
    bool isServer = false;
    Activity activity = Activity::Idle;
    bool communicates = false, isStraggler = false, isHighlighted = false;
    Contribution contribution = Contribution::Pending;
    int staleness = 0;
    QString note = {};

    Diagram diagram = Diagram::None;
    QString call = {};
    /// A bar of so many cells. While the node computes, `growth` is added to the cells `done`.
    int cells = 1;
    double done = 0, growth = 0;
    std::vector<int> sums; ///< gradients by chunk
    int completeSum = 0;
    bool countsSums = false;
    std::vector<std::pair<Ink, double>> shares; ///< of the recent time
    /// The latest gradient and the residual. Only a rectangular card has space for them.
    std::vector<double> compression;
    bool dropsResidual = false;

    bool operator==(const CardLook&) const = default;
    std::partial_ordering operator<=>(const CardLook&) const = default;
};

/// Leaves out what a card of this style does not show.
CardLook cardLook(const NodeFrame&, CardStyle);

} // namespace ringside
