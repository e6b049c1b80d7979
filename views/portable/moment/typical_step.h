// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/rows.h"
#include "engine/scenario/scenario.h"

#include <optional>
#include <span>

namespace ringside {

/// The most rounds that the grid of contributions shows.
inline constexpr int maxMarkedRounds = 16;

/// The earliest of these consecutive rounds that comes after start-up, has an exchange and, with
/// eager-SGD, fills the grid of contributions. None if there are too few rounds.
std::optional<Step> typicalStep(const Scenario&, std::span<const RoundRow>);
/// For a run that has ended: without a typical step, its last one. There must be a round.
Step typicalOrLastStep(const Scenario&, std::span<const RoundRow>);
/// Of the last few rounds, the one with the median length. There must be a round.
Step recentMedianStep(std::span<const RoundRow>);

} // namespace ringside
