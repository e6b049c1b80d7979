// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/session/measurements.h"
#include "views/widgets/coordinator_call.h"

#include <QTemporaryFile>

#include <memory>
#include <vector>

namespace ringside {

/// Runs set-ups with real processes, one after the other, and keeps their records among those of
/// all runs. Whoever wants to know what came of one looks among the measurements.
class Trials : public QObject {
    Q_OBJECT
public:
    /// `coordinator`: the ringside-cli program; `runs`: the folder of kept runs.
    Trials(QString coordinator, QString runs, QObject* parent = nullptr);

    /// A set-up that is to run, runs, or has failed.
    struct Trial {
        Scenario scenario;
        int epoch = 0, epochs = 0; ///< under way; 0 = waits for its turn, or its nodes start
        double progress = 0; ///< 0 to 1
        QString fault; ///< why it failed; empty = it has not
    };
    /// Does nothing for one that is on its way already.
    void start(const Scenario&);
    /// Puts `prefix` before the file names of the runs that start from now on.
    void setFilePrefix(const QString& prefix) { m_filePrefix = prefix; }
    /// Interrupts the current run and drops those that wait.
    void stop();
    const Trial* of(const Scenario&) const;
    bool running() const { return m_call.running() || m_reading; }

signals:
    void changed();
    void kept(const ringside::Measurement& measurement);

private:
    Trial* find(const Scenario&);
    void next();
    void readLine(const QString& line);
    void end(int code, const QString& text);
    void finish(const std::optional<Measurement>& measurement, const QString& fault);

    CoordinatorCall m_call;
    QString m_runs;
    QString m_filePrefix;
    std::vector<Trial> m_trials; ///< in order; those that went well are gone
    Scenario m_current; ///< while running()
    bool m_reading = false;
    QString m_record; ///< of the current one
    std::unique_ptr<QTemporaryFile> m_file; ///< its scenario
};

} // namespace ringside
