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
    QString whyFaster = {}; ///< see realLinkRemark()
    QString whyLeftOut = {}; ///< it then counts neither for the error nor for the order
};

/// For a chart: "Model error at 12 points: median 2 %, worst 11 %; the predicted order held", and
/// what is left out. Fewer than three points give no error.
QString modelErrorText(std::span<const ModelTestPoint>);

/// The model's error, and whether the order of the curves held wherever their predictions differ by
/// over a tenth.
SetupAnswer modelTestAnswer(std::span<const ModelTestPoint>);

} // namespace ringside
