// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/stage/node_card.h"

namespace ringside {

/// The labels beside the cards: a straggler's badge, and role, fault and machine. A label that
/// would cover something else wherever it stood is left out.
void paintPills(QPainter&, const StageStyle&, const StageLayout&, const StageFrame&);

/// A scene has no room around its cards, so their labels share a line with its caption.
void paintNotes(QPainter&, const StageStyle&, const StageLayout&, const StageFrame&);

} // namespace ringside
