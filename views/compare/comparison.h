// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/variant.h"
#include "engine/sweep/sweep_plan.h"
#include "views/runs/run_queue.h"

namespace ringside {

class Measurements;

/// The variants of the Compare page, their scenarios and their runs. It has no widgets.
/// A variant keeps its run as long as its scenario stays the same. A saved run that was changed
/// stands for its last phase with the settings of Variant::origin.
class Comparison : public QObject {
    Q_OBJECT

public:
    static constexpr std::size_t maxReplayed = 4;

    struct Settings {
        ScenarioRequest current;
        std::vector<Variant> variants;
        RunSource source = RunSource::Processes;
    };
    struct Entry {
        QString name;
        Scenario scenario;
        QString error; ///< why it cannot run
        /// Its results, standing for the chosen phase; null until the run file has been read.
        std::shared_ptr<const ComparedRun> run;

        /// The name of its results: with their phase, if the run has several.
        QString label() const;
    };

    Comparison(const Measurements& measurements, const QString& coordinator, const QString& runs);

    const Settings& settings() const { return m_settings; }
    /// Runs in progress restart if their scenarios change.
    void setSettings(const Settings& settings);
    const std::vector<Entry>& entries() const { return m_entries; }
    std::vector<Scenario> scenarios() const;
    /// What was changed so that the variants can run and be compared.
    const QStringList& notes() const { return m_notes; }
    /// The variant's run, or null.
    const RunSetRow* row(std::size_t index) const;
    const Measurements& measurements() const { return m_measurements; }

    bool hasAllResults() const;
    /// Runs the variants that have no results; all of them if none is missing.
    void start();
    RunQueue& queue() { return m_queue; }
    /// Whether processes are running, as opposed to saved files being read.
    bool running() const;
    /// 0 to 1, of all runs together: progress in wall time does not tell which variant is faster.
    double progress() const;
    /// The variants as a sweep.
    SweepPlan sweepPlan(int seeds) const;

signals:
    void changed();

private:
    void adaptAll();
    void noteCommonChanges(const Scenario& current);
    void shortenTimingStudies();
    void attachRuns();
    void onRowEnded(const RunSetRow& ended);

    const Measurements& m_measurements;
    Settings m_settings;
    std::vector<Entry> m_entries;
    QStringList m_notes;
    RunQueue m_queue;
};

} // namespace ringside
