// SPDX-License-Identifier: GPL-3.0-or-later
// What the lecturer reads; the hall never sees it.
#include "views/hall/lecture.h"

namespace ringside {

TalkCues Lecture::cues() const {
    if (!lesson())
        return {};
    const Act act = place().act();
    TalkCues cues{lesson()->notes(act, Cue::Say), lesson()->notes(act, Cue::Do),
        lesson()->notes(act, Cue::Ask)};
    switch (place().step()) {
    case LessonStep::Situation:
        cues.say = lesson()->paragraphs(act).mid(1) + cues.say;
        break;
    case LessonStep::Question:
        cues.say = lesson()->paragraphs(act) + cues.say;
        cues.act.prepend(tr("Give students 30 seconds to decide on their own."));
        cues.ask.clear(); // nobody is asked for reasons yet
        break;
    case LessonStep::Hands:
        return {{tr("Who votes for A? Who votes for B?")},
            {tr("Type each vote count and press Enter. If fewer than a third are right, let "
                "students discuss in pairs for a minute. Then vote again.")},
            {}};
    case LessonStep::Run:
        return {{tr("Each worker is a real process. Watch which workers wait.")},
            {tr("Let the run finish before you explain.")}, {}};
    case LessonStep::Compare:
        return cuesOfComparison();
    case LessonStep::Why:
        if (place().looks())
            return {{m_controller.clues()[std::size_t(place().part())].explanation}, {}, {}};
        cues.say += lesson()->paragraphs(act).mid(1);
        break;
    case LessonStep::Flip:
        cues.say = lesson()->paragraphs(act).mid(1) + cues.say;
        break;
    case LessonStep::Transfer:
        cues.say
            = lesson()->paragraphs(act, place().isAnswered()).mid(place().isAnswered() ? 0 : 1);
        break;
    }
    return cues;
}

/// The gap first; the reason is for the hall to find.
TalkCues Lecture::cuesOfComparison() const {
    TalkCues cues{{}, {tr("Ask two students for their explanation before you give yours.")},
        lesson()->notes(Act::Question, Cue::Ask)};
    const TalkAnswer* most = favourite();
    if (most && most->isRight)
        cues.say = {tr("Most of you predicted this result. What explains it?")};
    else if (most)
        cues.say
            = {tr("Most of you assumed: “%1” Why does the run show otherwise?").arg(most->thought)};
    return cues;
}

TalkNext Lecture::next() const {
    LessonPlace ahead = place();
    if (!lesson())
        return {m_controller.error().isEmpty() ? QString() : tr("Try again"), {}, {}};
    if (!ahead.goOn())
        return {source().next().isNone() ? tr("End of the lesson") : tr("Next lesson"), {}, {}};
    TalkNext next = described(ahead);
    if (ahead.goOn())
        next.then = described(ahead).what;
    return next;
}

QString Lecture::lastAnswer() const {
    const LessonQuestion& question = m_controller.question(Act::Transfer);
    return lesson()->words(question, rightAnswer(question, lesson()->rehearsal()));
}

TalkNext Lecture::described(const LessonPlace& place) const {
    const auto headline = [&] { return lesson()->paragraphs(place.act()).value(0); };
    switch (place.step()) {
    case LessonStep::Situation:
        break;
    case LessonStep::Question:
        return {tr("Question"), headline(), {}};
    case LessonStep::Hands:
        return {tr("Count the votes"), {}, {}};
    case LessonStep::Run:
        return {tr("Live run"),
            tr("Worker processes train for about %1 s.").arg(m_controller.timeouts().replay / 1000),
            {}};
    case LessonStep::Compare:
        return {tr("Result and predictions"), {}, {}};
    case LessonStep::Why: {
        if (place.part() >= int(m_controller.clues().size()))
            return {tr("Explanation"), headline(), {}};
        const Clue& clue = m_controller.clues()[std::size_t(place.part())];
        return {QString::fromStdString(clue.place.words), clue.explanation, {}};
    }
    case LessonStep::Flip:
        return place.runs() ? TalkNext{tr("Variation of the experiment"), headline(), {}}
                            : TalkNext{tr("Results side by side"), {}, {}};
    case LessonStep::Transfer:
        if (place.isEnd())
            return {tr("Summary"), {}, {}};
        return place.isAnswered() ? TalkNext{tr("Correct answer"), lastAnswer(), {}}
                                  : TalkNext{tr("Transfer question"), headline(), {}};
    }
    return {};
}

} // namespace ringside
