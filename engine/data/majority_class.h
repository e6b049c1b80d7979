// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/data/table_file.h"

#include <string>

namespace ringside {

/// A warning if `testAccuracy` is at most one standard error above that of always predicting the
/// largest class. Otherwise, and for regression, it is empty.
std::string majorityClassWarning(const LoadedTable& table, double testAccuracy);

} // namespace ringside
