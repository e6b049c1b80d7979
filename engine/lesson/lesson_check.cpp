// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lesson/lesson_check.h"

#include "engine/base/side_by_side.h"
#include "engine/lesson/answers.h"
#include "engine/scenario/schema/object_reader.h"
#include "engine/scenario/workload.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace ringside {

namespace {

constexpr std::array<std::string_view, 9> ordinals{
    "first", "second", "third", "fourth", "fifth", "sixth", "seventh", "eighth", "ninth"};

std::string threeDigits(double value) {
    std::array<char, 40> text{};
    std::snprintf(text.data(), text.size(), "%.3g", value);
    return text.data();
}

/// One rehearsal after the other adds to the report.
class LessonCheck {
public:
    LessonCheck(const Lesson& lesson, SimulatedFacts& facts)
        : m_lesson(lesson)
        , m_facts(facts) {
        for (const Expectation& promise : lesson.expectations)
            m_report.promises.push_back({promise});
    }
    LessonReport run(int seeds);

private:
    bool simulateRuns(const DrawnValues& drawn, std::uint64_t seed) const;
    void add(const DrawnValues& drawn, std::uint64_t seed);
    void fillTexts(Rehearsal& rehearsal);
    void checkPromise(PromiseRange& range, Rehearsal& rehearsal, const std::string& when);
    void checkChoice(const LessonQuestion& question, Rehearsal& rehearsal);
    void checkOrder(const LessonQuestion& question, Rehearsal& rehearsal);
    void checkThoughts(const LessonQuestion& question, Rehearsal& rehearsal);
    void fault(int line, const std::string& sentence);

    const Lesson& m_lesson;
    SimulatedFacts& m_facts;
    LessonReport m_report;
};

LessonReport LessonCheck::run(int seeds) {
    const std::vector<DrawnValues> variants = allValues(m_lesson);
    m_report.variants = static_cast<int>(variants.size());
    m_report.seeds = seeds;
    const auto perVariant = static_cast<std::size_t>(seeds);
    sideBySide(variants.size() * perVariant, [&](std::size_t number) {
        return simulateRuns(variants[number / perVariant], 1 + number % perVariant);
    });
    for (const DrawnValues& drawn : variants)
        for (int seed = 1; seed <= seeds; ++seed)
            add(drawn, static_cast<std::uint64_t>(seed));
    return std::move(m_report);
}

std::string whenOf(const DrawnValues& drawn, std::uint64_t seed) {
    std::string when = " with seed " + std::to_string(seed);
    for (const auto& [name, value] : drawn)
        when += ", " + name + ' ' + numberText(value);
    return when;
}

/// Ahead of add(), which then finds the facts that it asks for, and says what is wrong.
bool LessonCheck::simulateRuns(const DrawnValues& drawn, std::uint64_t seed) const {
    try {
        Rehearsal rehearsal(m_lesson, drawn, m_facts, seed);
        for (const auto& [line, formula] : formulasOf(m_lesson))
            rehearsal.value(formula);
        for (const LessonRun& run : m_lesson.runs)
            rehearsal.facts(run.name);
        return true;
    } catch (const Error&) {
        return false;
    }
}

void LessonCheck::add(const DrawnValues& drawn, std::uint64_t seed) {
    Rehearsal rehearsal(m_lesson, drawn, m_facts, seed);
    for (PromiseRange& range : m_report.promises)
        checkPromise(range, rehearsal, whenOf(drawn, seed));
    for (const LessonAct& act : m_lesson.acts) {
        if (!act.question)
            continue;
        if (act.question->kind == QuestionKind::Choice)
            checkChoice(*act.question, rehearsal);
        else if (act.question->kind == QuestionKind::Order)
            checkOrder(*act.question, rehearsal);
        else
            checkThoughts(*act.question, rehearsal);
    }
    fillTexts(rehearsal);
    for (const LessonRun& run : m_lesson.runs)
        m_report.longestRunS
            = std::max(m_report.longestRunS, rehearsal.facts(run.name).clusterSeconds());
}

/// Every number of every text must be one.
void LessonCheck::fillTexts(Rehearsal& rehearsal) {
    for (const LessonAct& act : m_lesson.acts)
        for (const LessonPart& part : act.parts)
            if (part.kind == LessonPart::Kind::Text || part.kind == LessonPart::Kind::Note)
                rehearsal.filled(part.text, [&](const Quantity& number) {
                    if (std::isnan(number.value)
                        || (std::isinf(number.value) && number.seconds != 1))
                        fault(part.line, "A formula in this text divides by zero.");
                    return std::string();
                });
}

void LessonCheck::checkPromise(PromiseRange& range, Rehearsal& rehearsal, const std::string& when) {
    const double value = rehearsal.value(range.promise.formula).value;
    range.lowest = std::min(range.lowest, value);
    range.highest = std::max(range.highest, value);
    if (!range.holds || (value >= range.promise.low && value <= range.promise.high))
        return;
    range.holds = false;
    range.failure = range.promise.formula.text() + " is " + threeDigits(value) + when
        + ", expected " + threeDigits(range.promise.low) + " .. " + threeDigits(range.promise.high)
        + '.';
}

void LessonCheck::checkChoice(const LessonQuestion& question, Rehearsal& rehearsal) {
    std::vector<std::pair<double, const Answer*>> values;
    for (const Answer& answer : question.answers)
        if (const std::vector<Formula> formulas = formulasIn(answer.text); !formulas.empty())
            values.emplace_back(rehearsal.value(formulas.front()).value, &answer);
    std::ranges::sort(values);
    for (std::size_t i = 1; i < values.size(); ++i) {
        const auto& [low, lower] = values[i - 1];
        const auto& [high, upper] = values[i];
        const double distance = (high - low) / std::abs(high);
        if (lower->place + upper->place == 1)
            m_report.nearestWrong = std::min(m_report.nearestWrong, distance);
        if (!(distance >= nearestAnswers))
            fault(std::max(lower->line, upper->line),
                '"' + threeDigits(low) + "\" and \"" + threeDigits(high)
                    + "\" are too close: answer options must differ by at least 12 %.");
    }
}

void LessonCheck::checkOrder(const LessonQuestion& question, Rehearsal& rehearsal) {
    std::vector<std::pair<double, const Answer*>> byTime;
    for (const Answer& answer : question.answers)
        byTime.emplace_back(rehearsal.facts(answer.run).fact("epoch_s").value, &answer);
    std::ranges::sort(byTime);
    for (std::size_t i = 0; i < byTime.size() && i < ordinals.size(); ++i) {
        const Answer& answer = *byTime[i].second;
        if (answer.place != static_cast<int>(i) + 1)
            fault(answer.line,
                "The answer key does not match the epoch times: run \"" + answer.run + "\" comes "
                    + std::string(ordinals[i]) + ", not "
                    + std::string(ordinals[static_cast<std::size_t>(answer.place - 1)]) + '.');
        if (i > 0)
            m_report.nearestWrong
                = std::min(m_report.nearestWrong, 1 - byTime[i - 1].first / byTime[i].first);
    }
}

/// A thought that leads to the right number would call it wrong.
void LessonCheck::checkThoughts(const LessonQuestion& question, Rehearsal& rehearsal) {
    const auto right = std::get<std::vector<double>>(rightAnswer(question, rehearsal));
    for (const Thought& thought : question.thoughts) {
        std::vector<double> values;
        double distance = 0; // of a curve the farthest point counts
        for (std::size_t i = 0; i < thought.values.size(); ++i) {
            values.push_back(rehearsal.value(thought.values[i]).value);
            const double larger = std::max(std::abs(values[i]), std::abs(right[i]));
            distance = std::max(distance, std::abs(values[i] - right[i]) / larger);
        }
        m_report.nearestWrong = std::min(m_report.nearestWrong, distance);
        if (isNear(question, values, right))
            fault(thought.line,
                "\"" + thought.tag + "\" gives " + threeDigits(values.front())
                    + ", which would be graded as correct because it is within the tolerance.");
    }
}

void LessonCheck::fault(int line, const std::string& sentence) {
    const std::string path = m_lesson.file + ':' + std::to_string(line);
    if (std::ranges::find(m_report.faults, path, &Fault::path) == m_report.faults.end())
        m_report.faults.push_back({path, sentence});
}

} // namespace

bool LessonReport::holds() const {
    return faults.empty() && std::ranges::all_of(promises, &PromiseRange::holds);
}

LessonReport rehearse(const Lesson& lesson, int seeds, SimulatedFacts& facts) {
    return LessonCheck(lesson, facts).run(seeds);
}

ProcessCheck checkWithProcesses(
    const Lesson& lesson, SimulatedFacts& simulated, const RunWithProcesses& run) {
    const DrawnValues drawn = classValues(lesson);
    Rehearsal expected(lesson, drawn, simulated), real(lesson, drawn, simulated);
    ProcessCheck check;
    for (const LessonRun& made : lesson.runs) {
        if (!supports(real.scenario(made.name), Capability::Training))
            continue;
        real.replace(made.name, run(real.scenario(made.name)));
        ++check.runs;
    }
    for (const auto& [line, formula] : formulasOf(lesson)) {
        const double wanted = expected.value(formula).value, found = real.value(formula).value;
        ++check.numbers;
        if (found != wanted)
            check.differences.push_back({lesson.file + ':' + std::to_string(line),
                formula.text() + " is " + numberText(found) + " with real processes but "
                    + numberText(wanted) + " in simulation."});
    }
    return check;
}

} // namespace ringside
