// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/cause_text.h"
#include "views/portable/scene/scene.h"

namespace ringside {

/// In lines of text.
inline constexpr double decidingHeight = 2.9;

/// The quantity above its two values in large type, which have the inks Baseline and Setup.
/// `corner`: the width at the right of the first line that stays free.
StageScene decidingScene(
    const DecidingComparison&, const QRectF& area, double textSize, double corner = 0);

} // namespace ringside
