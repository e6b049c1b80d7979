// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/usable_cores.h"
#include "engine/scenario/scenario.h"
#include "views/widgets/coordinator_call.h"

#include <QJsonObject>
#include <QThread>
#include <QTimer>

namespace ringside {

/// The nice value that keeps the GUI responsive when a run has many more workers than there are
/// cores. It is 0 for runs that measure real time, because their results would change.
int nicenessFor(const Scenario& scenario, int cores = usableCores());

/// The coordinator of one run: a child process that dies with the window, and JSON lines both ways.
/// No call blocks.
class RunProcess : public QObject {
    Q_OBJECT
public:
    /// `program`: ringside-cli. `scenarioFile` is removed once it has been read; empty = none.
    RunProcess(const QString& program, const QString& scenarioFile, QObject* parent);
    /// Ends the process, if it has not ended.
    ~RunProcess() override;

    void start(const QStringList& arguments, int niceness);
    void setVariable(const QString& name, const QString& value) { m_call.setVariable(name, value); }
    bool isRunning() const { return m_call.running(); }
    void order(const QJsonObject& order);
    /// Asks it to stop. It is killed when it does not answer soon, or has not ended so many
    /// milliseconds after its answer.
    void stop(int patienceMs);

signals:
    void said(const QJsonObject& line);
    /// Why, where it was not as it should be; `failed`: and nobody had asked it to stop.
    void ended(const QString& reason, bool failed);

private:
    void take(const QString& line);
    void killWithin(int milliseconds);
    void end(int code, const QString& text);
    void dropScenario();

    QString m_scenarioFile;
    CoordinatorCall m_call;
    QString m_reason; ///< as it said
    QTimer m_kill;
    int m_patienceMs = 0;
    bool m_stopAsked = false;
    bool m_simulates = false; ///< then it reads no commands
};

} // namespace ringside
