// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/value_cells.h"

namespace ringside {

/// Writes out the addition of one chunk as it proceeds: "D  9 + 7 + 1 + 6 = 23  at W3". Returns the
/// same for screen readers; empty without numbers.
QString drawWrittenSum(
    const ValueCells&, const ChunkExchange&, int chunk, const QString& name, const QRectF& line);

} // namespace ringside
