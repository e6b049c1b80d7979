// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/whatif/curves.h"

#include <optional>
#include <vector>

namespace ringside {

/// Values of the slider, both included.
struct ValueRange {
    double first = 0, last = 0;
};

/// Two curves change their order, by more than their noise on either side.
struct Crossing {
    std::size_t before = 0, after = 0; ///< the curves that are better on each side
    /// A single value where the curves are equal, or else the nearest values with a known order.
    ValueRange where;
    double x = 0, y = 0; ///< where the drawn lines meet

    bool isExact() const { return where.first == where.last; }
};

/// A range in which some curves are better than all others.
struct Lead {
    std::vector<std::size_t> curves; ///< several if nothing tells them apart
    ValueRange range;
};

/// What one curve says about the slider.
struct CurveShape {
    enum class Kind : std::uint8_t {
        Flat,
        Best, ///< within the range
        Saturates, ///< from the first value on, no doubling gains 5 %
        StillGains, ///< the last doubling, from the first value to the last one
    };
    Kind kind = Kind::Flat;
    std::size_t curve = 0;
    ValueRange range;
    double gain = 0; ///< of StillGains, as a fraction
};

/// Where a curve is on the good side of limitOf().
struct LimitRange {
    std::size_t curve = 0;
    std::optional<ValueRange> range; ///< none: nowhere
    std::optional<ValueRange> tight; ///< a wider one in which the model may fit into memory
};

struct CurveAnalysis {
    std::optional<ValueRange> compared; ///< where at least two curves can be compared
    std::vector<Lead> leads; ///< from left to right
    bool hasTies = false; ///< no curve leads at some compared values
    std::vector<Crossing> crossings; ///< of the first curve with the others, and between leads
    std::optional<CurveShape> shape;
    std::vector<LimitRange> limits; ///< of each curve, in place of a shape
    std::vector<double> wanted; ///< further values that would make these findings more precise
};

inline constexpr double minDoublingGain = 0.05;

/// The value that an idle share, an efficiency or a memory need is held against.
std::optional<double> limitOf(WhatIfResult, const Scenario&);

CurveAnalysis analyzeCurves(const WhatIfCurves&);

} // namespace ringside
