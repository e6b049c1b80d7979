// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_figure.h"
#include "engine/sweep/sweep_time.h"
#include "views/runs/run_queue.h"
#include "views/sweep/sweep_results.h"
#include "views/widgets/coordinator_call.h"

#include <QElapsedTimer>
#include <QTimer>

namespace ringside {

/// The plan with all its runs from this source. Timing studies are always simulated.
SweepPlan withRunSource(SweepPlan plan, RunSource source);
RunSource runSourceOf(const SweepPlan& plan);

/// The open sweep. `ringside-cli sweep` executes it and keeps every finished run in its folder, so
/// it can be resumed after a pause or a crash. That command never runs Python code: such runs go
/// through a RunQueue, and their table exists only in memory.
class SweepRunner : public QObject {
    Q_OBJECT

public:
    /// `sweeps`: where sweep folders are created. `runs`: where runs with Python code are kept.
    SweepRunner(const QString& coordinator, QString sweeps, const QString& runs);

    /// Starts a sweep in a new folder, unless one is running.
    void start(const SweepPlan& plan);
    /// Opens a sweep folder or a figure exported from one. Returns an error message, or nothing.
    QString open(const QString& folderOrFigure);
    /// Executes the missing runs; all of them if the sweep comes from a figure.
    void resume();
    void addSeeds(int more);
    /// The interrupted run starts over on resume().
    void pause();
    void close();
    void allowCode(const PythonCode& code) { m_codeRuns.allowCode(code); }

    bool isOpen() const { return m_results.runs > 0; }
    bool running() const { return m_call.running() || m_codeRuns.running(); }
    bool isUnbuiltFigure() const { return m_figure && m_folder.isEmpty(); }
    const SweepResults& results() const { return m_results; }
    /// Empty for a figure and for Python code.
    const QString& folder() const { return m_folder; }
    /// Progress, or the latest message.
    QString stateText() const;
    /// "1 min to 3 min" for the missing runs and `more` further seeds.
    QString timeLeftText(int more = 0) const;

    void saveNotes(const QString& notes);
    void saveReport(const QString& path);
    void report(const QString& message);

signals:
    void stateChanged();
    void rowsChanged();
    /// Another sweep is about to be shown.
    void closing();
    void ended(int code);

private:
    bool runsCode() const;
    void launch(const QStringList& arguments);
    void queueMissingRuns();
    void onCodeRunEnded(const RunSetRow& row);
    void poll();
    void setResults(const SweepResults& results);
    void onEnded(int code, const QString& text);
    RunsSoFar pace() const;

    CoordinatorCall m_call, m_report;
    RunQueue m_codeRuns;
    QString m_sweeps, m_folder, m_message;
    SweepResults m_results;
    std::optional<KeptSweep> m_figure;
    bool m_reading = false, m_readAgain = false;
    QTimer m_poll;
    QElapsedTimer m_clock; ///< since launch()
    double m_roughBefore = 0; ///< SweepResults::roughSeconds() at that time
    std::size_t m_rowsBefore = 0;
    RunsSoFar m_measuredPace;
};

/// "10 runs, taking about 40 s", or why the plan cannot run.
QString sweepSizeText(const SweepPlan& plan);

} // namespace ringside
