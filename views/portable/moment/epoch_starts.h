// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/rows.h"

#include <span>
#include <vector>

namespace ringside {

/// Index into `rounds` of the first round of every epoch that has begun. Taken from the recorded
/// epochs, because epochs counted by samples vary in their number of rounds.
std::vector<std::size_t> epochStarts(
    std::span<const RoundRow> rounds, std::span<const EpochRow> epochs);

} // namespace ringside
