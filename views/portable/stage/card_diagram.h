// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"
#include "views/portable/stage/card_look.h"

namespace ringside {

/// What a node holds or how far it has come, in the lower part of its card: chunks, steps, or a
/// progress bar. `progress` is that of its computation, and never changes the number of shapes.
void drawCardDiagram(
    StageScene&, const QRectF& box, double scale, const CardLook&, double progress);
/// The same as sectors of a round worker, with its name in the centre.
void drawRoundDiagram(
    StageScene&, const CardPlace&, const CardLook&, double progress, const QString& name);

} // namespace ringside
