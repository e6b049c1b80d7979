// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <string>

namespace ringside {

/// How `advise` and `whatif` treat the scenario's plans and random times, one line each.
std::string adviceNotes(const Scenario& scenario);
/// "epoch time" or "time per 256 sequences".
std::string timeHeading(const Scenario&);

} // namespace ringside
