// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/value_cells.h"

namespace ringside {

class SendBuffers;

/// Writes out the addition of one chunk as it proceeds: "D  9 + 7 + 1 + 6 = 23  at W3". Returns the
/// same for screen readers; empty without numbers.
QString drawWrittenSum(
    const ValueCells&, const ChunkExchange&, int chunk, const QString& name, const QRectF& line);

/// Two sentences, and a short text in place of both.
struct LateGradientNote {
    QString first, second, brief;
};
/// Where one missing gradient of an eager-SGD round goes, and where one stale gradient comes from.
std::vector<LateGradientNote> lateGradientNotes(const SendBuffers&, Step round);

} // namespace ringside
