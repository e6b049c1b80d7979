// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/scene_context.h"
#include "views/portable/scene/scene.h"
#include "views/portable/scene/step_bars.h"

namespace ringside {

struct RoundSlice;

/// What changes while the bars stay.
struct StepBarsMoment {
    std::optional<double> cursor; ///< a share of the setup's bar; see cursorOnBar()
    bool omitsBars = false; ///< the animation has both steps; see baselineStepOf()
};

struct StepBarsScene {
    StageScene scene; ///< the names and the times have the inks Baseline and Setup
    QRectF ownBar = {}; ///< where the cursor moves
};

/// In lines of text: the least that it needs, and the most that it uses.
std::pair<double, double> stepBarsLines(bool omitsBars);

StepBarsScene stepBarsScene(
    const StepBars&, const StepBarsMoment&, const QRectF& area, double textSize);
/// Only for a pipeline whose step has the same samples as the baseline's.
std::optional<BaselineStep> baselineStepOf(const StepBars&);
Ink inkOfState(NodeState);
/// Where a moment of a recorded step lies on the bar. None if the bar has only means.
std::optional<double> cursorOnBar(const StepBar&, const RoundSlice&, Time);
/// The same as sentences, for screen readers.
QString stepBarsDescription(const StepBars&);

} // namespace ringside
