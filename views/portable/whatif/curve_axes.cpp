// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/whatif/curve_axes.h"

#include <algorithm>
#include <cmath>

namespace ringside {

FigureAxis sliderAxis(Slider slider, double low, double high, int ticks) {
    constexpr double maxLinear = 12;
    const SliderInfo& info = infoOf(slider);
    if ((info.isWhole || slider == Slider::Straggler) && low <= high
        && (high <= maxLinear || info.low == 0))
        return {.low = std::floor(low), .high = std::max(std::floor(low) + 1, std::ceil(high))};
    return powerAxis(low, high, info.isWhole ? 2 : 10, ticks);
}

bool isTimeResult(WhatIfResult result) {
    return !isShareResult(result) && result != WhatIfResult::Throughput
        && result != WhatIfResult::Memory;
}

bool isShareResult(WhatIfResult result) {
    return result == WhatIfResult::Efficiency || result == WhatIfResult::IdleShare;
}

CurveValues curveValuesOf(WhatIfResult result) {
    return isShareResult(result) ? CurveValues::Shares : CurveValues::Results;
}

} // namespace ringside
