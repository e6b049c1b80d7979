// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/stage/node_card.h"

namespace ringside {

/// What a node holds or how far it has come, in the lower part of its card: chunks, steps, or a
/// progress bar.
void paintCardDiagram(QPainter&, const StageStyle&, const QRectF& box, const NodeFrame&);
/// The same as sectors of a round worker, with its name in the centre.
void paintRoundDiagram(
    QPainter&, const StageStyle&, const QRectF& box, const NodeFrame&, const QString& name);

} // namespace ringside
