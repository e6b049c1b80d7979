// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/benchmark_run.h"
#include "engine/import/chunk_reader.h"

#include <string_view>
#include <vector>

namespace ringside {

/// Whether JSON text has the keys that rccl-tests or nccl-tests write.
bool hasBenchmarkKeys(std::string_view text);

/// The tables in the JSON output of rccl-tests (one object per line, or a list) or nccl-tests.
/// Throws ImportError if there is none.
std::vector<BenchmarkRun> readJsonBenchmarks(ChunkReader& reader, ImportNotes& notes);

} // namespace ringside
