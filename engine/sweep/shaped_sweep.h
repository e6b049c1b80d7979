// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_plan.h"

#include <vector>

namespace ringside {

/// For sweepPoints(): moves the points that shaped links cannot reproduce to `skipped`, which may
/// be null, and gives the others their duration. Throws ScenarioError if none remains, or if the
/// plan also asks for another kind of run.
void keepShapeablePoints(
    const SweepPlan& plan, std::vector<SweepPoint>& points, std::vector<SkippedPoint>* skipped);

} // namespace ringside
