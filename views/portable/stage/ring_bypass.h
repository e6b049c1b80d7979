// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/stage_frame.h"
#include "views/portable/stage/stage_layout.h"

namespace ringside {

/// From the nearest point between the ends of the line.
double distanceToLine(const QLineF&, const QPointF&);
/// Whether the ring, closed around its dead workers, runs through the text in its centre.
bool bypassCrossesCentre(const StageLayout&, const StageFrame&);

} // namespace ringside
