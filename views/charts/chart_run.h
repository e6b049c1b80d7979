// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/compared_run.h"
#include "engine/record/step_window.h"
#include "views/figure/figure.h"

#include <functional>
#include <limits>
#include <memory>

#include <QColor>

namespace ringside {

enum class LearningClock;
class RunStore;
struct RunTotals;

/// One of the runs that a chart compares.
struct ChartRun {
    const RunStore* store = nullptr;
    std::string path;
    QString name; ///< empty: the catalogue names it by its settings
    /// Needed for learning curves, epochs and the breakdown of a step. While the run is in
    /// progress, it has no waits or accounts.
    std::shared_ptr<const ComparedRun> results;
    /// For the breakdown: those of ChartData::steps, or of a run in progress.
    std::shared_ptr<const RunTotals> totals;
    double origin = 0; ///< its own time at which a clock that the runs share is at 0
    double until = std::numeric_limits<double>::max(); ///< its own time up to which curves go
};
using ChartRuns = std::vector<ChartRun>;

/// When a fork left its original, if another of the runs shares that original; else 0.
double forkSeconds(const ChartRuns&, const ChartRun&);
/// "from 4.3 s", "until 4.3 s", "from 1 s, without W3".
QString phaseWords(const ComparedPhase&);
/// The curve of a changed run covers all its phases. This marks the one that its name describes.
void markPhase(Figure&, const ChartRun&, LearningClock, double shift);
/// Adds a run's curve, with a line style of its own. Does nothing without points.
void addRunCurve(Figure&, const ChartRun&, const QList<QPointF>& points);
/// Gives the curves of these runs the colours that their setups have in the GUI; see
/// colourOfSetup(). Runs that would then look alike keep their shades.
void useSetupColours(Figure&, const ChartRuns&);

/// The parts of a mean step, one bar per run; with `perWorker`, also one per worker of a small run.
Figure breakdownFigure(const ChartRuns&, bool perWorker);
/// The time of each epoch.
Figure epochHistoryFigure(const ChartRuns&, std::optional<StepRange>);

struct SetupColour;
struct Theme;
/// The colours of setups' curves, for their names in text.
std::function<QColor(const SetupColour&)> nameColours(const Theme&);

} // namespace ringside
