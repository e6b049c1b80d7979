// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_table.h"

#include <string>
#include <vector>

namespace ringside {

/// Prints how long the runs that `folder` still lacks will take on shaped links. Throws
/// ShapingUnavailable if there are any and this system cannot run them.
void announceShapedSweep(const SweepPlan& plan, const std::vector<SweepPoint>& points,
    const std::optional<std::string>& folder);

/// The measured times beside those of the model, or of the sweep's paper.
std::string shapedSweepTable(const SweepPlan& plan, const std::vector<SweepMean>& means);

/// Names the runs that the means leave out; empty if there are none.
std::string disturbedLines(const SweepPlan&, const std::map<int, std::vector<std::string>>& rows);

} // namespace ringside
