// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QPainter>

namespace ringside {

/// The fill of a straggler's label.
QColor stragglerColour(const Theme& theme);

/// Draws the name of a row, left-aligned in `rect`, in the painter's font. A straggler's name is
/// inverted on a filled label, so that it stands out without colour too.
void paintRowName(
    QPainter& painter, const QRectF& rect, const QString& name, bool straggler, const Theme& theme);

} // namespace ringside
