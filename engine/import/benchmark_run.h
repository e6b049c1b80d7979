// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/import_note.h"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// The halves of a row for which nccl-tests counted wrong results.
enum class RowValidation : std::uint8_t { None, OutOfPlaceOnly, Both };

struct BenchmarkRow {
    double bytes = 0, seconds = 0;
    std::string type, operation; ///< "float", "sum"; empty if not printed
    // nccl-tests only:
    double elements = 0;
    double algorithmBandwidth = 0, busBandwidth = 0; ///< in GB/s, rounded
    bool hasRoot = false;
    RowValidation validation = RowValidation::None;

    bool isPlausible() const {
        return bytes > 0 && bytes <= 1e13 && seconds >= 1e-9 && seconds <= 3600;
    }
};

/// One table that a benchmark printed.
struct BenchmarkRun {
    std::string path;
    std::string name; ///< as the program printed it, or OSU's title; empty if not stated
    std::string
        command; ///< the program in the last command line, which may belong to another table
    bool isOsu = false;
    bool hasOperationColumn = false;
    int workers = 0; ///< 0 if not stated
    double timeUnit = 1e-6; ///< in seconds, according to the heading
    std::vector<BenchmarkRow> rows;
    ImportNotes notes; ///< reported only if the table is used

    /// With NCCL_TESTS_SPLIT, each group of ranks runs its own collective.
    void setGroups(const std::map<int, int>& groupByRank);
};

/// The size of a data type of nccl-tests; 0 if `name` is not one.
int ncclTypeBytes(std::string_view name);

/// "all_reduce_perf" for "./build/all_reduce_perf_mpi"; empty for other programs.
std::string ncclTestName(std::string_view program);

} // namespace ringside
