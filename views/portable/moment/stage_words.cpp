// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/stage_words.h"

#include "views/portable/moment/presenter.h"
#include "views/portable/words/catalog_words.h"

namespace ringside {

namespace {
QString onMachine(const QString& name, const QString& machine) {
    return machine.isEmpty() ? name
                             : StageText::tr("%1 on %2", "a node, its machine").arg(name, machine);
}
} // namespace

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

QString longName(const NodeFrame& node, int workers) {
    return onMachine(capital(longName(node.rank, workers)), node.machine);
}

QString roundText(Step step) {
    return StageText::tr("step %L1").arg(step + 1);
}

QString eagerRoundText(Step round) {
    return StageText::tr("round %L1").arg(round + 1);
}

QString activityWord(Activity activity) {
    const std::array<QString, activityCount> words{StageText::tr("computing"),
        StageText::tr("sending"), StageText::tr("waiting"), StageText::tr("finished"),
        StageText::tr("frozen"), StageText::tr("dead"), StageText::tr("ready"),
        StageText::tr("receiving")};
    return words[std::size_t(activity)];
}

QString contributionWord(Contribution contribution) {
    const std::array<QString, contributionCount> words{StageText::tr("not yet"),
        StageText::tr("fresh"), StageText::tr("1 round stale"), StageText::tr("skipped")};
    return words[std::size_t(contribution)];
}

QString messageLabel(const MessageEvent& message, const SliceIndex& index) {
    return index.presenter->label(message, index);
}

} // namespace ringside
