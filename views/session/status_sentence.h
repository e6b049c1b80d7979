// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/session/run_totals.h"
#include "views/session/session.h"

#include <QCoreApplication>
#include <QString>

namespace ringside {

/// The one sentence of the status bar: what matters about the run so far.
class StatusSentence {
    Q_DECLARE_TR_FUNCTIONS(StatusSentence)
public:
    /// Says who has died; who is late and what it costs, or that nobody is and what the time goes
    /// to instead. All waits and shares come from `totals`, which is null until they are known.
    static QString ofRun(const RunStore& store, const RunTotals* totals);
    /// The set-up in words, before a run: what Run will do, or what it lacks.
    static QString beforeRun(const Scenario& scenario);
    /// How fast this computer plays the cluster; empty where there is nothing to play.
    static QString speed(const Session& session);

private:
    static QString ofLiving(const RunStore& store, const RunTotals* totals);
    static QString ofWaiting(const RunStore& store, const RunTotals& totals);
    static QString waitingFor(const ArchitectureSettings& settings);
    static QString lateButNotSlow(const RunStore& store, const RunTotals& totals);
    static QString ofSplitModel(const RunStore& store, const RunTotals& totals);
    static QString lateness(const RunStore& store, const RunTotals& totals);
    static QString ofStraggler(const RunTotals& totals, std::size_t worker, double shareOfWaits);
    static QString network(const RunStore& store, const RunTotals& totals);
};

} // namespace ringside
