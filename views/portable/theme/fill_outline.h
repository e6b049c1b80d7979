// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QColor>

namespace ringside {

/// The colour of a thin outline for a fill whose contrast with the panel is below 3:1; an invalid
/// colour for other fills. Two states are similar in lightness, so the outline of one has 3:1
/// against its own fill: waiting on a light panel, and computing on a dark one.
inline QColor fillOutline(const QColor& fill, const Theme& theme) {
    const double ratio = theme.dark ? 5.5 : fill == theme.waiting ? 4.7 : 3;
    return contrast(fill, theme.panel) >= 3 ? QColor() : theme.legible(fill, ratio);
}

} // namespace ringside
