// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/events.h"

#include <optional>
#include <span>

namespace ringside {

/// The row of the record that says so.
ChangeEvent changeEvent(const PlannedChange&);
/// And back; nullopt where the row tells of something else, or comes from a file without such
/// facts.
std::optional<PlannedChange> plannedChange(const ChangeEvent&);
/// Makes the scenario of a run repeat it: settings that were changed by hand become planned
/// changes, and freezes and cuts that were resolved become planned faults.
void repeatChanges(Scenario&, std::span<const ChangeEvent>);

} // namespace ringside
