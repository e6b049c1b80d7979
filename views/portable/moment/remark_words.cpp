// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/portable/moment/change_words.h"
#include "views/portable/words/number_text.h"

#include <QLocale>

namespace ringside {

namespace {

struct RemarkText {
    Q_DECLARE_TR_FUNCTIONS(RemarkText)
};

/// The words of somebody else, which may be any.
QString asSentence(const std::string& words) {
    QString text = QString::fromStdString(words).simplified();
    if (text.isEmpty())
        return text;
    text[0] = text[0].toUpper();
    return text.endsWith(u'.') || text.endsWith(u'?') ? text : text + QLatin1Char('.');
}

QString count(double number) {
    return QLocale().toString(qlonglong(number));
}

/// "The planned fault of worker 2 (kill) in round 61"
QString planWords(const Remark& plan, const Crew& crew) {
    const QString when = plan.step >= 0 ? roundText(plan.step) : durationText(plan.amount);
    const QString what = QString::fromStdString(plan.text);
    return plan.node == noRank
        ? RemarkText::tr("The scheduled change of %1 (%2)", "a field, a time").arg(what, when)
        : RemarkText::tr("The scheduled fault on %1 (%2 at %3)", "a node, what, when")
              .arg(longName(plan.node, crew), what, when);
}

/// Why a run ended otherwise than by itself.
QString endWords(const Remark& why, const QString& node, const QString& peer) {
    const QString round = why.step >= 0 ? roundText(why.step) : QString();
    switch (why.topic) {
    case Topic::Asked:
        return RemarkText::tr("Stopped by the user.");
    case Topic::WindowGone:
        return RemarkText::tr("The GUI or program controlling the run was closed.");
    case Topic::Interrupted:
        return RemarkText::tr("Interrupted.");
    case Topic::Death:
        return RemarkText::tr("The run cannot continue because the process of %1 terminated.")
            .arg(node);
    case Topic::AllDead:
        return RemarkText::tr("All workers with a copy of the weights have died.");
    case Topic::NoGiver:
        return RemarkText::tr(
            "Cannot restart %1: no other worker is left to provide the current weights.")
            .arg(node);
    case Topic::Frozen:
        return RemarkText::tr(
            "The run cannot continue: an injected fault froze %1, and no resume is scheduled.")
            .arg(node);
    case Topic::Waits:
        return RemarkText::tr("Deadlock: %1 is waiting for a message that no node will send.")
            .arg(node);
    case Topic::LinkCut:
        return RemarkText::tr("An injected fault cut the link between %1 and %2. The other nodes "
                              "are waiting for messages that cannot be delivered.")
            .arg(node, peer);
    case Topic::MessageLost:
        return RemarkText::tr("In %3, an injected fault dropped a message from %1 to %2; the other "
                              "nodes are waiting for that message.")
            .arg(node, peer, round);
    case Topic::NoProgress:
        return RemarkText::tr("No worker has finished a step for %1 s. The run is waiting for %2.")
            .arg(count(why.amount), node);
    case Topic::NotReady:
        return RemarkText::tr("The run's processes did not finish starting within %1 s.")
            .arg(count(why.amount));
    case Topic::Spoilt:
        return RemarkText::tr("In %2, an injected fault set the gradient of %1 to NaN.")
            .arg(node, round);
    case Topic::BlewUp:
        return why.step < 0
            ? RemarkText::tr(
                "Training diverged immediately: the gradient is NaN. Try a smaller learning rate.")
            : RemarkText::tr(
                "Training diverged in %2: %1 computed a NaN gradient. Try a smaller learning rate.")
                  .arg(node, round);
    case Topic::ReplicasDiffer:
        return RemarkText::tr(
            "Internal error: the model replicas are not identical. Please report this bug.");
    default:
        return RemarkText::tr("Internal error: the number of gradients applied does not match the "
                              "number computed. Please report this bug.");
    }
}

} // namespace

QString remarkSentence(const Remark& remark, const Crew& crew) {
    const QString node = longName(remark.node, crew), peer = longName(remark.peer, crew);
    const QString words = QString::fromStdString(remark.text);
    switch (remark.topic) {
    case Topic::Other:
    case Topic::LastWords:
    case Topic::NodeStands:
    case Topic::RecordLost:
    case Topic::CodeFailed:
    case Topic::CodeDeadlock:
        return asSentence(remark.text);
    case Topic::Wrote:
        return RemarkText::tr("Last output of %1: %2").arg(node, words);
    case Topic::Stopped:
        return RemarkText::tr(
            "A stop signal (such as SIGSTOP) has suspended %1. Send SIGCONT to resume the process.")
            .arg(node);
    case Topic::Silent:
        return RemarkText::tr("No response from %1 for %2 s.").arg(node, count(remark.amount));
    case Topic::Awaited:
        return RemarkText::tr("The run cannot recover from the failure of %1 while %2 is frozen.")
            .arg(peer, node);
    case Topic::NotRestarted:
        return RemarkText::tr("Cannot restart %1; the others continue without it. %2")
            .arg(node, asSentence(remark.text));
    case Topic::NotRecorded:
        return RemarkText::tr("Recording has stopped, but training continues. %1")
            .arg(asSentence(remark.text));
    case Topic::RowsLost:
        if (remark.node != noRank)
            return RemarkText::tr(
                "The last events of %1 were not recorded, so its totals may be too low.")
                .arg(node);
        return RemarkText::tr("%1 events were not recorded, so the run's totals may be too low.")
            .arg(count(remark.amount));
    case Topic::Thinned:
        return RemarkText::tr("The run file has grown to %1. To save space, messages are now "
                              "recorded only for every tenth step.")
            .arg(bytesText(remark.amount));
    case Topic::Summarised:
        return RemarkText::tr("The run file has grown to %1. To save space, individual messages "
                              "are no longer recorded.")
            .arg(bytesText(remark.amount));
    case Topic::WillNotCome:
        return RemarkText::tr("%1 will not occur: the run has only %2 steps.")
            .arg(planWords(remark, crew), count(remark.amount));
    case Topic::TooLate:
        return RemarkText::tr("%1 did not occur: the run ended first.")
            .arg(planWords(remark, crew));
    case Topic::NeverCame:
        return RemarkText::tr("%1 did not occur.").arg(planWords(remark, crew));
    default:
        return endWords(remark, node, peer);
    }
}

QString endSentence(const Remark& why, std::span<const ChangeEvent> changes,
    std::span<const NoteRow> notes, const Crew& crew) {
    QStringList sentences;
    for (const ChangeEvent& change : changes)
        if (change.sequel == Sequel::Fatal || change.sequel == Sequel::NobodyLeft)
            sentences << changeSentence(change, crew);
    for (const NoteRow& note : notes)
        if (note.kind == NoteKind::Failure
            && (note.topic == Topic::Wrote || note.topic == Topic::LastWords))
            sentences << remarkSentence(note, crew);
    if (sentences.isEmpty())
        sentences << remarkSentence(why, crew);
    return sentences.join(u' ');
}

} // namespace ringside
