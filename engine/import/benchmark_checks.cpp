// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/benchmark_checks.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <span>
#include <utility>

namespace ringside {

namespace {

/// Bandwidths have two decimals, or one from 1000 GB/s.
double bandwidthRounding(double bandwidth) {
    return bandwidth < 1000 ? 0.00501 : 0.0501;
}

/// Bounds on busbw / algbw, which is 2(n-1)/n for an allreduce of n workers and at most 1 for
/// other collectives.
struct BusRatio {
    static constexpr double tolerance = 0.002;

    explicit BusRatio(std::span<const BenchmarkRow> table) {
        std::vector<std::pair<double, double>> rows;
        rows.reserve(table.size());
        for (const BenchmarkRow& row : table)
            rows.emplace_back(row.algorithmBandwidth, row.busBandwidth);
        std::ranges::sort(rows, std::greater());
        for (const auto& [algorithm, bus] : rows) {
            const double rounding = bandwidthRounding(std::max(algorithm, bus));
            const double from = (bus - rounding) / (algorithm + rounding);
            const double to = (bus + rounding) / (algorithm - rounding);
            if (algorithm < rounding || from > high || to < low)
                break;
            low = std::max(low, from);
            high = std::min(high, to);
        }
    }
    bool overlaps(double from, double to) const {
        return to > low - tolerance && from < high + tolerance;
    }
    bool allows(int workers) const { return overlaps(2 - 2.0 / workers, 2 - 2.0 / workers); }
    bool provesAllreduce() const { return low > 1.1; }
    int minWorkers() const { return int(std::ceil(2 / std::max(2 - low, 1e-6))); }
    int maxWorkers() const { return int(2 / std::max(2 - high, 1e-6)); }

    double low = 0, high = 2;
};

bool matchesBandwidth(const BenchmarkRow& row, double timeFactor) {
    constexpr double timeRounding = 0.12; // "0.005" ms has only one significant digit
    const double bandwidth = row.bytes / (row.seconds * timeFactor) / 1e9;
    return std::abs(bandwidth - row.algorithmBandwidth)
        <= bandwidthRounding(bandwidth) + timeRounding * row.algorithmBandwidth;
}

bool hasValidation(const BenchmarkRun& run, RowValidation validation) {
    return std::ranges::count(run.rows, validation, &BenchmarkRow::validation) > 0;
}

/// Empty if the columns fit an allreduce.
std::string collectiveInColumns(const BenchmarkRun& run, const BusRatio& ratio) {
    const BenchmarkRow& row = *std::ranges::max_element(run.rows, {}, &BenchmarkRow::bytes);
    const bool reduces = std::ranges::any_of(run.rows, [](const BenchmarkRow& other) {
        return !other.operation.empty() && other.operation != "none";
    });
    if (ratio.provesAllreduce() && row.operation != "none")
        return {};
    if (row.hasRoot)
        return reduces ? "reduce_perf" : "broadcast_perf / gather_perf / scatter_perf";
    // These collectives count the elements of one rank's chunk.
    const int typeBytes = ncclTypeBytes(row.type);
    const bool countsChunk = typeBytes > 0 && row.bytes > 1.5 * typeBytes * row.elements;
    if (countsChunk || (ratio.low > 0 && ratio.high < 0.99))
        return reduces ? "reduce_scatter_perf" : "all_gather_perf / alltoall_perf";
    if (hasValidation(run, RowValidation::OutOfPlaceOnly)
        || (run.workers > 2 && ratio.low > 0 && ratio.high < 1.1))
        return "sendrecv_perf";
    if (row.operation == "none" || (!reduces && !run.hasOperationColumn))
        return "all_gather_perf / alltoall_perf / sendrecv_perf";
    return {};
}

std::string otherOsuCollective(BenchmarkRun& run) {
    if (!run.name.empty()) {
        const bool allreduce = run.name.find("Allreduce") != run.name.npos
            && run.name.find("Non-blocking") == run.name.npos;
        return allreduce ? "" : run.name;
    }
    if (run.command.empty())
        run.notes.push_back({ImportIssue::AssumedAllreduce});
    return run.command == "osu_allreduce" ? "" : run.command;
}

int workersFromRatio(BenchmarkRun& run, const BusRatio& ratio, int given) {
    const int low = ratio.minWorkers(), high = ratio.maxWorkers();
    if (given > 0 && (given == run.workers || low > high || ratio.allows(given)))
        return given;
    if (low == high) {
        run.notes.push_back({ImportIssue::InferredWorkers, {low}});
        return low;
    }
    const int guess = int(std::bit_floor(unsigned(high)));
    if (guess < low || high > 1.2 * low) {
        if (given > 0)
            return given;
        throw ImportError(ImportIssue::WorkersNeeded, {run.path});
    }
    run.notes.push_back({ImportIssue::GuessedWorkers, {low, high, guess}});
    return guess;
}

} // namespace

std::vector<BenchmarkRun> splitJoinedTables(BenchmarkRun run) {
    const std::vector<BenchmarkRow> rows = std::exchange(run.rows, {});
    std::vector<BenchmarkRun> runs{run};
    double low = 0, high = 2;
    for (auto begin = rows.begin(); begin != rows.end();) {
        auto end = std::next(begin);
        while (end != rows.end() && end->bytes > std::prev(end)->bytes)
            ++end;
        const BusRatio ratio(std::span<const BenchmarkRow>(begin, end));
        if (!ratio.overlaps(low, high)) {
            runs.emplace_back().path = run.path;
            low = 0;
            high = 2;
        }
        low = std::max(low, ratio.low);
        high = std::min(high, ratio.high);
        runs.back().rows.insert(runs.back().rows.end(), begin, end);
        begin = end;
    }
    return runs;
}

void checkBenchmarkTimes(BenchmarkRun& run) {
    if (run.isOsu)
        return;
    const auto matches = [&run](double factor) {
        return std::ranges::count_if(
            run.rows, [factor](const BenchmarkRow& row) { return matchesBandwidth(row, factor); });
    };
    // Any longer unit matches an algbw of 0.00, so another unit must match most of the rest.
    const auto informative = std::ranges::count_if(
        run.rows, [](const BenchmarkRow& row) { return row.algorithmBandwidth > 0; });
    const auto uninformative = std::ssize(run.rows) - informative;
    constexpr std::pair<double, const char*> units[]{{1e-6, "us"}, {1e-3, "ms"}, {1, "s"}};
    for (const auto& [unit, name] : units) {
        const double factor = unit / run.timeUnit;
        if (matches(factor) > matches(1) && 2 * (matches(factor) - uninformative) >= informative) {
            for (BenchmarkRow& row : run.rows)
                row.seconds *= factor;
            run.notes.push_back({ImportIssue::InferredTimeUnit, {std::string(name)}});
            break;
        }
    }
    const auto mismatches = std::ssize(run.rows) - matches(1);
    if (mismatches == 0)
        return;
    if (2 * mismatches > informative)
        return run.notes.push_back({ImportIssue::InconsistentTimes, {run.path}});
    std::erase_if(run.rows, [](const BenchmarkRow& row) { return !matchesBandwidth(row, 1); });
    run.notes.push_back({ImportIssue::InconsistentRows, {run.path, mismatches}});
}

std::string otherCollective(BenchmarkRun& run) {
    if (run.isOsu)
        return otherOsuCollective(run);
    if (!run.name.empty() && run.name != "all_reduce_perf")
        return run.name;
    if (run.rows.empty())
        return {};
    const BusRatio ratio(run.rows);
    const std::string other = collectiveInColumns(run, ratio);
    if (!run.name.empty()) // the name settles what the columns can only suggest
        return other == "sendrecv_perf" || other == "reduce_perf" ? "" : other;
    const bool commandIsOther = !run.command.empty() && run.command != "all_reduce_perf";
    if (commandIsOther && (!other.empty() || !ratio.provesAllreduce()))
        return run.command;
    // Without validation, sendrecv_perf on two workers prints the same columns.
    if (run.command.empty() && !ratio.provesAllreduce() && !hasValidation(run, RowValidation::Both))
        run.notes.push_back({ImportIssue::AssumedAllreduce});
    return other;
}

void resolveBenchmarkWorkers(BenchmarkRun& run, int given) {
    const BusRatio ratio(run.rows);
    if (run.workers > 0 && ratio.allows(run.workers)) { // people often shorten the list of ranks
        if (run.isOsu)
            run.notes.push_back({ImportIssue::LauncherWorkers, {run.workers}});
        return;
    }
    run.workers = workersFromRatio(run, ratio, given);
    if (!ratio.allows(run.workers))
        run.notes.push_back({ImportIssue::InconsistentWorkers, {run.workers}});
}

} // namespace ringside
