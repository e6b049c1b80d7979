// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstddef>
#include <vector>

namespace ringside {

/// What is known of a run's rounds before one of them is read; rounds by their place, from 0.
struct RoundChoice {
    std::size_t count = 0;
    std::vector<std::size_t> wanted; ///< the author's moments, then faults
    std::vector<std::size_t> slowest;
};

/// Every round once, the most telling first: a page keeps as many from the front as it has room
/// for. The first three, the last two, those around what is wanted, the slowest, and then pairs at
/// halves, quarters, eighths ... of the run; pairs, so that a timeline has neighbours to show.
std::vector<std::size_t> mostTellingFirst(const RoundChoice&);

} // namespace ringside
