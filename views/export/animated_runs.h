// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "views/export/stage_animation.h"
#include "views/portable/moment/frame_annotator.h"
#include "views/portable/moment/round_slice.h"

#include <QString>

#include <memory>
#include <string>
#include <vector>

namespace ringside {

/// One of the runs that a video or slides show side by side.
struct AnimatedRun {
    std::string file;
    QString name; ///< empty: that of its architecture
    Time origin; ///< its own time at which the shared clock is at 0

    /// Set by readAnimatedSteps(), which reads the first four only once.
    Scenario scenario;
    std::shared_ptr<const FrameAnnotator> annotator;
    std::vector<Time> stepEnds;
    Step typicalStep = 0;
    std::vector<RoundSlice> slices;
};

/// Reads all but the steps themselves. Blocks. Throws FileError.
void readAnimatedRuns(std::vector<AnimatedRun>& runs);
/// Reads these steps of the first run, as far as it has them, and the steps of the other runs that
/// overlap them on the shared clock. Blocks. Throws FileError, and ScenarioError if another run has
/// over 1000 such steps.
void readAnimatedSteps(std::vector<AnimatedRun>& runs, Step first, Step last);

/// The steps that have been read, from left to right.
StageAnimation animationOf(const std::vector<AnimatedRun>& runs, const AnimationStyle& style);

} // namespace ringside
