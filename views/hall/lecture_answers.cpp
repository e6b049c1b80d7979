// SPDX-License-Identifier: GPL-3.0-or-later
// What hands are raised for.
#include "views/hall/lecture.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

TalkAnswer answerOf(const QString& text, const std::string& thought, bool right) {
    TalkAnswer answer;
    answer.text = text;
    answer.thought = QString::fromStdString(thought);
    answer.isRight = right;
    return answer;
}

} // namespace

std::vector<TalkAnswer> Lecture::answersTo(const LessonQuestion& question) {
    std::vector<TalkAnswer> answers;
    for (const Answer& answer : question.answers)
        answers.push_back(
            answerOf(lesson()->plain(answer.text), answer.thought, answer.place == 1));
    if (question.kind == QuestionKind::Number)
        answers = numbersFor(question);
    if (question.kind == QuestionKind::Curve)
        answers = curvesFor(question);
    for (std::size_t i = 0; i < answers.size(); ++i)
        answers[i].letter = QChar(char16_t(u'A' + i));
    return answers;
}

/// On the chart, beside the values of the answers.
void Lecture::addLetters() {
    AnswerPicture& picture = m_columns.picture;
    for (std::size_t i = 0; i < std::min(m_answers.size(), picture.options.size()); ++i)
        m_answers[i].value = picture.options[i].value;
    const LessonQuestion& question = m_controller.question(Act::Question);
    if (question.kind == QuestionKind::Number && !m_columns.empty())
        for (const TalkAnswer& answer : m_answers)
            picture.options.push_back({answer.letter, answer.value.value_or(0)});
    for (const TalkAnswer& answer : m_answers) {
        if (answer.curve.empty())
            continue;
        AnswerCurve curve{answer.letter, {}};
        std::size_t next = 0;
        for (const AnswerColumn& column : picture.columns)
            curve.values.push_back(
                column.drawn ? std::optional(answer.curve[next++]) : std::nullopt);
        picture.curves.push_back(std::move(curve));
    }
}

/// Those that people give become answers to choose, by size.
std::vector<TalkAnswer> Lecture::numbersFor(const LessonQuestion& question) {
    Rehearsal& rehearsal = lesson()->rehearsal();
    const Quantity right = rehearsal.value(question.values.front().right);
    std::vector<std::pair<double, std::string>> values{{right.value, {}}};
    const bool isCount = right.sameUnit({}) && right.value == std::round(right.value);
    for (const Thought& thought : question.thoughts) {
        // A fraction would give a wrong count away. Small values may be ratios and stay exact.
        const double value = rehearsal.value(thought.values.front()).value;
        values.emplace_back(isCount && value >= 10 ? std::round(value) : value, thought.sentence);
    }
    std::ranges::sort(values);
    std::vector<TalkAnswer> answers;
    for (const auto& [value, thought] : values) {
        answers.push_back(
            answerOf(lesson()->words(question, std::vector{value}), thought, thought.empty()));
        answers.back().value = value;
    }
    return answers;
}

/// The curves that people draw, the highest first: two hundred cannot draw at the same time.
std::vector<TalkAnswer> Lecture::curvesFor(const LessonQuestion& question) {
    Rehearsal& rehearsal = lesson()->rehearsal();
    using Curve = std::pair<std::vector<double>, std::string>;
    std::vector<Curve> drawn{{std::get<std::vector<double>>(rightAnswer(question, rehearsal)), {}}};
    for (const Thought& thought : question.thoughts) {
        drawn.emplace_back(std::vector<double>(), thought.sentence);
        for (const Formula& value : thought.values)
            drawn.back().first.push_back(rehearsal.value(value).value);
    }
    std::ranges::sort(drawn, std::greater());
    std::vector<TalkAnswer> answers;
    for (const auto& [values, thought] : drawn) {
        answers.push_back(answerOf(lesson()->words(question, values), thought, thought.empty()));
        answers.back().curve = values;
    }
    return answers;
}

} // namespace ringside
