// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/benchmark_table.h"

#include "engine/import/benchmark_checks.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>

namespace ringside {

namespace {

std::vector<BenchmarkRun> allreduceRuns(std::vector<BenchmarkRun> tables, ImportNotes& notes) {
    const std::string path = tables.front().path;
    std::vector<BenchmarkRun> runs;
    std::set<std::string> others;
    for (BenchmarkRun& table : tables)
        for (BenchmarkRun& run : splitJoinedTables(std::move(table))) {
            checkBenchmarkTimes(run);
            if (const std::string other = otherCollective(run); !other.empty())
                others.insert(other);
            else if (!run.rows.empty())
                runs.push_back(std::move(run));
        }
    if (runs.empty())
        throw ImportError(others.empty() ? ImportIssue::NoRows : ImportIssue::OtherBenchmark,
            {path, shortList(others)});
    if (!others.empty())
        notes.push_back({ImportIssue::SkippedBenchmark, {shortList(others)}});
    return runs;
}

/// Gradients are sums of floats, so those rows are preferred.
void keepOneType(std::vector<BenchmarkRow>& rows, ImportNotes& notes) {
    const auto isSum
        = [](const BenchmarkRow& row) { return row.operation.empty() || row.operation == "sum"; };
    const BenchmarkRow best = *std::ranges::max_element(rows, {}, [&](const BenchmarkRow& row) {
        return std::pair(isSum(row), row.type == "float" || row.type == "MPI_FLOAT");
    });
    const auto differs = [&](const BenchmarkRow& row) {
        return row.type != best.type
            || (!row.operation.empty() && row.operation != best.operation && !isSum(row));
    };
    if (std::erase_if(rows, differs) > 0)
        notes.push_back({ImportIssue::SeveralTypes,
            {best.type + (best.operation.empty() ? "" : ' ' + best.operation)}});
}

std::vector<std::pair<double, double>> medianTimes(
    const std::vector<BenchmarkRow>& rows, ImportNotes& notes) {
    std::map<double, std::vector<double>> bySize;
    for (const BenchmarkRow& row : rows)
        bySize[row.bytes].push_back(row.seconds);
    if (bySize.size() < rows.size())
        notes.push_back({ImportIssue::RepeatedSizes});
    std::vector<std::pair<double, double>> medians;
    for (auto& [bytes, times] : bySize) {
        std::ranges::sort(times);
        const double median = (times[times.size() / 2] + times[(times.size() - 1) / 2]) / 2;
        medians.emplace_back(bytes, std::round(median * 1e12) / 1e12);
    }
    constexpr std::size_t maxRows = 1000;
    if (medians.size() > maxRows) {
        notes.push_back({ImportIssue::ThinnedRows, {maxRows, medians.size()}});
        for (std::size_t i = 0; i < maxRows; ++i)
            medians[i] = medians[i * (medians.size() - 1) / (maxRows - 1)];
        medians.resize(maxRows);
    }
    return medians;
}

} // namespace

AllreduceTable benchmarkTable(std::vector<BenchmarkRun> runs, int workers, ImportNotes& notes) {
    runs = allreduceRuns(std::move(runs), notes);
    std::set<int> counts;
    for (BenchmarkRun& run : runs) {
        resolveBenchmarkWorkers(run, workers);
        if (run.workers > 1)
            counts.insert(run.workers);
    }
    if (counts.empty())
        throw ImportError(ImportIssue::OneWorker, {runs.front().path});
    if (workers == 0 && counts.size() > 1)
        throw ImportError(ImportIssue::SeveralWorkerCounts, {shortList(counts)});
    if (workers > 0 && !counts.contains(workers))
        throw ImportError(ImportIssue::OtherWorkerCount, {shortList(counts), workers});
    AllreduceTable table{workers > 0 ? workers : *counts.begin(), {}};
    std::vector<BenchmarkRow> rows;
    std::set<std::string> programs, reported;
    for (BenchmarkRun& run : runs)
        if (run.workers == table.workers) {
            std::ranges::move(run.rows, std::back_inserter(rows));
            programs.insert(run.isOsu ? "OSU" : "nccl-tests");
            for (const ImportNote& note : run.notes)
                if (reported.insert(note.text()).second)
                    notes.push_back(note);
        }
    keepOneType(rows, notes);
    table.rows = medianTimes(rows, notes);
    notes.push_back({ImportIssue::Table,
        {shortList(programs), table.workers, {table.rows.front().first, Unit::Bytes},
            {table.rows.back().first, Unit::Bytes}, table.rows.size()}});
    return table;
}

} // namespace ringside
