// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

namespace ringside {

/// What the curves of a line chart show.
enum class CurveValues : std::uint8_t {
    Shares, ///< percentages
    Results, ///< of What if
    EpochTimes, ///< on the Run tab
    Losses,
};

/// Whether values from `low` to `high` (> 0) need a logarithmic y axis. For losses, `low` is the
/// smallest first value of a curve.
bool needsLogScale(CurveValues, double low, double high);

} // namespace ringside
