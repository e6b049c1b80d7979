// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/stage/stage_layout.h"

namespace ringside {

/// Lays out a split model: stages from left to right, tensor ranks as rows, replicas as groups.
/// Long rows are folded. Cards have at most `maxScale`. Returns false, and changes nothing, unless
/// the scenario has a valid split over several workers.
bool placeInGrid(StageLayout&, const Scenario&, double maxScale);

} // namespace ringside
