// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/trace/time_part.h"

class QPainter;

namespace ringside {

struct Theme;
struct TimelineLayout;
struct TimelineScene;

/// Fades the lanes except for one part of their time, and outlines that part. Where intervals are
/// too narrow to see, waits are not told apart by cause.
void paintHighlight(QPainter&, const TimelineScene&, const TimelineLayout&, const Theme&, TimePart);

} // namespace ringside
