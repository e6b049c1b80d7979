// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"

namespace ringside {

/// What a network shows at every moment: its racks, groups and trees, and its links at rest.
void drawGround(StageScene&, const Scenario&, const StageLayout&, const std::vector<Link>&);

} // namespace ringside
