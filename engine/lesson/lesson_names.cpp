// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lesson/lesson_runs.h"
#include "engine/lesson/question_reader.h"
#include "engine/lesson/run_facts.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/nearest_name.h"
#include "engine/scenario/schema/scenario_json.h"

#include <algorithm>
#include <charconv>

namespace ringside {

namespace {

bool hasSetting(const Scenario& scenario, std::string path) {
    std::ranges::replace(path, '.', '/');
    return path.find('~') == std::string::npos // which a pointer would take for an escape
        && scenarioToJson(scenario).contains(nlohmann::ordered_json::json_pointer('/' + path));
}

void checkCollectives(const Place& place, const Scenario& scenario) {
    if (scenario.cluster.workers != 4 || !factFault(place.run, scenario, "sum.0").empty())
        throw Error(phrase("The panel collectives needs a trained ring of four workers."));
    if (!place.key.empty()
        && (place.key != "play"
            || (place.value != "all" && !std::ranges::contains(collectiveIds, place.value))))
        throw Error(phrase("Use collectives?play=all, or name a collective, such as ?play=%1.",
            {nearestName(place.value, {collectiveIds.begin(), collectiveIds.end()})}));
}

class NameCheck {
public:
    NameCheck(const Lesson& lesson, LessonFaults& faults)
        : m_lesson(lesson)
        , m_faults(faults)
        , m_drawn(classValues(lesson)) { }
    void run();

private:
    void checkRun(const LessonRun& run);
    void checkAct(const LessonAct& act);
    void checkText(int line, std::string_view text);
    void checkFormula(int line, const Formula& formula);
    void checkPlace(int line, const Place& place);
    void checkClasses(const std::string& run) const;
    void checkComparison(const Place& place, const std::vector<std::string>& runs) const;
    void checkNode(const Place& place, const Scenario& scenario) const;
    const Scenario& scenario(const std::string& run) const;
    Quantity unitOf(const std::string& name) const;

    const Lesson& m_lesson;
    LessonFaults& m_faults;
    DrawnValues m_drawn;
    LessonScenarios m_scenarios;
};

void NameCheck::run() {
    for (const LessonRun& run : m_lesson.runs)
        checkRun(run);
    for (const LessonRun& run : m_lesson.runs)
        if (!run.baseline.empty())
            m_faults.guard(run.line, [&] { scenario(run.baseline); });
    for (const LessonAct& act : m_lesson.acts)
        checkAct(act);
    for (const Expectation& promise : m_lesson.expectations)
        checkFormula(promise.line, promise.formula);
}

void NameCheck::checkRun(const LessonRun& run) {
    Scenario scenario; // what a faulty run leaves, so that others may build on it
    m_faults.guard(run.line, [&] { scenario = scenarioOf(run, m_scenarios, m_drawn); });
    for (const std::string& path : run.controls)
        if (!hasSetting(scenario, path))
            m_faults.add(run.line, phrase("%1 is not a scenario field.", {path}));
    for (const auto& [path, values] : run.offered)
        for (const std::string& value : values)
            if (const std::string setting = path + '=' + value; hasSetting(scenario, path))
                m_faults.guard(run.line, [&] { withSetting(scenario, setting); });
    m_scenarios.emplace(run.name, std::move(scenario));
}

void NameCheck::checkAct(const LessonAct& act) {
    for (const LessonPart& part : act.parts) {
        if (part.kind == LessonPart::Kind::Picture)
            checkPlace(part.line, part.place);
        else if (part.kind != LessonPart::Kind::Question)
            checkText(part.line, part.text);
    }
    if (!act.question)
        return;
    for (const Answer& answer : act.question->answers) {
        checkText(answer.line, answer.text);
        if (!answer.run.empty())
            m_faults.guard(answer.line, [&] { scenario(answer.run); });
    }
    for (const AskedValue& value : act.question->values)
        checkFormula(value.line, value.right);
    for (const Thought& thought : act.question->thoughts)
        for (const Formula& value : thought.values)
            checkFormula(thought.line, value);
}

void NameCheck::checkText(int line, std::string_view text) {
    m_faults.guard(line, [&] {
        for (const Formula& formula : formulasIn(text))
            checkFormula(line, formula);
    });
    for (const Place& place : placesIn(text))
        if (runsOf(place).size() == 1)
            checkPlace(line, place);
        else
            m_faults.add(line,
                phrase("This link refers to several runs, but a link can open only one run. Use a "
                       "figure to compare runs."));
}

void NameCheck::checkFormula(int line, const Formula& formula) {
    m_faults.guard(line, [&] { formula.value([&](const auto& name) { return unitOf(name); }); });
}

Quantity NameCheck::unitOf(const std::string& name) const {
    const std::size_t dot = name.find('.');
    if (dot == std::string::npos && m_drawn.contains(name))
        return {m_drawn.at(name)};
    if (dot == std::string::npos)
        throw Error(phrase("\"%1\" is not a known name. Use a run's metric (RUN.METRIC, such as "
                           "eight.epoch_s) or a variable defined under \"draw\".",
            {name}));
    const std::string run = name.substr(0, dot), fact = name.substr(dot + 1);
    if (const std::string fault = factFault(run, scenario(run), fact); !fault.empty())
        throw Error(fault);
    return factUnit(fact);
}

const Scenario& NameCheck::scenario(const std::string& run) const {
    if (const auto found = m_scenarios.find(run); found != m_scenarios.end())
        return found->second;
    std::vector<std::string> names;
    for (const auto& [name, known] : m_scenarios)
        names.push_back(name);
    throw Error(
        phrase("There is no run \"%1\"; did you mean \"%2\"?", {run, nearestName(run, names)}));
}

void NameCheck::checkPlace(int line, const Place& place) {
    m_faults.guard(line, [&] {
        if (const std::vector<std::string> runs = runsOf(place); runs.size() > 1)
            return checkComparison(place, runs);
        const Scenario& there = scenario(place.run);
        if (std::ranges::find(lessonPanels, place.panel) == lessonPanels.end())
            throw Error(phrase("There is no panel \"%1\"; did you mean \"%2\"?",
                {place.panel,
                    nearestName(place.panel, {lessonPanels.begin(), lessonPanels.end()})}));
        if (place.panel == "classes")
            checkClasses(place.run);
        if (place.panel == "collectives")
            return checkCollectives(place, there);
        checkNode(place, there);
    });
}

/// That panel compares what a classifier and its baseline answer.
void NameCheck::checkClasses(const std::string& name) const {
    const LessonRun* run = m_lesson.run(name);
    const LessonRun* baseline = run ? m_lesson.run(run->comparedWith()) : nullptr;
    if (!baseline)
        throw Error(phrase("The panel classes needs a baseline for run \"%1\".", {name}));
    for (const std::string& one : {name, baseline->name})
        if (const std::string fault = factFault(one, scenario(one), "accuracy"); !fault.empty())
            throw Error(fault);
}

/// "![Epoch time: four workers, eight](four+eight/epoch_s)".
void NameCheck::checkComparison(const Place& place, const std::vector<std::string>& runs) const {
    for (const std::string& run : runs)
        if (const std::string fault = factFault(run, scenario(run),
                place.panel == "timeline"       ? "step_s"
                    : place.panel == "learning" ? "accuracy"
                                                : place.panel);
            !fault.empty())
            throw Error(fault);
    if (place.key == "by" && (place.panel != "learning" || place.value != "time"))
        throw Error(
            phrase("Only learning curves have another axis. Use RUN+RUN/learning?by=time."));
    std::size_t names = 0;
    for (std::size_t at = place.words.find(": "); at != std::string::npos;
        at = place.words.find(", ", at + 1))
        ++names;
    if (names != runs.size())
        throw Error(phrase("This figure compares %1 runs, but the number of labels is %2. Use "
                           "![Title: label, label](RUN+RUN/METRIC).",
            {runs.size(), names}));
}

void NameCheck::checkNode(const Place& place, const Scenario& scenario) const {
    const std::string& value = place.value;
    int round = 0;
    const auto [end, error] = std::from_chars(value.data(), value.data() + value.size(), round);
    const bool isRound = value == "last" || (error == std::errc() && *end == '\0' && round > 0);
    const int workers = scenario.cluster.workers;
    const int nodes = place.key == "wait" ? workers : workers + serverCount(scenario);
    bool isNode = false;
    for (Rank rank = 0; rank < nodes; ++rank)
        isNode = isNode || nodeName(rank, workers) == value;
    if (place.key == "round" ? !isRound : !place.key.empty() && !isNode)
        throw Error(isRound || place.key == "round"
                ? phrase("Run \"%1\" has no round %2.", {place.run, value})
                : phrase("Run \"%1\" has no %2.", {place.run, value}));
    if (!place.key.empty() && place.key != "round" && place.key != "node" && place.key != "wait")
        throw Error(
            phrase("A link parameter must be node, wait or round, not \"%1\".", {place.key}));
}

/// All that decides whether an answer is right, without the words.
std::string meaningOf(const LessonQuestion& question) {
    std::string meaning = std::to_string(static_cast<int>(question.kind));
    const auto add = [&](const std::string& part) { meaning += '|' + part; };
    for (const Answer& answer : question.answers) {
        add(std::to_string(answer.place) + answer.run + answer.tag);
        for (const Formula& formula : formulasIn(answer.text))
            add(formula.text());
    }
    for (const AskedValue& value : question.values) {
        add(value.x.text() + ' ' + value.right.text());
        if (value.tolerance)
            add(std::to_string(value.tolerance->size) + (value.tolerance->isShare ? "%" : ""));
    }
    for (const Thought& thought : question.thoughts) {
        add(thought.tag);
        for (const Formula& value : thought.values)
            add(value.text());
    }
    return meaning;
}

} // namespace

void checkNames(const Lesson& lesson, LessonFaults& faults) {
    NameCheck(lesson, faults).run();
}

void requireSameQuestions(const Lesson& translation, const Lesson& original) {
    LessonFaults faults(translation.file);
    for (std::size_t act = 0; act < actNames.size(); ++act) {
        const auto &ours = translation.acts[act].question, &theirs = original.acts[act].question;
        if (ours && theirs && meaningOf(*ours) != meaningOf(*theirs))
            faults.add(ours->line,
                phrase("This question differs from the one in %1. A translation must keep the same "
                       "answers, tags and formulas, in the same order.",
                    {original.file}));
    }
    faults.raise();
}

} // namespace ringside
