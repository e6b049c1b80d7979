// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_plan.h"

namespace ringside {

/// Whether both plans describe the same runs, apart from the number of seeds.
bool haveSameRuns(const SweepPlan& stored, const SweepPlan& other);

/// Throws ScenarioError if runs are missing in the folder, and new ones would follow other rules
/// than the stored ones. Runs of another `version` must take the same time in today's simulation.
void requireSameRules(const std::string& folder, const SweepPlan&,
    const std::vector<SweepPoint>& points, std::string_view version);

} // namespace ringside
