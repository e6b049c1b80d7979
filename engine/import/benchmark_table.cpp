// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/benchmark_table.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <map>
#include <set>

namespace ringside {

namespace {

/// Bounds on busbw / algbw, which is 2(n-1)/n for an allreduce of n workers.
struct BusRatio {
    explicit BusRatio(const BenchmarkRun& run) {
        constexpr double rounding = 0.00501;
        std::vector<BenchmarkRow> rows = run.rows;
        std::ranges::sort(rows, std::greater(), &BenchmarkRow::algorithmBandwidth);
        for (const BenchmarkRow& row : rows) {
            const double from = (row.busBandwidth - rounding) / (row.algorithmBandwidth + rounding);
            const double to = (row.busBandwidth + rounding) / (row.algorithmBandwidth - rounding);
            if (row.algorithmBandwidth < rounding || from > high || to < low)
                break;
            low = std::max(low, from);
            high = std::min(high, to);
        }
    }
    bool allows(int workers) const {
        constexpr double tolerance = 0.002;
        const double ratio = 2 - 2.0 / workers;
        return ratio > low - tolerance && ratio < high + tolerance;
    }
    int minWorkers() const { return int(std::ceil(2 / std::max(2 - low, 1e-6))); }
    int maxWorkers() const { return int(2 / std::max(2 - high, 1e-6)); }

    double low = 0, high = 2;
};

/// Empty for an allreduce. Older nccl-tests do not print their name, so the columns decide.
std::string otherCollective(const BenchmarkRun& run) {
    if (run.isOsu) {
        const bool allreduce = run.name.find("Allreduce") != run.name.npos
            && run.name.find("Non-blocking") == run.name.npos;
        return allreduce ? "" : run.name;
    }
    if (!run.name.empty())
        return run.name == "all_reduce_perf" ? "" : run.name;
    const BusRatio ratio(run);
    const BenchmarkRow& row = run.rows.back();
    const bool reduces = !row.operation.empty() && row.operation != "none";
    if (row.hasRoot && ratio.low < 1.01)
        return reduces ? "reduce_perf" : "broadcast_perf / gather_perf / scatter_perf";
    if (row.operation == "none" || (ratio.low > 0 && ratio.high < 0.99)
        || row.bytes > 8 * row.elements)
        return reduces ? "reduce_scatter_perf" : "all_gather_perf / alltoall_perf";
    return run.workers > 2 && ratio.low > 0 && ratio.high < 1.1 ? "sendrecv_perf" : "";
}

void keepAllreduces(std::vector<BenchmarkRun>& runs, ImportNotes& notes) {
    const std::string path = runs.front().path;
    std::set<std::string> others;
    std::erase_if(runs, [&others](const BenchmarkRun& run) {
        const std::string other = otherCollective(run);
        if (!other.empty())
            others.insert(other);
        return !other.empty() || run.rows.empty();
    });
    if (runs.empty())
        throw ImportError(others.empty() ? ImportIssue::NoRows : ImportIssue::OtherBenchmark,
            {path, shortList(others)});
    if (!others.empty())
        notes.push_back({ImportIssue::SkippedBenchmark, {shortList(others)}});
}

int measuredWorkers(const BenchmarkRun& run, int given, ImportNotes& notes) {
    const BusRatio ratio(run);
    if (run.workers > 0 && ratio.allows(run.workers)) { // people often shorten the list of ranks
        if (run.isOsu)
            notes.push_back({ImportIssue::LauncherWorkers, {run.workers}});
        return run.workers;
    }
    const int low = ratio.minWorkers(), high = ratio.maxWorkers();
    if (given > 0 && (given == run.workers || low > high || ratio.allows(given)))
        return given;
    if (low == high) {
        notes.push_back({ImportIssue::InferredWorkers, {low}});
        return low;
    }
    const int guess = int(std::bit_floor(unsigned(high)));
    if (guess < low || high > 1.2 * low) {
        if (given > 0)
            return given;
        throw ImportError(ImportIssue::WorkersNeeded, {run.path});
    }
    notes.push_back({ImportIssue::GuessedWorkers, {low, high, guess}});
    return guess;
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
    keepAllreduces(runs, notes);
    std::set<int> counts;
    std::map<int, ImportNotes> notesByCount;
    for (BenchmarkRun& run : runs) {
        ImportNotes inferred;
        run.workers = measuredWorkers(run, workers, inferred);
        notesByCount.emplace(run.workers, inferred);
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
    std::ranges::move(notesByCount[table.workers], std::back_inserter(notes));
    std::vector<BenchmarkRow> rows;
    std::set<std::string> programs;
    for (BenchmarkRun& run : runs)
        if (run.workers == table.workers) {
            std::ranges::move(run.rows, std::back_inserter(rows));
            programs.insert(run.isOsu ? "OSU" : "nccl-tests");
        }
    keepOneType(rows, notes);
    table.rows = medianTimes(rows, notes);
    notes.push_back({ImportIssue::Table,
        {shortList(programs), table.workers, {table.rows.front().first, Unit::Bytes},
            {table.rows.back().first, Unit::Bytes}, table.rows.size()}});
    return table;
}

} // namespace ringside
