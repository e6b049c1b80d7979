// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/session/session.h"

#include <QCoreApplication>
#include <QString>

namespace ringside {

/// The one sentence of the status bar: what matters about the run so far.
class StatusSentence {
    Q_DECLARE_TR_FUNCTIONS(StatusSentence)
public:
    /// Says who has died; who is late and what it costs, or that nobody is and what the time goes
    /// to instead.
    static QString ofRun(const RunStore& store);
    /// For asynchronous architectures: what a round waits for, and the recorded waiting time.
    static QString ofWaiting(const RunStore& store);
    /// The set-up in words, before a run: what Run will do, or what it lacks.
    static QString beforeRun(const Scenario& scenario);
    /// How fast this computer plays the cluster; empty where there is nothing to play.
    static QString speed(const Session& session);

private:
    static QString ofLiving(const RunStore& store);
    static QString waitingFor(const ArchitectureSettings& settings);
    static QString ofSplitModel(const RunStore& store);
    static QString lateness(const RunStore& store);
    static QString network(const RunStore& store);
};

} // namespace ringside
