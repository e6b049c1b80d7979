// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/schema/json_text.h"
#include "views/portable/stage/stage_key.h"

namespace ringside {

/// The entries of a key after the three states, which all keys share.
nlohmann::json keyData(const std::vector<KeyEntry>&);
/// The colours' names, and the icons and key entries that do not depend on a scenario.
nlohmann::json sharedSymbols();

} // namespace ringside
