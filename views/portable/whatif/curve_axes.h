// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/figure/axis_scale.h"
#include "views/portable/figure/figure_axis.h"
#include "views/portable/whatif/what_if_question.h"

namespace ringside {

/// Holds the values `low` to `high`. If it is logarithmic, it has at most `ticks` steps.
FigureAxis sliderAxis(Slider, double low, double high, int ticks);

bool isTimeResult(WhatIfResult);
bool isShareResult(WhatIfResult);
CurveValues curveValuesOf(WhatIfResult);

} // namespace ringside
