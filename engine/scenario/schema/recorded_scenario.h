// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// As scenarioFromJson, of a run that was recorded: what is refused today may have been allowed
/// then.
Scenario scenarioOfRecord(std::string_view text);

} // namespace ringside
