// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"
#include "views/portable/stage/card_look.h"

namespace ringside {

/// A node filled with the colour of its activity, with its name, an icon and a diagram of what it
/// holds. Smaller styles leave out the diagram, then the name. `progress` is that of its
/// computation.
void drawCard(StageScene&, const StageLayout&, const CardLook&, double progress);
/// What a node has outside its card: its places in a double tree, and its contribution.
void drawCardExtras(StageScene&, const StageLayout&, const CardLook&);

} // namespace ringside
