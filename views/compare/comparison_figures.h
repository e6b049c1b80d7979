// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/run_set.h"
#include "views/figure/figure.h"

#include <limits>
#include <memory>

namespace ringside {

class Lanes;
struct RunTotals;

struct NamedRun {
    QString name;
    std::shared_ptr<const ComparedRun> run;
    const Lanes* lanes = nullptr; ///< what its nodes did; needed for waiting and timelines
    double origin = 0; ///< its own time at which the shared clock is at 0
    std::size_t steps = 0; ///< that `lanes` has so far, and their end
    Time stepsEnd = {};
    /// Of some of its steps; the breakdowns then show these.
    std::shared_ptr<const RunTotals> totals;
};
using NamedRuns = std::vector<NamedRun>;

/// When a fork left its original, if another of the runs shares that original; else 0.
double forkSeconds(const NamedRuns& runs, const NamedRun& named);

enum class ComparisonChart : std::uint8_t {
    Waiting,
    Quality, ///< test accuracy against time; loss for a regression
    QualityByEpoch,
    Loss,
    LossByEpoch,
    StepTime,
    StepTimePerWorker,
    EpochTime,
    Memory
};
/// In the order of ComparisonChart.
QStringList comparisonChartTitles();

/// Seconds of the shared clock.
struct ComparisonSpan {
    double common = std::numeric_limits<double>::max(); ///< that all runs cover
    double recorded = std::numeric_limits<double>::max(); ///< of the runs in progress
    double target = 0; ///< accuracy (0 to 1) or loss to mark; 0 for none
};

/// Runs that share a hue differ in colour, line and marker all the same.
Figure comparisonFigure(
    ComparisonChart chart, const NamedRuns& runs, const ComparisonSpan& span = {});
/// What the first nodes of each run do between two times of the shared clock.
Figure comparedTimelines(const NamedRuns& runs, double from, double to);

} // namespace ringside
