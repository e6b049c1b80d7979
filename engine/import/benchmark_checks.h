// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/benchmark_run.h"

#include <string>
#include <vector>

// The columns of nccl-tests are redundant: algbw is size / time, busbw / algbw depends only on the
// collective and the worker count, and size / count on the collective and the type. These functions
// compare them with each other and with the headings, and add their findings to the run's notes.

namespace ringside {

/// Separates tables of different worker counts or collectives that have no heading between them.
std::vector<BenchmarkRun> splitJoinedTables(BenchmarkRun run);

/// Converts the times to the unit that size / algbw shows, and removes rows that contradict it.
void checkBenchmarkTimes(BenchmarkRun& run);

/// The name of the benchmark, or empty if it measured an allreduce.
std::string otherCollective(BenchmarkRun& run);

/// Sets the worker count. `given` is the user's, or 0. Throws ImportError if it is unknown.
void resolveBenchmarkWorkers(BenchmarkRun& run, int given);

} // namespace ringside
