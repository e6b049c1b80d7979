// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/tier.h"

#include <cstdint>
#include <ranges>

namespace ringside {

/// Seeds of random scenarios. They start at RINGSIDE_FIRST_SEED, or at 0 if it is unset.
inline auto scenarioNumbers(std::uint64_t count) {
    const std::uint64_t first = qgetenv("RINGSIDE_FIRST_SEED").toULongLong();
    return std::views::iota(first, first + count);
}

/// True for one index in `stride`, and for all in the full tier. In a matrix, pass the sum of the
/// row and the column: each value then occurs if both have at least `stride` values.
inline bool isSampled(int index, int stride) {
    return index % stride == 0 || isFullTier();
}

} // namespace ringside
