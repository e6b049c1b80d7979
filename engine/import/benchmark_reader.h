// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/chunk_reader.h"
#include "engine/import/import_note.h"

#include <string>
#include <string_view>
#include <vector>

namespace ringside {

struct BenchmarkRow {
    double bytes = 0, seconds = 0;
    std::string type, operation; ///< "float", "sum"; empty if not printed
    // nccl-tests only:
    double elements = 0;
    double algorithmBandwidth = 0, busBandwidth = 0; ///< in GB/s, rounded to 0.01
    bool hasRoot = false;
};

/// One table that a benchmark printed.
struct BenchmarkRun {
    std::string path;
    std::string name; ///< of the program, or OSU's title; empty if not stated
    bool isOsu = false;
    int workers = 0; ///< 0 if not stated
    std::vector<BenchmarkRow> rows;
};

bool looksLikeBenchmark(std::string_view text);

/// The tables in the output of nccl-tests or the OSU Micro-Benchmarks, for any collective. Throws
/// ImportError if there is none.
std::vector<BenchmarkRun> readBenchmarks(ChunkReader& reader, ImportNotes& notes);

} // namespace ringside
