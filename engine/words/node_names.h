// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"

#include <QCoreApplication>
#include <QString>

#include <span>

namespace ringside {

/// Context of translated words on the stage.
struct StageText {
    Q_DECLARE_TR_FUNCTIONS(StageText)
};

/// "W3", "S0".
QString shortName(Rank, int workers);

/// Who takes part in a run; where they are needs to be told only of a run over several machines.
struct Crew {
    Crew(int workerCount, std::span<const MachineRow> places = {})
        : workers(workerCount)
        , machines(places) { }
    /// Empty: there is one machine only, or nobody knows.
    QString machineOf(Rank) const;

    int workers;
    std::span<const MachineRow> machines;
};
/// "worker 3", "server 0", "worker 3 on lab2".
QString longName(Rank, const Crew&);
/// The number of a round as people count: the first is "step 1".
QString roundText(Step);
/// The same number for text that is specific to eager-SGD: "round 1".
QString eagerRoundText(Step);
/// The name alone if `machine` is empty.
QString onMachine(const QString& name, const QString& machine);

} // namespace ringside
