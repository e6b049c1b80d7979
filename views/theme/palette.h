// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QPalette>

namespace ringside {

QPalette paletteOf(const Theme& theme);

} // namespace ringside
