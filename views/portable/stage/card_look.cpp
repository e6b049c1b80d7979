// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/card_look.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringside {

namespace {

double wholePercent(double share) {
    return std::round(100 * share) / 100;
}

void takeShares(CardLook& look, const NodeFrame& node) {
    look.diagram = CardLook::Diagram::Shares;
    for (const auto& [state, ink] :
        {std::pair{NodeState::Compute, Ink::Computing}, {NodeState::Update, Ink::Computing},
            {NodeState::Send, Ink::Sending}, {NodeState::Wait, Ink::Waiting}})
        look.shares.emplace_back(ink, wholePercent(node.shares[std::size_t(state)]));
}

void takeSteps(CardLook& look, const StepTrack& track, bool computes) {
    constexpr std::int64_t maxCells = 16;
    const double stepsPerCell = track.cells > maxCells ? double(track.cells) : 1;
    look.diagram = CardLook::Diagram::Steps;
    look.cells = track.cells > maxCells ? 1 : int(track.cells);
    look.done = double(track.done) / stepsPerCell;
    look.growth = computes ? 1 / stepsPerCell : 0;
}

void takeHoldings(CardLook& look, const NodeFrame& node) {
    constexpr double levels = 24;
    if (const auto& rest = node.leftOver) {
        look.compression = {wholePercent(rest->gradient), wholePercent(rest->rest)};
        look.dropsResidual = rest->lost;
    }
    if (!node.stacks.empty()) {
        look.diagram = CardLook::Diagram::Sums;
        look.sums = node.stacks;
        look.completeSum = node.stackHeight;
        look.countsSums = node.countsGradients();
    } else if (!node.parts.empty() && node.stackHeight == 0) {
        const double sum = std::reduce(node.parts.begin(), node.parts.end());
        look.diagram = CardLook::Diagram::Parts;
        look.done = std::floor(levels * sum / double(node.parts.size())) / levels;
    }
}

} // namespace

CardLook cardLook(const NodeFrame& node, CardStyle style) {
    CardLook look{node.rank, node.server, node.activity(), node.communicating, node.culprit};
    if (!node.dead && node.contribution) {
        look.contribution = *node.contribution;
        look.staleness = node.staleness;
    }
    if (style == CardStyle::Disc)
        return look;
    look.note = node.shownNote();
    if (node.dead || node.idle || style == CardStyle::Words)
        return look;
    if (std::ranges::any_of(node.shares, [](double share) { return share > 0; })) {
        takeShares(look, node);
    } else if (!node.call.isEmpty()) {
        look.diagram = CardLook::Diagram::Call;
        look.call = node.call;
    } else if (node.track) {
        takeSteps(look, *node.track, node.state == NodeState::Compute);
    } else if (node.showsProgress()) {
        look.diagram = CardLook::Diagram::Progress;
        look.growth = 1;
    } else {
        takeHoldings(look, node);
    }
    return look;
}

} // namespace ringside
