// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/stage/node_card.h"

namespace ringside {

/// A small label on a card's edge, ending at `right`.
void paintPill(QPainter&, const StageStyle&, const QPointF& right, const QString& words,
    const QColor& ground, const QColor& ink);
/// The label of an injected fault. It is dark, unlike that of a straggler.
void paintDamage(QPainter&, const StageStyle&, const QPointF& left, bool centred, const NodeFrame&);
/// All labels on a card's edges: straggler, role, machine, fault, pending gradients and messages.
void paintPills(QPainter&, const StageStyle&, const QRectF& card, const NodeFrame&);

} // namespace ringside
