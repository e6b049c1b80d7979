// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/adaptation.h"
#include "engine/sweep/sweep_plan.h"

namespace ringside {

/// Prints the fields that --adapt changes for each architecture, or warns that it would change
/// them. `assigned` are the fields of --set.
void reportSweepAdaptation(const SweepPlan&, const PathSet& assigned);

} // namespace ringside
