// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/charts/panel_place.h"
#include "views/portable/scene/step_bars_scene.h"

class QPainter;

namespace ringside {

struct SetupAnswer;

/// Smaller than the font if the bars would otherwise exceed this height.
double stepBarsTextSize(double heightLimit, int fontPixels);
/// `bars` may be null.
double stepBarsHeight(const StepBars* bars, double heightLimit, double textSize);
/// In the colours of the answer's two setups. Any thread.
void paintStepBars(QPainter&, const StepBars&, const StepBarsMoment&, const SetupAnswer&,
    const PanelPlace&, double textSize);

} // namespace ringside
