// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/change_words.h"

#include "engine/trace/change_text.h"
#include "engine/trace/remark_text.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "engine/words/verdict_words.h"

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

TextLanguage languageFor(const Crew& crew) {
    TextLanguage language = engineLanguage();
    language.nameNode = [crew](int rank) { return longName(rank, crew).toStdString(); };
    return language;
}

QString asSentence(const std::string& words) {
    const QString text = capital(QString::fromStdString(words).simplified());
    return text.isEmpty() || text.endsWith(u'.') || text.endsWith(u'?') ? text : text + u'.';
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
    if (change.action == ChangeAction::Set)
        return changeWords(change, crew.workers); // its value is JSON
    return asSentence(changeText(change, crew.workers, languageFor(crew)));
}

QString remarkSentence(const Remark& remark, const Crew& crew) {
    return asSentence(remarkText(remark, crew.workers, languageFor(crew)));
}

QString endSentence(const Remark& why, std::span<const ChangeEvent> changes,
    std::span<const NoteRow> notes, const Crew& crew) {
    QStringList sentences{asSentence(endText(why, changes, crew.workers, languageFor(crew)))};
    for (const NoteRow& note : notes)
        if (note.kind == NoteKind::Failure && note.text != why.text
            && (note.topic == Topic::Wrote || note.topic == Topic::LastWords))
            sentences << remarkSentence(note, crew);
    return sentences.join(u' ').trimmed();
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
