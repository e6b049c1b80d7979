// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_model.h"
#include "engine/sweep/sweep_table.h"
#include "views/figure/figure.h"

#include <QString>

#include <memory>

namespace ringside {

struct SweepEvaluation : EvaluationRow {
    Step steps = 0; ///< trained so far; rounds for eager-SGD
};

/// What a sweep's folder holds so far.
struct SweepResults {
    SweepPlan plan;
    std::size_t runs = 0; ///< in the whole sweep
    std::vector<SkippedPoint> skipped;
    std::vector<std::string> columns;
    std::map<int, std::vector<std::string>> rows; ///< finished runs, by number
    std::vector<SweepMean> means;
    std::vector<double> rough; ///< roughWallSeconds() of a run, by place in the grid
    std::shared_ptr<const SweepModel> model; ///< of this plan; null: not asked for yet
    /// With the first seed, by the values of their grid points.
    std::shared_ptr<const std::map<std::vector<std::string>, Scenario>> scenarios;
    std::map<int, std::vector<SweepEvaluation>>
        evaluations; ///< of the runs that trained, by number
    std::map<int, Topic> failures; ///< why runs failed, by number
    QString notes; ///< in its author's words
    std::string fault; ///< a sentence about the first row that no sweep wrote; empty: all are sound

    /// Of results without rows: what follows from the plan. Throws ScenarioError.
    void setPlan(const SweepPlan& wanted);
    /// Null for a grid point that is skipped.
    const Scenario* scenarioOf(const std::vector<std::string>& values) const;
    /// The cell of a row, empty where the column is not known.
    std::string cell(const std::vector<std::string>& row, const std::string& column) const;
    /// The sum of `rough` over the runs that are there, or over those that are missing; `more`
    /// repeats counted with them.
    double roughSeconds(bool done, int more = 0) const;
    bool complete() const { return runs > 0 && rows.size() >= runs; }
};
/// The file of the notes in a sweep's folder.
inline constexpr const char* notesName = "notes.txt";
/// Reads sweep.json, the complete rows of sweep.csv, which may still grow, and the notes. `before`:
/// an earlier reading, whose model is taken over if it is of the same plan. Throws FileError and
/// ScenarioError.
SweepResults sweepResults(const QString& folder, const SweepResults& before = {});
/// The part of that which is quick enough for the GUI thread: it computes no model curves, and
/// reads no run files to fill in columns that the table lacks.
SweepResults sweepPreview(const QString& folder);
/// The sweep that an exported figure embeds, with its model. Throws FileError and ScenarioError.
SweepResults sweepResultsOfFigure(const std::string& path);

/// Means of one column by the first varied field (rows) and all others (columns): the map of a
/// grid.
Figure sweepMap(const SweepResults& results, const std::string& column);
/// Means of a result against a varied field or against another result, with their 95 % intervals;
/// a series for each combination of the other fields (against a result: for each architecture, or
/// value of the first field). Hue is the architecture, the filling of a marker the kind of run.
/// Times of epochs have the model's curve. A field that is not numeric gets bars.
Figure sweepChart(const SweepResults& results, const std::string& result,
    const std::string& against, bool withEquations = false);
Figure sweepLearningCurves(
    const SweepResults& results, const std::string& result, const std::string& against);
/// Adds the legend of sweepChart(), and notes on what its points and lines are.
void explainMarks(Figure& figure, const SweepResults& results);
/// The part of that which says over how many seeds a point is the mean.
void explainSeeds(Figure& figure, const SweepResults& results);
/// How the marks of simulated, emulated and measured runs are filled.
MarkerFilling fillingOfKind(std::string_view kind);
/// Test accuracy against the time of an epoch; loss where there is no accuracy.
Figure speedAccuracyFigure(const SweepResults& results);
/// The finished runs, for a figure's file.
std::vector<FigureRun> sweepRuns(const SweepResults& results);
/// Adds what the caption says about the runs, and embeds the sweep, so that it can be drawn and run
/// again from the figure alone.
void describeSweep(Figure& figure, const SweepResults& results, const std::string& result,
    const std::string& against);

} // namespace ringside
