// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/stage/node_card.h"

namespace ringside {

/// The groups and links of a split model. `frame` is the style of the legend.
void paintGridGround(
    QPainter&, const StageStyle& marks, const StageStyle& frame, const StageLayout&);

} // namespace ringside
