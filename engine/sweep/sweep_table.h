// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/chance.h"
#include "engine/results/metric_table.h"
#include "engine/sweep/sweep_plan.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ringside {

/// One run as a row of sweep.csv: text by column. Columns of wall time are empty for simulated
/// runs, so that these rows are the same whenever they are made.
std::vector<std::string> sweepColumns(const SweepPlan&);
std::vector<std::string> sweepRow(const SweepPlan&, const SweepPoint&, const RunResult&);
/// Empty where the source has no value.
std::string metricCell(const Metric&, const MetricSource&);

/// sweep.csv (RFC 4180): a row is on the disk before append() returns. A row that was cut off when
/// its writer died is cut away at the next opening.
class SweepTable {
public:
    /// `resume` false: the file must not exist yet. Throws FileError, and ScenarioError when the
    /// table belongs to another sweep.
    SweepTable(const std::string& path, const SweepPlan&, bool resume);
    ~SweepTable();
    SweepTable(const SweepTable&) = delete;

    /// The rows that are there, by number of their run.
    const std::map<int, std::vector<std::string>>& rows() const { return m_rows; }
    void append(const SweepPoint&, std::vector<std::string> row);
    /// Removes the rows of disturbed runs with their files, so that they are measured again.
    void removeDisturbed(const SweepPlan&);

private:
    void openLocked(bool resume);
    void rewrite(const SweepPlan&);
    void readRows(const SweepPlan&);
    void write(const std::string& text);

    std::string m_path;
    std::vector<std::string> m_columns;
    std::map<int, std::vector<std::string>> m_rows;
    int m_descriptor = -1;
};

/// The whole rows of a table that may still grow, by number. Throws FileError, which calls it
/// `table`, when it is of another sweep. `fault`: a sentence about the first row that no sweep
/// wrote; such rows are left out. `folder`: of the run files, for migrateSweepLines().
std::map<int, std::vector<std::string>> rowsOf(std::string_view text, const SweepPlan&,
    const std::string& table, std::string* fault = nullptr,
    const std::optional<std::string>& folder = {});
/// Those of sweep.csv in a sweep's folder; none where it is not there yet.
std::map<int, std::vector<std::string>> sweepRows(const std::string& folder, const SweepPlan&,
    std::string* fault = nullptr, bool readRunFiles = true);
/// Unlike sweepRows(), this does not protect the table, which the sweep may have to rewrite.
std::map<int, std::vector<std::string>> rowsBeforeResuming(
    const std::string& folder, const SweepPlan&);
/// The table as text, with its head.
std::string sweepTableText(const SweepPlan&, const std::map<int, std::vector<std::string>>& rows);

/// The repeats of one grid point and their means.
struct SweepMean {
    std::vector<std::string> values; ///< one an axis
    std::vector<std::uint64_t> repeats; ///< that finished; equal numbers have equal seeds
    std::map<std::string, Estimate> estimates; ///< by column, with 95 % intervals
    /// By column, as many as repeats; NaN: that run has none.
    std::map<std::string, std::vector<double>> samples;
    bool deterministicTiming = false; ///< every seed takes the same time
    std::int64_t globalBatch = 0;
    bool exceedsMemory = false; ///< real GPUs could not run it
    int runs() const { return static_cast<int>(repeats.size()); }
    BySeed bySeed(const std::string& column) const;
    double meanOf(const std::string& column) const; ///< NaN if unknown
    std::pair<double, double> rangeOf(const std::string& column) const; ///< over the runs; the same
    bool hadBusyHost() const; ///< during any run on shaped links
    bool includesStartUp() const; ///< a run on shaped links gave no steady rate
};
/// Ids of results that the code refers to; engine/results/metric_table.cpp defines them.
inline constexpr const char *speedupColumn = "speedup", *sampleSpeedupColumn = "sample_speedup";
inline constexpr const char *lateStreakColumn = "longest_late_streak",
                            *stalenessColumn = "largest_staleness";
inline constexpr const char *neverAppliedColumn = "never_applied_share",
                            *driftColumn = "drift_over_bound",
                            *safeDriftColumn = "drift_over_safe_bound";
inline constexpr const char *targetRoundsColumn = "rounds_to_target",
                            *targetTimeColumn = "time_to_target_s";
inline constexpr const char *slowdownColumn = "shaping_slowdown",
                            *shapedModelColumn = "shaped_model_epoch_s",
                            *hostBusyColumn = "host_busy";
/// A Disturbance's id, or empty. Means leave a disturbed run out.
inline constexpr const char* disturbanceColumn = "disturbance";
/// The values of the grid points that lack a run for that reason, by the reason's id.
std::map<std::string, std::set<std::vector<std::string>>> disturbedPoints(
    const SweepPlan&, const std::map<int, std::vector<std::string>>& rows);
/// An estimate: the speed-up over the first architecture according to shapedModelColumn.
inline constexpr const char* modelSpeedupColumn = "model_speedup";

/// The mean share of gradients that were never applied; none if it is not worth a mention.
std::optional<double> notableUnapplied(const SweepMean&);

/// The results that are averaged and that a chart can show, in the order of their table.
const std::vector<std::string>& sweepResultColumns();
std::vector<SweepMean> sweepMeans(
    const SweepPlan&, const std::map<int, std::vector<std::string>>& rows);
/// How much the second grid point has more than the first; see engine/base/chance.h.
/// Deterministic epoch times have an interval of zero width, even from one run.
Difference sweepDifference(
    const SweepMean& first, const SweepMean& second, const std::string& column, double confidence);
/// The smallest and largest mean number of samples processed, if they amount to unequal work.
std::optional<std::pair<double, double>> unequalSampleRange(const std::vector<SweepMean>&);
/// The global batches of two grid points that differ only in their architecture, if they differ.
std::optional<std::pair<std::int64_t, std::int64_t>> unequalGlobalBatches(
    const SweepPlan&, const std::vector<SweepMean>&);
/// The least difference of a column that anybody would act on: half a point of accuracy, a
/// hundredth of anything else, of which the first has `mean`.
double differenceThatCounts(const std::string& column, double mean);
/// The same as CSV text: runs, then mean and half width a column.
std::string sweepMeansText(const SweepPlan&, const std::vector<SweepMean>&);

} // namespace ringside
