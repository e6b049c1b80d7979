// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/race/race_plan.h"
#include "views/runs/run_queue.h"
#include "views/session/run_process.h"

#include <QObject>
#include <QTemporaryDir>

#include <memory>

namespace ringside {

/// How racers run: real processes, or the simulator with the real gradients.
enum class RaceMode { Processes, Simulated };

constexpr std::size_t mostRacers = 4;

/// Runs two to four architectures, concurrently if canRunConcurrently(). No call blocks.
class RaceRunner : public QObject {
    Q_OBJECT
public:
    /// `coordinator`: path of ringside-cli; `runs`: folder in which records of processes are kept.
    RaceRunner(QString coordinator, QString runs, QObject* parent = nullptr);

    /// Begins; the racers of a race before are forgotten. At most four; kinds that cannot run the
    /// scenario fail with a sentence.
    void start(const Scenario& scenario, const std::vector<ArchitectureKind>& kinds, RaceMode mode);
    void stop();
    bool running() const;
    RaceMode mode() const { return m_mode; }
    const std::vector<Racer>& racers() const { return m_racers; }

signals:
    /// A racer's state, progress or results are others.
    void changed();
    /// All racers have run, or the race was stopped.
    void finished();

    /// A run file in the folder of saved runs is complete.
    void runSaved();

private:
    void next();
    void launch(std::size_t index);
    void readProgress(std::size_t index, const QJsonObject& line);
    void readResult(std::size_t index, const QString& said);

    QString m_coordinator, m_runs;
    RaceMode m_mode = RaceMode::Processes;
    std::vector<Racer> m_racers;
    int m_generation = 0;
    std::unique_ptr<QTemporaryDir> m_scratch; ///< scenario files and simulated runs
};

} // namespace ringside
