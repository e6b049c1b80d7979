// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"
#include "views/portable/scene/step_bars.h"

namespace ringside {

struct RoundSlice;

/// What changes while the bars stay.
struct StepBarsMoment {
    std::optional<double> cursor; ///< a share of the setup's bar; see cursorOnBar()
    std::vector<double> waits; ///< each worker's share of the training so far; may be empty
};

struct StepBarsScene {
    StageScene scene;
    /// The name and the time of each side. Their Ink::Text stands for the colour of that setup.
    std::array<StageScene, 2> labels;
    QRectF ownBar = {}; ///< where the cursor moves
};

/// In lines of text.
inline constexpr double minStepBarsHeight = 7.6, fullStepBarsHeight = 10;
/// With the bars of memory, if there are any.
double fullHeightOf(const StepBars&);

/// `corner`: the width at the right of the title that stays free.
StepBarsScene stepBarsScene(
    const StepBars&, const StepBarsMoment&, const QRectF& area, double textSize, double corner = 0);
/// Where a moment of a recorded step lies on the bar. None if the bar has only means.
std::optional<double> cursorOnBar(const StepBar&, const RoundSlice&, Time);
/// The same as sentences, for screen readers.
QString stepBarsDescription(const StepBars&);

} // namespace ringside
