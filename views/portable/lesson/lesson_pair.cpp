// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/lesson/lesson_pair.h"

#include "engine/base/error.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>
#include <algorithm>

namespace ringside {

namespace {

SetupResult resultOfRun(const Scenario& scenario, const RunFacts& facts) {
    return {isTimedPerStep(scenario) ? facts.fact("step_s").value : facts.wholeEpochSeconds()};
}

/// A lesson's run keeps the name and the notes of the example that it came from.
ScenarioRequest unnamedRequest(Scenario scenario) {
    scenario.name.clear();
    scenario.notes.clear();
    return ScenarioRequest::exactly(scenario);
}

bool hasAccuracy(const RunFacts& facts) {
    return facts.fact("accuracy").value > 0;
}

LessonPair pairOfRuns(const Scenario& own, const RunFacts& ownFacts, const Scenario& baseline,
    const RunFacts& baselineFacts) {
    const ComparedSetup setup(unnamedRequest(own), {.chosen = unnamedRequest(baseline)});
    AnswerFacts facts{setup.scenario, setup.baseline, setup.note, resultOfRun(own, ownFacts),
        resultOfRun(baseline, baselineFacts)};
    if (setup.baseline)
        facts.name = capital(baselineName(setup.scenario, setup.baseline->scenario));
    SetupAnswer answer = makeAnswer(facts);
    if (answer.baseline && !answer.factor) // the Run tab names it in its list
        answer.lead += QStringLiteral(" (%1)").arg(answer.baselineTag());
    if (answer.baseline && hasAccuracy(ownFacts) && hasAccuracy(baselineFacts))
        answer.note = (answer.note + u' '
            + QCoreApplication::translate("Lesson", "Final accuracy with one seed: %1 against %2.")
                .arg(shareText(ownFacts.fact("accuracy").value),
                    shareText(baselineFacts.fact("accuracy").value)))
                          .trimmed();
    return {setup, answer};
}

const LessonRun* comparedRun(const Lesson& lesson, Act act) {
    const auto priority = [](const LessonRun& run) {
        return std::pair(!run.controls.empty(), !run.baseline.empty());
    };
    const LessonRun* found = nullptr;
    for (const LessonRun& run : lesson.runs)
        if (run.act == act && (!found || priority(run) >= priority(*found)))
            found = &run;
    return found;
}

/// A try that takes the baseline's side in a control is compared with the variation instead.
Scenario baselineOfTry(const Scenario& own, const Scenario& stated,
    const std::vector<std::string>& controls, const Scenario& tried) {
    const auto agree = [](const Scenario& a, const Scenario& b, const std::string& path) {
        return settingValue(a, path) == settingValue(b, path);
    };
    const bool takesOtherSide = std::ranges::any_of(controls, [&](const std::string& path) {
        return !agree(own, stated, path) && agree(tried, stated, path);
    });
    Scenario baseline = takesOtherSide ? own : stated;
    for (const std::string& path : controls) {
        if (path == runTabControl || path == "architecture.kind" || !agree(own, stated, path))
            continue;
        try {
            baseline = withSetting(baseline, path + '=' + jsonText(settingValue(tried, path)));
        } catch (const ScenarioError&) {
            continue; // the baseline keeps its value, and its name says so
        }
    }
    if (tried.architecture.kind == own.architecture.kind
        || (tried.model == own.model && haveSameRacks(tried, own)))
        return baseline;
    // The chosen architecture has brought its own model or racks, which its rival needs too.
    const ComparedSetup fair(unnamedRequest(tried), {.heldRival = baseline.architecture.kind});
    return fair.baseline ? fair.baseline->scenario : tried;
}

} // namespace

std::optional<LessonPair> lessonPair(PreparedLesson& lesson, Act act) {
    const LessonRun* own = comparedRun(lesson.lesson(), act);
    if (!own)
        return std::nullopt;
    const std::string& baseline = own->comparedWith();
    if (!lesson.lesson().run(baseline))
        return std::nullopt;
    Rehearsal& runs = lesson.rehearsal();
    return pairOfRuns(runs.scenario(own->name), runs.facts(own->name), runs.scenario(baseline),
        runs.facts(baseline));
}

LessonPair triedPair(const LessonPair& start, const std::vector<std::string>& controls,
    const Scenario& tried, const RunFacts& facts, SimulatedFacts& simulated) {
    const Scenario& own = start.setup.scenario;
    Scenario baseline = start.setup.baseline
        ? baselineOfTry(own, start.setup.baseline->scenario, controls, tried)
        : own;
    const bool isRunTab = std::ranges::count(controls, runTabControl) > 0
        && isEager(tried.architecture.kind) && hasRunTabSettings(tried);
    if (isRunTab)
        baseline = withRunTabSettings(baseline);
    LessonPair pair
        = pairOfRuns(tried, facts, baseline, simulated.of(baseline, hasAccuracy(facts)));
    if (isRunTab && pair.answer.baseline)
        pair.answer.note
            = (QCoreApplication::translate("Lesson", "Both have the Run tab's settings.") + u' '
                + pair.answer.note)
                  .trimmed();
    return pair;
}

Scenario withRunTabSettings(Scenario scenario) {
    if (!isEager(scenario.architecture.kind))
        return scenario;
    for (const char* path :
        {"architecture.missed_results", "architecture.activation_window", "training.epoch_by"})
        copySetting(path, Scenario(), scenario);
    return ScenarioRequest(scenario).adapted().scenario;
}

bool hasRunTabSettings(const Scenario& scenario) {
    return haveSameSettings(withRunTabSettings(scenario), scenario);
}

nlohmann::json settingValue(const Scenario& scenario, const std::string& path) {
    std::string pointer = '/' + path;
    std::ranges::replace(pointer, '.', '/');
    const nlohmann::json all(scenarioToJson(scenario));
    const nlohmann::json::json_pointer field(pointer);
    return all.contains(field) ? all.at(field) : nlohmann::json();
}

} // namespace ringside
