// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_plan.h"

namespace ringside {

/// Prints the fields that follow the varied ones, for each architecture. For `start`, see
/// startAdapting().
void reportSweepAdaptation(const SweepPlan&, const Scenario& start);

} // namespace ringside
