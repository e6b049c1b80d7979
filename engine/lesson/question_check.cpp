// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lesson/question_reader.h"

#include <algorithm>

namespace ringside {

namespace {

void requireThoughts(const LessonQuestion& question, LessonFaults& faults) {
    for (const Answer& answer : question.answers)
        if (answer.place != 1 && (answer.tag.empty() || answer.thought.empty()))
            faults.add(answer.line,
                phrase(
                    "This wrong answer needs a misconception comment that says why a student might "
                    "choose it. Example: <!-- linear: Twice the workers, half the time. -->."));
}

void checkChoice(const LessonQuestion& question, LessonFaults& faults) {
    const auto right = std::ranges::count(question.answers, 1, &Answer::place);
    if (right != 1)
        faults.add(question.line,
            phrase("Exactly one answer must be correct; %1 are marked as correct with [(X)].",
                {right}));
    if (question.answers.size() < 2)
        faults.add(question.line, phrase("A multiple-choice question needs at least two answers."));
    requireThoughts(question, faults);
}

void checkOrder(const LessonQuestion& question, LessonFaults& faults) {
    std::vector<int> places;
    for (const Answer& answer : question.answers)
        places.push_back(answer.run.empty() ? 0 : answer.place);
    std::ranges::sort(places);
    bool complete = places.size() > 1;
    for (std::size_t i = 0; i < places.size(); ++i)
        complete = complete && places[i] == static_cast<int>(i) + 1;
    if (!complete)
        faults.add(question.line,
            phrase("A ranking question must use the ranks 1 to %1, each once.", {places.size()}));
    requireThoughts(question, faults);
}

void checkThoughtValues(const LessonQuestion& question, std::size_t asked, LessonFaults& faults) {
    const Phrase wants = question.kind == QuestionKind::Curve
        ? phrase("The question asks for %1 points on a curve", {asked})
        : phrase("The question asks for one number");
    for (const Thought& thought : question.thoughts)
        if (thought.values.size() != asked)
            faults.add(thought.line,
                phrase("%1, but the misconception \"%2\" gives a different number of values: %3.",
                    {wants, thought.tag, thought.values.size()}));
}

} // namespace

void checkQuestion(const LessonQuestion& question, LessonFaults& faults) {
    if (question.kind == QuestionKind::Choice)
        return checkChoice(question, faults);
    if (question.kind == QuestionKind::Order)
        return checkOrder(question, faults);
    const auto asked = static_cast<std::size_t>(std::ranges::count_if(
        question.values, [](const AskedValue& value) { return value.tolerance.has_value(); }));
    if (question.kind == QuestionKind::Curve && (asked < 2 || asked == question.values.size()))
        faults.add(question.line,
            phrase("A curve question needs one given point and at least two points for the student "
                   "to draw."));
    if (question.thoughts.empty())
        faults.add(question.line,
            phrase(
                "This question needs a misconception comment that gives a likely wrong answer and "
                "its reason. Example: <!-- linear 3.8: Twice the workers, half the time. -->."));
    checkThoughtValues(question, question.kind == QuestionKind::Number ? 1 : asked, faults);
}

} // namespace ringside
