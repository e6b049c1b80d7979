// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/rows.h"

#include <string>

namespace ringside {

/// The slowdown, and the measured epoch time beside the model's. Empty without shaped links.
std::string shapingLines(const RunRow&);

} // namespace ringside
