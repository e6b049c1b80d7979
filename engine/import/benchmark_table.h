// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/benchmark_run.h"
#include "engine/scenario/scenario.h"

namespace ringside {

/// Combines the allreduce runs of one worker count. `workers`, unless 0, selects that count and
/// applies to runs that state none. Throws ImportError.
AllreduceTable benchmarkTable(std::vector<BenchmarkRun> runs, int workers, ImportNotes& notes);

} // namespace ringside
