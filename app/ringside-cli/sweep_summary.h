// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_table.h"

namespace ringside {

/// The means of a sweep as a table for the terminal, with a note if the runs did unequal work.
std::string meansTable(const SweepPlan&, const std::vector<SweepMean>&);

/// The grid points that were not run, each with its reason.
std::string skippedLines(const SweepPlan&, const std::vector<SkippedPoint>&);

} // namespace ringside
