// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <cstdint>
#include <cstdlib>

namespace ringside {

/// Whether two sample counts differ enough that a comparison must say so. Runs with equal samples
/// still differ by the gradients of their last round.
inline bool isUnequalWork(std::int64_t samples, std::int64_t otherSamples) {
    constexpr std::int64_t tolerancePercent = 5;
    return 100 * std::abs(samples - otherSamples)
        > tolerancePercent * std::max(samples, otherSamples);
}

} // namespace ringside
