// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

#include <span>

namespace ringside {

class RunStore;

/// The pipeline schedule of one step of each run, one below the other on one time axis. Without
/// `step`, or if a run no longer has its rows, that is the last complete one.
Figure scheduleFigure(std::span<const RunStore* const> runs, std::optional<Step> step = {});
/// The same for memory per worker during that step, on one scale.
Figure memoryOverTimeFigure(std::span<const RunStore* const> runs, std::optional<Step> step = {});
/// Whether those charts can show the run.
bool hasStepDiagram(const RunStore&);

} // namespace ringside
