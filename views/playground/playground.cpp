// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playground/playground.h"

#include "engine/scenario/adaptation/typed_edit.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/workload.h"
#include "engine/setup/choices.h"
#include "engine/setup/scenario_field.h"
#include "engine/setup/setup_summary.h"
#include "engine/setup/slowdown.h"
#include "engine/words/catalog_words.h"
#include "engine/words/error_text.h"
#include "engine/words/number_text.h"
#include "views/playground/playground_controls.h"
#include "views/playground/playground_layouts.h"
#include "views/playground/playground_phrases.h"
#include "views/playground/playground_price.h"
#include "views/playground/playground_scenario.h"
#include "views/playground/playground_tried.h"
#include "views/portable/lesson/course.h"
#include "views/portable/page/page_colors.h"
#include "views/portable/panel/panel_choice.h"
#include "views/portable/theme/symbols.h"

#include <functional>
#include <new>
#include <utility>

namespace ringside {

namespace {

using Json = nlohmann::json;

Json frameJson() {
    Json frame{{"version", QCoreApplication::applicationVersion().toStdString()}};
    frame["inks"] = inkNames;
    for (const auto& [name, phrase] : playgroundPhrases())
        frame["text"][name] = phrase.toStdString();
    for (int index = 0; const BuiltInLesson& lesson : builtInLessons()) {
        const std::string title(titleOf(lesson, lessonLanguage().toStdString()));
        frame["lessons"].push_back({{"name", lesson.name},
            {"title", markedIfOptional(index++, QString::fromStdString(title)).toStdString()}});
    }
    for (const auto& [title, first] : lessonChapters())
        frame["lessons"][static_cast<std::size_t>(first)]["chapter"] = title.toStdString();
    return frame;
}

/// Normal, twice as slow, four times as slow, and normal again.
Scenario withNextSlowdown(const Scenario& scenario, Rank worker) {
    if (worker < 0 || worker >= scenario.cluster.workers)
        throw Error("There is no worker " + std::to_string(worker) + '.');
    const double factor = slowdownOf(scenario, worker).value_or(4);
    return withSlowdown(scenario, worker, factor < 2 ? 2 : factor < 4 ? 4 : 1);
}

/// Why the fields that differ in `edited` have no effect, for those that have none.
QStringList unusedFieldTexts(const Scenario& before, const Scenario& edited) {
    QStringList texts;
    for (const std::string& path : changedPaths(before, edited))
        if (const ScenarioField* field = scenarioField(QString::fromStdString(path));
            field && !field->isFor(edited))
            texts << PlaygroundText::tr("%1 has no effect. %2")
                         .arg(field->labelText(), field->reasonText(edited));
    return texts;
}

ComparedSetup editedSetup(const Json& request, QStringList& warnings) {
    const ComparedSetup before = setupOfRequest(request);
    ScenarioRequest choices = before.request;
    const Scenario shown = choices.adapted().scenario;
    if (request.contains("typed"))
        choices = withTypedValue(choices, request.at("control"),
            QString::fromStdString(request.at("typed").get<std::string>()));
    else if (request.contains("control"))
        choices = withControl(choices, request.at("control"), request.at("index"),
            request.contains("value") ? std::optional(request.at("value").get<double>())
                                      : std::nullopt,
            request.value("option", ""));
    if (request.contains("layout"))
        choices
            = choices.withLayout(layoutScenario(scenarioOfRequest(choices), request.at("layout")));
    if (request.contains("slow"))
        choices = choices.withEdit(shown, withNextSlowdown(shown, request.at("slow")));
    if (request.contains("set")) {
        const std::vector<std::string> typed{request.at("set").get<std::string>()};
        const Scenario unchecked = withUncheckedSettings(shown, typed);
        if (unchecked.cluster.workers > maxPlaygroundWorkers)
            requirePlayable(unchecked);
        choices = withTypedEdit(choices, {typed});
        warnings = unusedFieldTexts(shown, unchecked);
    }
    if (request.contains("baselineEntry"))
        return ComparedSetup(
            choices, baselineEntries(before).at(request.at("baselineEntry")).choice);
    if (request.contains("layout"))
        return ComparedSetup(choices, {before.request, before.request}).holding(before.choice);
    if (request.value("control", "") != "preset")
        return choices == before.request ? before : afterChoice(before, choices);
    const std::vector<PlaygroundQuestion> questions = playgroundQuestions();
    const std::size_t index = request.at("index");
    return index < questions.size() ? setupOfQuestion(questions[index]) : ComparedSetup(choices);
}

Json baselinesJson(const Json& request) {
    Json entries = Json::array();
    for (const BaselineEntry& entry : baselineEntries(setupOfRequest(request)))
        entries.push_back({{"text", entry.text.toStdString()}, {"isCurrent", entry.isCurrent}});
    return entries;
}

Json editedJson(const Json& request) {
    QStringList warnings;
    const ComparedSetup setup = editedSetup(request, warnings);
    const ScenarioRequest& choices = setup.request;
    const Scenario scenario = scenarioOfRequest(choices);
    requirePlayable(scenario);
    // A setting that the architecture drops is a warning. Other adjustments serve its purpose.
    Adaptation adjusted = choices.adapted(), dropped = adjusted;
    const auto isDropped
        = [](const Adjustment& one) { return one.reason == AdaptationReason::Unsupported; };
    std::erase_if(adjusted.adjustments, isDropped);
    std::erase_if(dropped.adjustments, std::not_fn(isDropped));
    warnings = warnings + adjustmentTexts(dropped) + adaptationNoteTexts(adjusted);
    if (const std::int64_t fixed = choices.fixedGlobalBatch();
        fixed > 0 && fixed != globalBatch(scenario))
        warnings << PlaygroundText::tr(
            "The global batch is %1, not the fixed %2, which these workers cannot share evenly.")
                        .arg(countText(globalBatch(scenario)), countText(fixed));
    const QString notes
        = scenario.notes.empty() ? adjustmentTexts(adjusted).join(u' ') : notesText(scenario);
    Json answer{{"link", scenarioLink(scenario)}, {"choices", choices.toText()},
        {"name", scenario.name}, {"notes", notes.toStdString()},
        {"warnings", warnings.join(u' ').toStdString()},
        {"workload",
            (supports(scenario, Capability::Training) ? dataText(scenario) : modelText(scenario))
                .toStdString()},
        {"trainable", supports(scenario, Capability::Training)},
        {"controls", controlsJson(choices)}, {"layouts", playgroundLayouts(scenario)}};
    answer["prefersBars"] = setup.baseline && prefersBars(setup.baseline->scenario, scenario);
    answer.update(baselineJson(setup));
    return answer;
}

std::string errorAnswer(const QString& text) {
    return jsonText(Json{{"error", text.toStdString()}});
}

} // namespace

std::string Playground::answer(const std::string& request) {
    try {
        return dispatch(parsedJson<Json>(request));
    } catch (const ScenarioError& error) {
        QStringList lines;
        for (const Fault& fault : error.faults())
            lines << errorText(fault);
        return errorAnswer(lines.join(u'\n'));
    } catch (const std::bad_alloc&) {
        return errorAnswer(PlaygroundText::tr(
            "The browser ran out of memory. Use fewer workers or epochs, or the desktop program."));
    } catch (const std::exception& error) {
        return errorAnswer(errorText(error));
    }
}

std::string Playground::dispatch(const Json& request) {
    const std::string operation = request.at("op");
    if (operation == "colors")
        return jsonText(Json(pageColors(playgroundHues())));
    if (operation == "frame")
        return jsonText(frameJson());
    if (operation == "edit")
        return jsonText(editedJson(request));
    if (operation == "file") {
        const ComparedSetup setup = setupOfRequest(request);
        return jsonText(
            Json(scenarioToText(scenarioOfRequest(setup.request), extrasOf(setup)) + '\n'));
    }
    if (operation == "baselines")
        return jsonText(baselinesJson(request));
    if (operation == "run") {
        const std::string effort = request.at("effort");
        return playgroundRun(scenarioFromLink(request.at("scenario")),
            {.effort = effort == "train" ? RunEffort::Train
                    : effort == "full"   ? RunEffort::Full
                                         : RunEffort::Quick,
                .firstStepsOnly = request.value("compared", false),
                .onlyTime = request.value("onlyTime", false),
                .setup = effort == "quick" ? std::nullopt : std::optional(setupOfRequest(request)),
                .progress = m_progress});
    }
    if (operation == "tried")
        return jsonText(triedJson(request));
    if (operation == "price")
        return jsonText(priceJson(request));
    if (operation == "evaluate")
        return jsonText(evaluationsJson(scenarioFromLink(request.at("scenario"))));
    if (operation == "curve")
        return jsonText(m_curve.answer(request));
    if (operation == "lesson")
        return m_lesson.emplace(request.at("name"), request.at("student")).content();
    if (operation == "try" && m_lesson)
        return m_lesson->experiment(request.at("act"), request.at("number"));
    throw Error("Unknown request: " + operation);
}

} // namespace ringside
