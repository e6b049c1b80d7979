// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QFont>
#include <QRectF>

namespace ringside {

/// Where and how the panel of bars or workers is painted.
struct PanelPlace {
    QRectF area; ///< the most that it may take
    QFont font;
    Theme theme;
};

} // namespace ringside
