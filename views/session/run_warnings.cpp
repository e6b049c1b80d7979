// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/session/run_warnings.h"

#include "engine/words/change_words.h"

#include <QStringList>

#include <algorithm>

namespace ringside {

namespace {

constexpr std::size_t mostHeld = 32;

} // namespace

QString RunWarnings::newest() const {
    QStringList sentences;
    const Held* other = nullptr;
    for (auto held = m_held.rbegin(); held != m_held.rend(); ++held)
        if (held->death)
            sentences << held->sentence;
        else if (!other)
            other = &*held;
    if (other)
        sentences << other->sentence;
    return sentences.join(QLatin1Char(' '));
}

QString RunWarnings::lostRecord() const {
    const auto held = std::ranges::find_if(m_held, saysRecordLost, &Held::topic);
    return held == m_held.end() ? QString() : held->sentence;
}

RunWarnings::Held& RunWarnings::hold(const QString& sentence, Topic topic) {
    const auto known = std::ranges::find(m_held, sentence, &Held::sentence);
    if (known != m_held.end())
        return *known;
    if (m_held.size() == mostHeld) {
        const auto oldest = std::ranges::find(m_held, false, &Held::death);
        m_held.erase(oldest == m_held.end() ? m_held.begin() : oldest);
    }
    Held& held = m_held.emplace_back();
    held.sentence = sentence;
    held.topic = topic;
    return held;
}

void RunWarnings::hear(const Remark& remark, const Crew& crew, Step rounds) {
    if (const QString words = remarkSentence(remark, crew); !words.isEmpty())
        hold(words, remark.topic).rounds = rounds;
}

void RunWarnings::take(const ChangeEvent& change, const Crew& crew) {
    const bool death = change.action == ChangeAction::Depart;
    const bool returns = change.action == ChangeAction::Restart;
    std::erase_if(m_held, [&](const Held& held) {
        const bool over = held.death
            ? returns && change.sequel == Sequel::GoesOn
            : change.action == ChangeAction::Resume && saysNodeStands(held.topic);
        return over && held.node == change.node;
    });
    if (!death && !returns && change.action != ChangeAction::Drop)
        return;
    Held& held = hold(changeSentence(change, crew), Topic::Other);
    held.death = death;
    held.node = change.node;
}

void RunWarnings::takeRows(const RunBatch& batch, const Crew& crew) {
    for (const ChangeEvent& change : batch.changes)
        take(change, crew);
    for (const NoteRow& note : batch.notes) {
        const QString words = remarkSentence(note, crew);
        if (note.kind != NoteKind::Warning || words.isEmpty())
            continue;
        Held& held = hold(words, note.topic);
        held.node = note.node;
        held.noted = note.at;
    }
    const auto over = [&batch, &crew](const Held& held) {
        if (!saysNodeStands(held.topic) || !held.noted)
            return false;
        const auto stepped = [&held](const StepEvent& step) {
            return step.node == held.node && step.done > *held.noted;
        };
        const auto later = [&held](const RoundRow& round) { return round.end > *held.noted; };
        return held.node >= 0 && held.node < crew.workers
            ? std::any_of(batch.steps.begin(), batch.steps.end(), stepped)
            : std::any_of(batch.rounds.begin(), batch.rounds.end(), later);
    };
    m_held.erase(std::remove_if(m_held.begin(), m_held.end(), over), m_held.end());
}

void RunWarnings::takeProgress(Step rounds) {
    const auto over = [rounds](const Held& held) {
        return saysNodeStands(held.topic) && !held.noted && rounds > held.rounds;
    };
    m_held.erase(std::remove_if(m_held.begin(), m_held.end(), over), m_held.end());
}

} // namespace ringside
