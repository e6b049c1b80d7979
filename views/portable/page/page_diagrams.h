// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/schema/json_text.h"
#include "views/portable/moment/round_slice.h"

namespace ringside {

/// The schedule and memory diagrams of a step as resources/page/diagrams.js reads them; 0 if the
/// run has none.
nlohmann::json pageDiagrams(const Scenario&, const RoundSlice&);

} // namespace ringside
