// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/stage/node_card.h"
#include "views/stage/stage_captions.h"

#include <vector>

namespace ringside {

/// A worker's memory as one bar: its length is the whole model, or the most that the worker holds
/// in the round, if that is more. Own share solid, gathered weights pale (what is still to come:
/// empty), gradient striped; a pin at the most in a step.
void paintMemoryBar(QPainter&, const StageStyle&, const QRectF& box, const Holding&);

/// The key is so high, and wants to be so wide.
double memoryKeyHeight(const StageStyle&, const std::vector<MemoryRow>&);
void paintMemoryKey(
    QPainter&, const StageStyle&, const QPointF& topCentre, const std::vector<MemoryRow>&);
double memoryKeyWidth(const StageStyle&, const std::vector<MemoryRow>&);

} // namespace ringside
