// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/stage/stage_layout.h"

namespace ringside {

/// Fits any number of racks into the layout's body: a grid of untitled boxes with a dot per worker.
void placeInRackGrid(StageLayout& layout);

} // namespace ringside
