// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playground/playground.h"

#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/workload.h"
#include "views/playground/playground_controls.h"
#include "views/playground/playground_layouts.h"
#include "views/playground/playground_phrases.h"
#include "views/playground/playground_scenario.h"
#include "views/portable/page/page_colors.h"
#include "views/portable/page/page_symbols.h"
#include "views/portable/scenario/setup_summary.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/fault_text.h"

#include <new>
#include <utility>

namespace ringside {

namespace {

using Json = nlohmann::json;

Json frameJson() {
    Json frame{{"version", QCoreApplication::applicationVersion().toStdString()}};
    frame["symbols"] = sharedSymbols();
    for (const auto& [name, phrase] : playgroundPhrases())
        frame["text"][name] = phrase.toStdString();
    for (const BuiltInLesson& lesson : builtInLessons())
        frame["lessons"].push_back(
            {{"name", lesson.name}, {"title", titleOf(lesson, lessonLanguage().toStdString())}});
    return frame;
}

/// The page returns the "choices" of the last answer, unless it has loaded another scenario.
ScenarioRequest choicesIn(const Json& request) {
    const Scenario scenario = scenarioFromLink(request.at("scenario"));
    if (request.contains("choices"))
        if (auto choices = ScenarioRequest::fromText(request.at("choices").get<std::string>());
            scenarioOfRequest(choices) == scenario)
            return choices;
    return ScenarioRequest::exactly(scenario);
}

Json editedJson(const Json& request) {
    ScenarioRequest choices = choicesIn(request);
    if (request.contains("control"))
        choices = withControl(choices, request.at("control"), request.at("index"));
    if (request.contains("layout"))
        choices = ScenarioRequest::exactly(
            layoutScenario(scenarioOfRequest(choices), request.at("layout")));
    if (request.contains("set")) {
        const Scenario shown = choices.adapted().scenario;
        choices = choices.withEdit(shown, withSetting(shown, request.at("set").get<std::string>()));
    }
    const Scenario scenario = scenarioOfRequest(choices);
    requirePlayable(scenario);
    const Adaptation adaptation = choices.adapted();
    const QString notes = scenario.notes.empty()
        ? (adaptationNoteTexts(adaptation) + adjustmentTexts(adaptation)).join(u' ')
        : notesText(scenario);
    return {{"link", scenarioLink(scenario)}, {"file", scenarioToText(scenario) + '\n'},
        {"choices", choices.toText()}, {"name", scenario.name}, {"notes", notes.toStdString()},
        {"trainable", supports(scenario, Capability::Training)},
        {"controls", controlsJson(scenario)}, {"layouts", playgroundLayouts(scenario)}};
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
            lines << faultText(fault);
        return errorAnswer(lines.join(u'\n'));
    } catch (const std::bad_alloc&) {
        return errorAnswer(PlaygroundText::tr(
            "The browser ran out of memory. Use fewer workers or epochs, or the desktop program."));
    } catch (const std::exception& error) {
        return errorAnswer(QString::fromUtf8(error.what()));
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
    if (operation == "run") {
        const std::string effort = request.at("effort");
        return playgroundRun(scenarioFromLink(request.at("scenario")),
            {.effort = effort == "train" ? RunEffort::Train
                    : effort == "full"   ? RunEffort::Full
                                         : RunEffort::Quick,
                .firstStepsOnly = request.value("compared", false),
                .progress = m_progress});
    }
    if (operation == "lesson")
        return m_lesson.emplace(request.at("name"), request.at("student")).content();
    if (operation == "try" && m_lesson)
        return m_lesson->experiment(request.at("act"), request.at("number"));
    throw Error("Unknown request: " + operation);
}

} // namespace ringside
