// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/rows.h"

#include <QString>

namespace ringside {

/// "processes woke up late"; empty for none.
QString disturbanceText(Disturbance);
/// The same for an id of a table's cell.
QString disturbanceText(std::string_view id);

} // namespace ringside
