// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/benchmark_run.h"
#include "engine/import/chunk_reader.h"

#include <string_view>
#include <vector>

namespace ringside {

bool looksLikeBenchmark(std::string_view text);

/// The tables in the text output of nccl-tests or the OSU Micro-Benchmarks, for any collective.
/// Throws ImportError if there is none.
std::vector<BenchmarkRun> readBenchmarks(ChunkReader& reader, ImportNotes& notes);

} // namespace ringside
