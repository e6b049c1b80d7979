// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QIcon>

namespace ringside {

/// Side of the icons, in pixels.
inline constexpr int discSize = 30;
/// A letter or number in a disc, filled with `hue`, or hollow when that is not valid; as a button's
/// icon it is filled while the button is down.
QIcon discIcon(const QString& text, const Theme& theme, const QColor& hue, double devicePixelRatio);
QIcon discButtonIcon(
    const QString& text, const Theme& theme, const QColor& hue, double devicePixelRatio);

} // namespace ringside
