// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/stage/stage_key.h"
#include "views/stage/node_card.h"

namespace ringside {

/// Draws the entries in the layout's key rows from `start` on, where x counts pixels and y rows.
/// Entries that do not fit are left out. Without a painter it only measures. Returns where the next
/// one would start.
QPointF paintKeyEntries(
    QPainter*, const StageStyle&, const StageLayout&, const std::vector<KeyEntry>&, QPointF start);

} // namespace ringside
