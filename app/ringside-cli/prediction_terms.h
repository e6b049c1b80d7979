// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-cli/prediction_json.h"

#include <string>
#include <vector>

namespace ringside {

/// What --terms prints for each row: its calculation, and then the terms of its equations or a
/// transformer's worksheet.
std::string termsText(const std::vector<PredictedRow>& rows);

} // namespace ringside
