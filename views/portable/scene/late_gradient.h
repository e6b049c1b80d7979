// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/value_cells.h"

namespace ringside {

class SendBuffers;

/// A gradient that eager-SGD skipped, followed to the round that adds it.
struct LateGradientPath {
    Rank worker = 0;
    Step firstSkipped = 0; ///< the rounds from here on get a zero from the worker
    std::optional<Step> added; ///< none if it is discarded, or the record ends before
    bool joinsFreshOne = false; ///< in that round
    QStringList sentence; ///< the longest wording first
};

/// Of a worker that the round skips, or else of a stale gradient in it.
std::optional<LateGradientPath> lateGradientOf(const SendBuffers&, Step round);
/// "W3:  ✕ step 22: 0   ✕ step 23: 0   ● step 24: stale", with a frame around `round`.
void drawLateGradient(const ValueCells&, const LateGradientPath&, Step round, const QRectF& line);

} // namespace ringside
