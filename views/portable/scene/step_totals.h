// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scenes.h"

namespace ringside {

/// The height of drawStepTotals(), in lines.
inline constexpr double stepTotalsLines = 2.8;

/// Two bars on one time axis, at the top of a pipeline's scene: the mean steps of the baseline
/// and of the pipeline. Both begin with their computation, so that the baseline's sending
/// stands above the pipeline's idle time. `axis` has the length of the longer step.
void drawStepTotals(StageScene&, const SceneInput&, const BaselineStep&, const QRectF& axis);

} // namespace ringside
