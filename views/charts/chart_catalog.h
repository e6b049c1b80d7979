// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/workload.h"
#include "views/charts/run_figures.h"
#include "views/charts/run_tally.h"
#include "views/figure/figure.h"

#include <optional>
#include <span>

namespace ringside {

class Measurements;
class RunStore;

enum class ChartKind {
    Schedule,
    MemoryOverTime,
    Memory,
    EpochTime,
    Waiting,
    Accuracy,
    Loss,
    EpochHistory,
    Bytes,
    Throughput,
    Blame,
    Arrivals,
    Streaks,
    LongestStreak,
    Quorums,
    Drift,
    StepTimes
};

struct ChartInfo {
    ChartKind kind;
    const char* id; ///< word in commands, settings and recipes: "epoch-time"
    const char* title; ///< for lists; translate with chartTitle()
    const char* summary; ///< one sentence: what it answers
    std::optional<Capability> needs;
};

/// THE list of charts, in the order of the column and of menus.
std::span<const ChartInfo> charts();
const ChartInfo& chartInfo(ChartKind kind);
QString chartTitle(ChartKind kind);
QString chartSummary(ChartKind kind);
/// The chart of that id, or nullopt.
std::optional<ChartKind> chartFromId(const QString& id);

/// Everything that a chart may show.
struct ChartData {
    const Scenario& scenario; ///< the set-up being edited
    const RunStore& store; ///< the run on screen
    const Measurements& measurements;
    const RunTotals* totals = nullptr; ///< of that run; null = not yet
    /// Architectures whose saved runs appear in the learning charts; empty for all.
    std::vector<ArchitectureKind> learningCurves;
    /// Further runs for the charts of one step.
    std::vector<const RunStore*> otherRuns;
    std::optional<Step> step; ///< for those charts and the phase; none = the last
    /// The axes leave space for runs to come, and totals are those of the step's phase.
    bool onScreen = false;
};

/// The scenario whose curves the chart of epoch times shows: that of the phase on screen, if the
/// run belongs to the set-up and has several.
const Scenario& scenarioOfCurves(const ChartData&);

/// What people choose about charts.
struct ChartChoice {
    LearningClock clock = LearningClock::Seconds;
    ThroughputUnit throughput = ThroughputUnit::Samples;
    std::vector<RunToCompare> compared; ///< learning curves of further runs
    /// Whose epoch times are drawn; none = the relevant ones (relevantArchitectures()), empty =
    /// all.
    std::optional<std::vector<ArchitectureKind>> architectures;
    bool equation = true; ///< the paper's equation beside the epoch times
};

/// Draws up a chart, with stamps and source for its export.
Figure makeFigure(ChartKind kind, const ChartData& data, const ChartChoice& choice);
/// Adds the stamps and the source of the run on screen to a figure that is not in the list.
void describeRun(Figure&, const ChartData&, const char* chartId);

} // namespace ringside
