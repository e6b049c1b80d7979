// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/node_names.h"

namespace ringside {

QString onMachine(const QString& name, const QString& machine) {
    return machine.isEmpty() ? name
                             : StageText::tr("%1 on %2", "a node, its machine").arg(name, machine);
}

QString shortName(Rank rank, int workers) {
    return rank < workers ? QStringLiteral("W%1").arg(rank)
                          : QStringLiteral("S%1").arg(rank - workers);
}

QString Crew::machineOf(Rank rank) const {
    for (const MachineRow& machine : machines)
        if (machine.holds(rank))
            return QString::fromStdString(machine.name);
    return {};
}

QString longName(Rank rank, const Crew& crew) {
    const QString name = rank < crew.workers ? StageText::tr("worker %1").arg(rank)
                                             : StageText::tr("server %1").arg(rank - crew.workers);
    return onMachine(name, crew.machineOf(rank));
}

QString roundText(Step step) {
    return StageText::tr("step %L1").arg(step + 1);
}

QString eagerRoundText(Step round) {
    return StageText::tr("round %L1").arg(round + 1);
}

} // namespace ringside
