// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/change_words.h"

#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"

#include <QLocale>

#include <algorithm>
#include <map>
#include <vector>

namespace ringside {

namespace {

struct MarkText {
    Q_DECLARE_TR_FUNCTIONS(MarkText)
};

/// A changed field in a word.
QString fieldWord(const std::string& path) {
    if (path.starts_with("cluster.stragglers"))
        return MarkText::tr("stragglers changed");
    if (path.starts_with("cluster.bandwidth"))
        return MarkText::tr("bandwidth changed");
    if (path.starts_with("cluster.latency"))
        return MarkText::tr("latency changed");
    if (path.starts_with("cluster.jitter"))
        return MarkText::tr("jitter changed");
    if (path.starts_with("cluster.loss"))
        return MarkText::tr("packet loss changed");
    if (path == "architecture.quorum")
        return MarkText::tr("quorum changed");
    return MarkText::tr("scenario changed");
}

QString slowWords(const QString& node, double factor) {
    if (factor == 0) // a file that does not tell
        return MarkText::tr("%1 speed changed").arg(node);
    return factor == 1 ? MarkText::tr("%1 normal speed").arg(node)
                       : MarkText::tr("%1 slow × %2").arg(node, QLocale().toString(factor, 'g', 3));
}

/// "Worker 3", "Server 0": the beginning of a sentence.
QString nodeWords(Rank node, const Crew& crew) {
    return capital(longName(node, crew));
}

QString endingWords(const ChangeEvent& change) {
    const QString detail = QString::fromStdString(change.value);
    switch (change.ending) {
    case Ending::Fault:
        return MarkText::tr("killed by an injected fault");
    case Ending::Signal:
        return MarkText::tr("killed by %1", "%1 is a signal").arg(detail);
    case Ending::Exit:
        return MarkText::tr("exited with code %1").arg(detail);
    case Ending::OutOfMemory:
        return MarkText::tr("killed (out of memory?)");
    case Ending::Unready:
        return MarkText::tr("stopped: another worker died before this one could rejoin");
    case Ending::None:
        break;
    }
    return {};
}

/// The run failed with it.
QString fatalSentence(const ChangeEvent& change, const Crew& crew) {
    const QString who = nodeWords(change.node, crew), how = endingWords(change);
    if (change.ownStep >= 0)
        return MarkText::tr("%1 terminated (%2) in %3.").arg(who, how, roundText(change.ownStep));
    return change.node < crew.workers
        ? MarkText::tr("%1 terminated (%2) before training began.").arg(who, how)
        : MarkText::tr("%1 terminated (%2).").arg(who, how);
}

QString departSentence(const ChangeEvent& change, const Crew& crew) {
    if (change.sequel == Sequel::Fatal)
        return fatalSentence(change, crew);
    const QString ended
        = MarkText::tr("Worker %1 died (%2) in %3")
              .arg(QString::number(change.node), endingWords(change), roundText(change.ownStep));
    if (change.sequel == Sequel::RunEnds)
        return MarkText::tr("%1; the run ended before recovery was complete.").arg(ended);
    if (change.sequel == Sequel::NobodyLeft)
        return MarkText::tr("%1; no workers remain.").arg(ended);
    return change.step < 0 || change.sequel == Sequel::Over
        ? MarkText::tr("%1; the others continue without it.").arg(ended)
        : MarkText::tr("%1; the others continue without it, starting at %2.")
              .arg(ended, roundText(change.step));
}

QString restartSentence(const ChangeEvent& change, const Crew& crew) {
    return change.sequel == Sequel::GoesOn
        ? MarkText::tr("Worker %1 was restarted with the weights of %2 and rejoins at %3.")
              .arg(QString::number(change.node), longName(change.peer, crew),
                  roundText(change.ownStep))
        : MarkText::tr("Worker %1 was restarted, but the run ended before it could rejoin.")
              .arg(change.node);
}

QString slowSentence(const QString& node, double factor) {
    return factor == 1 ? MarkText::tr("%1 is back to normal speed.").arg(node)
                       : MarkText::tr("%1 takes %2 times as long to compute.")
                             .arg(node, QLocale().toString(factor, 'g', 4));
}

} // namespace

QString changeWords(const ChangeEvent& change, int workers) {
    const QString node = change.node == noRank ? QString() : shortName(change.node, workers);
    const QString link = change.peer == noRank
        ? node
        : MarkText::tr("%1-%2", "two nodes of a link").arg(node, shortName(change.peer, workers));
    switch (change.action) {
    case ChangeAction::Kill:
        return MarkText::tr("%1 killed").arg(node);
    case ChangeAction::Freeze:
        return MarkText::tr("%1 frozen").arg(node);
    case ChangeAction::Resume:
        return MarkText::tr("%1 resumed").arg(node);
    case ChangeAction::Restart:
        return MarkText::tr("%1 restarted").arg(node);
    case ChangeAction::Slow:
        return slowWords(node, change.factor);
    case ChangeAction::Cut:
        return MarkText::tr("%1 link cut").arg(link);
    case ChangeAction::Heal:
        return MarkText::tr("%1 reconnected").arg(link);
    case ChangeAction::Drop:
        return MarkText::tr("%1 message lost").arg(link);
    case ChangeAction::Nan:
        return MarkText::tr("%1 NaN gradient").arg(node);
    case ChangeAction::Set:
        return fieldWord(change.field);
    case ChangeAction::Pause:
        return MarkText::tr("paused");
    case ChangeAction::Depart:
        return MarkText::tr("%1 dead").arg(node);
    case ChangeAction::Continue:
        break;
    }
    return {};
}

QString changeSentence(const ChangeEvent& change, const Crew& crew) {
    if (change.sequel == Sequel::Unknown)
        return QString::fromStdString(change.value);
    const QString node = nodeWords(change.node, crew), peer = longName(change.peer, crew);
    switch (change.action) {
    case ChangeAction::Kill:
        return change.sequel == Sequel::Fatal ? MarkText::tr(
                   "%1 was killed by an injected fault; the run cannot continue without this node.")
                                                    .arg(node)
                                              : MarkText::tr("%1 was killed.").arg(node);
    case ChangeAction::Freeze:
        return MarkText::tr("%1 is frozen until it is resumed.").arg(node);
    case ChangeAction::Resume:
        return MarkText::tr("%1 is resumed.").arg(node);
    case ChangeAction::Restart:
        return restartSentence(change, crew);
    case ChangeAction::Slow:
        return slowSentence(node, change.factor);
    case ChangeAction::Cut:
        return MarkText::tr("%1 and %2 cannot reach each other: their link is cut.")
            .arg(node, peer);
    case ChangeAction::Heal:
        return MarkText::tr("%1 and %2 are reconnected.").arg(node, peer);
    case ChangeAction::Drop:
        return (
            change.sequel == Sequel::Fatal ? MarkText::tr(
                "%1 sent a message to %2 in %3. The message was lost, so the run cannot continue.")
                                           : MarkText::tr(
                                               "%1 sent a message to %2 in %3, but it was lost."))
            .arg(node, peer, roundText(change.step));
    case ChangeAction::Nan:
        return MarkText::tr("%1 computed a NaN gradient in %2.").arg(node, roundText(change.step));
    case ChangeAction::Set: // its value is JSON, which is for programs
        return changeWords(change, crew.workers);
    case ChangeAction::Pause:
        return MarkText::tr("The run is paused.");
    case ChangeAction::Continue:
        return MarkText::tr("The run has resumed.");
    case ChangeAction::Depart:
        return departSentence(change, crew);
    }
    return {};
}

QStringList departures(std::span<const ChangeEvent> changes, const Crew& crew) {
    std::map<Rank, const ChangeEvent*> newest; // who left may be told to have left earlier
    for (const ChangeEvent& change : changes)
        if (change.action == ChangeAction::Depart)
            newest[change.node] = &change;
        else if (change.action == ChangeAction::Restart)
            newest.erase(change.node);
    std::vector<const ChangeEvent*> rows;
    for (const auto& [rank, change] : newest)
        rows.push_back(change);
    std::ranges::stable_sort(
        rows, [](const ChangeEvent* a, const ChangeEvent* b) { return a->at > b->at; });
    QStringList sentences;
    for (const ChangeEvent* change : rows)
        sentences << changeSentence(*change, crew);
    return sentences;
}

QString changedText(Time firstAt, const QString& firstWords, std::int64_t changes) {
    const QString first
        = MarkText::tr("changed at %1: %2").arg(durationText(firstAt.seconds()), firstWords);
    return changes < 2 ? first
                       : MarkText::tr("%1, and %n more", nullptr, int(changes - 1)).arg(first);
}

} // namespace ringside
