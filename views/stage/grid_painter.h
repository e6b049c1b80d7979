// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/stage/node_card.h"
#include "views/stage/stage_captions.h"

namespace ringside {

/// The groups, links and key of a split model. `frame` is the style of the legend.
void paintGridGround(QPainter&, const StageStyle& marks, const StageStyle& frame,
    const StageLayout&, const std::vector<GridKeyEntry>&);

/// One numbered slot per stored micro-batch, or a bar with their count where slots are too narrow.
void paintActivations(QPainter&, const StageStyle&, const QRectF& box, const StoredActivations&);

} // namespace ringside
