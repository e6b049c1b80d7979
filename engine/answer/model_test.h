// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/setup_answer.h"

#include <span>

namespace ringside {

/// An epoch time from a clock, and the model's time for it.
struct ModelTestPoint {
    QString curve;
    int workers = 0;
    double measuredSeconds = 0, modelSeconds = 0;
    double slowdown = 0; ///< 0 without shaped links
    bool wasHostBusy = false;
    QString whyFaster = {}; ///< see realLinkRemark()
};

/// Whether over a quarter of the points were disturbed. The GUI's own drawing can disturb single
/// ones, because a run may last only half a second.
bool wasMeasuredWhileBusy(std::span<const ModelTestPoint>);

/// "Model error at 12 points: median 2 %, worst 11 %"; empty with fewer than three points.
QString modelErrorText(std::span<const ModelTestPoint>);

/// The model's error, and whether the order of the curves held wherever their predictions differ by
/// over a tenth. A busy computer gives no verdict on the order. There must be at least one point.
SetupAnswer modelTestAnswer(std::span<const ModelTestPoint>);

} // namespace ringside
