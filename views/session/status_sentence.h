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
    /// Who has died, and the verdict on the phase of the step, by default the last phase. The
    /// totals are null until they are known. The `cause` of a headline replaces the verdict.
    static QString onScreen(const RunStore&, const RunTotals*, std::optional<Step>,
        const std::optional<QString>& cause);
    /// The set-up in words, before a run: what Run will do, or what it lacks.
    static QString beforeRun(const Scenario& scenario);

private:
    static QString compose(const RunStore&, const RunTotals*, std::optional<Step>,
        const std::optional<QString>& cause);
};

} // namespace ringside
