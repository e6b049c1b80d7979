// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/compare/compared_run.h"
#include "engine/library/measurement.h"

#include <QObject>
#include <QTemporaryDir>

#include <functional>
#include <memory>

namespace ringside {

enum class RunSource : std::uint8_t {
    Processes,
    Simulated, ///< with real gradients, unless the scenario is a timing study
    Timing, ///< simulated without gradients
    Saved
};

enum class RunState : std::uint8_t { Queued, Running, Done, Failed };

/// One run of a set, and its results so far.
struct RunSetRow {
    Scenario scenario;
    RunSource source = RunSource::Processes;
    QString file; ///< the run file; by default a new name is chosen when the run starts
    int id = 0;
    RunState state = RunState::Queued;
    double progress = 0; ///< 0 to 1
    int epoch = 0, epochs = 0; ///< 0 until the first step
    double wallSeconds = 0;
    QString error;
    std::shared_ptr<const ComparedRun> run; ///< null until the file has been read
    std::optional<Measurement> measurement; ///< none without a complete epoch
    bool shapesLinks = false; ///< for processes
    bool isPreview = false; ///< a simulation that the user did not start

    bool isPending() const { return state == RunState::Queued || state == RunState::Running; }
};

/// Whether `count` runs can share this machine without changing each other's results.
bool canRunConcurrently(const Scenario& scenario, std::size_t count);

/// Obtains the results of a set of runs: it starts ringside-cli for each, in order, and reads the
/// run files in the background. No call blocks.
class RunQueue : public QObject {
    Q_OBJECT

public:
    /// `coordinator`: ringside-cli. Runs of processes are kept in `folder`; simulations are not.
    RunQueue(QString coordinator, QString folder, QObject* parent = nullptr);

    void add(const std::vector<RunSetRow>& rows);
    /// Ends all pending runs, which count as failed.
    void stop();
    /// Ends all pending runs, and forgets their rows.
    void cancel();
    /// Forgets the previews that have ended, except for the newest, and deletes their files.
    void trimPreviews(std::size_t kept);
    /// Stops, and forgets all rows.
    void clear();
    /// Starts all runs at once if canRunConcurrently().
    void setConcurrent(bool concurrent) { m_concurrent = concurrent; }
    void setFilePrefix(const QString& prefix) { m_prefix = prefix; }
    /// Python code runs only after this call.
    void allowCode(const PythonCode& code) { m_allowedCode.push_back(code); }
    bool allows(const Scenario& scenario) const;
    /// A run waits while `mayStart` returns false. advance() asks again.
    void setGate(std::function<bool(const Scenario&)> mayStart) { m_gate = std::move(mayStart); }
    void advance();

    const std::vector<RunSetRow>& rows() const { return m_rows; }
    /// The newest row of this scenario, or null.
    const RunSetRow* find(const Scenario& scenario) const;
    bool running() const;

signals:
    void changed();
    /// The row is done or has failed. Not emitted for stopped runs.
    void rowEnded(const ringside::RunSetRow& row);
    /// A file in the folder of kept runs is complete.
    void runSaved();

private:
    RunSetRow* rowWithId(int id);
    void launch(RunSetRow& row);
    void readProgress(int id, const QJsonObject& line);
    void read(int id, const QString& processError);

    QString m_coordinator, m_folder, m_prefix;
    bool m_concurrent = false;
    std::function<bool(const Scenario&)> m_gate;
    std::vector<PythonCode> m_allowedCode;
    std::vector<RunSetRow> m_rows;
    int m_lastId = 0;
    std::unique_ptr<QTemporaryDir> m_scratch; ///< scenario files and simulated runs
};

} // namespace ringside
