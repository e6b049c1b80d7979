// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/benchmark_run.h"

#include <utility>

namespace ringside {

void BenchmarkRun::setGroups(const std::map<int, int>& groupByRank) {
    std::map<int, int> sizes;
    for (const auto& [rank, group] : groupByRank)
        ++sizes[group];
    if (sizes.size() < 2)
        return;
    workers = sizes[groupByRank.begin()->second]; // the first rank prints the table
    notes.push_back({ImportIssue::SplitGroups, {sizes.size()}});
}

int ncclTypeBytes(std::string_view name) {
    constexpr std::pair<std::string_view, int> types[]{{"float", 4}, {"half", 2}, {"double", 8},
        {"bfloat16", 2}, {"bfloat", 2}, {"float16", 2}, {"float32", 4}, {"float64", 8}, {"char", 1},
        {"int", 4}, {"uint", 4}, {"int8", 1}, {"uint8", 1}, {"int32", 4}, {"uint32", 4},
        {"int64", 8}, {"uint64", 8}};
    for (const auto& [type, bytes] : types)
        if (name == type)
            return bytes;
    return name.starts_with("f8e") || name.starts_with("fp8") || name.starts_with("float8")
            || name == "bfloat8"
        ? 1
        : 0;
}

std::string ncclTestName(std::string_view program) {
    program.remove_prefix(program.rfind('/') + 1);
    if (program.ends_with("_mpi"))
        program.remove_suffix(4);
    return std::string(program.ends_with("_perf") ? program.substr(0, 60) : std::string_view());
}

} // namespace ringside
