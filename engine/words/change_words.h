// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"
#include "engine/words/node_names.h"

#include <QString>
#include <QStringList>

#include <span>

namespace ringside {

/// What a fault or live change did, in a few words: "W3 frozen"; empty where it has no mark.
QString changeWords(const ChangeEvent& change, int workers);
/// The same in a sentence, with rounds as the window counts them. A change that was stored only
/// as a sentence keeps that sentence.
QString changeSentence(const ChangeEvent& change, const Crew& crew);
/// Of everybody who has died so far and was not started anew, the newest first.
QStringList departures(std::span<const ChangeEvent>, const Crew& crew);
/// That a run was changed while it went on, for stamps and lists: "changed at 12.3 s: W3 slow × 4,
/// and 2 more". `changes` counts all of them.
QString changedText(Time firstAt, const QString& firstWords, std::int64_t changes);

/// What a run tells beside its changes, in a sentence, with rounds as the window counts them. A
/// remark that was stored only as a sentence keeps that sentence.
QString remarkSentence(const Remark& remark, const Crew& crew);

/// Why a run ended: who died, with the last words of its process, or what else it was. Empty: it
/// came to its end.
QString endSentence(const Remark& why, std::span<const ChangeEvent> changes,
    std::span<const NoteRow> notes, const Crew& crew);

} // namespace ringside
