// SPDX-License-Identifier: GPL-3.0-or-later
// A sweep as JSON: written and read.
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/quantity_parser.h"
#include "engine/scenario/schema/recorded_scenario.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/typed_values.h"
#include "engine/sweep/paper_sweeps.h"
#include "engine/sweep/sweep_input.h"
#include "engine/sweep/sweep_plan.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace ringside {

using nlohmann::json;
using nlohmann::ordered_json;

namespace {

constexpr int mostRepeats = 10'000;
constexpr std::array<std::string_view, 15> fieldNames{"ringside_sweep", "scenario", "vary",
    "repeat", "simulate", "train", "looks", "setups", "steady_state", "move_stragglers", "target",
    "evaluate_by_steps", "adapt", "study", "shaped_links"};
constexpr std::array<std::string_view, 2> targetNames{"test_accuracy", "squared_gradient_norm"};

bool variesWorkers(const SweepPlan& plan) {
    return std::ranges::count(plan.axes, "cluster.workers", &SweepAxis::path) > 0;
}

/// For a file without the key "study", as earlier releases wrote them.
std::string impliedStudy(const Scenario& base) {
    return std::ranges::count(builtInSweeps(), base.name, &BuiltInSweep::name) > 0 ? base.name : "";
}

Scenario baseOf(const json& value) {
    if (!value.is_string())
        return scenarioFromJson(jsonText(value));
    for (const BuiltInScenario& builtIn : builtInScenarios())
        if (builtIn.name == value.get<std::string>())
            return scenarioFromJson(builtIn.text);
    throw ScenarioError("scenario", phrase("there is no built-in scenario %1", {jsonText(value)}));
}

/// A word as people write it behind --set: without quotes unless it would then be something else.
std::string plainText(const ordered_json& value) {
    if (!value.is_string())
        return jsonText(value);
    const std::string text = value.get<std::string>();
    const bool other = ordered_json::accept(text) || text.find(',') != std::string::npos;
    return other ? jsonText(value) : text;
}

std::vector<SweepAxis> axesOf(const ordered_json& vary) {
    std::vector<SweepAxis> axes;
    if (!vary.is_object())
        throw ScenarioError(
            "vary", phrase("must be an object that maps each field path to a list of values"));
    for (const auto& [path, values] : vary.items()) {
        if (!values.is_array() || values.empty())
            throw ScenarioError("vary." + path, phrase("must be a list of at least one value"));
        SweepAxis axis{path, {}};
        for (const ordered_json& value : values)
            axis.values.push_back(path == setupPath && value.is_string() ? value.get<std::string>()
                                                                         : plainText(value));
        axes.push_back(normalizedAxis(std::move(axis)));
    }
    return axes;
}

double wholeNumberIn(const ordered_json& value) {
    const std::string text = value.is_string() ? value.get<std::string>() : jsonText(value);
    const double number = parseQuantity(text, {.whole = true}).value.value_or(0);
    return number == std::trunc(number) ? number : 0;
}

int countOf(const char* name, const ordered_json& value) {
    const double count = wholeNumberIn(value);
    if (count < 1 || count > mostRepeats)
        throw ScenarioError(name, phrase("must be a whole number from 1 to 10000"));
    return static_cast<int>(count);
}

bool switchIn(const ordered_json& sweep, const char* name) {
    const ordered_json value = sweep.value(name, ordered_json(false));
    const auto on = parseSwitch(value.is_string() ? value.get<std::string>() : jsonText(value));
    if (!on)
        throw ScenarioError(name, phrase("must be true or false"));
    return *on;
}

} // namespace

TrainingTarget sweepTarget(std::string_view name, const std::string& value) {
    const auto known = std::ranges::find(targetNames, name);
    if (known == targetNames.end())
        throw ScenarioError("target",
            phrase("must be one test_accuracy, such as 0.7, or one squared_gradient_norm"));
    const auto kind = static_cast<TrainingTarget::Kind>(known - targetNames.begin());
    const double number = parseQuantity(value, {}).value.value_or(0);
    const bool isAccuracy = kind == TrainingTarget::Kind::TestAccuracy;
    if (!(number > 0) || (isAccuracy && number > 1))
        throw ScenarioError("target." + std::string(name),
            isAccuracy ? phrase("must be above 0 and at most 1, such as 0.7 or 70%")
                       : phrase("must be a number above 0"));
    return {kind, number};
}

std::string sweepText(const SweepPlan& plan) {
    ordered_json out;
    out["ringside_sweep"] = 1;
    out["scenario"] = parsedJson<ordered_json>(scenarioToText(plan.base));
    out["vary"] = ordered_json::object();
    for (const SweepAxis& axis : plan.axes) {
        ordered_json& values = out["vary"][axis.path] = ordered_json::array();
        for (const std::string& value : axis.values) {
            const ordered_json parsed = parsedJsonIfAny<ordered_json>(value);
            values.push_back(parsed.is_discarded() ? ordered_json(value) : parsed);
        }
    }
    out["repeat"] = plan.repeats;
    out["simulate"] = plan.simulate;
    if (plan.train)
        out["train"] = true;
    if (plan.shapesLinks)
        out["shaped_links"] = true;
    if (plan.steadyState)
        out["steady_state"] = true;
    if (plan.movesStragglers && variesWorkers(plan))
        out["move_stragglers"] = true;
    if (const auto& target = plan.target)
        out["target"][std::string(targetNames[static_cast<std::size_t>(target->kind)])]
            = target->value;
    if (plan.evaluatesBySteps)
        out["evaluate_by_steps"] = true;
    if (plan.adapts)
        out["adapt"] = true;
    if (plan.study != impliedStudy(plan.base))
        out["study"] = plan.study;
    if (plan.looks > 1)
        out["looks"] = plan.looks;
    for (const auto& [name, setup] : plan.setups)
        out["setups"][name] = parsedJson<ordered_json>(scenarioToText(setup));
    return jsonText(out, 2) + '\n';
}

SweepPlan sweepFromText(std::string_view text) {
    std::vector<Fault> duplicates;
    const auto value = parseUserJson<ordered_json>(text, &duplicates);
    if (!duplicates.empty())
        throw ScenarioError(std::move(duplicates));
    if (!value.is_object() || wholeNumberIn(value.value("ringside_sweep", ordered_json())) != 1)
        throw ScenarioError("ringside_sweep",
            phrase("must be 1. This file is not a sweep description; use the sweep.json from a "
                   "sweep folder"));
    for (const auto& [name, field] : value.items())
        if (std::ranges::find(fieldNames, name) == fieldNames.end())
            throw ScenarioError(name.substr(0, 40), phrase("is not a field of a sweep"));
    SweepPlan plan;
    if (value.contains("scenario"))
        plan.base = baseOf(parsedJson(jsonText(value["scenario"])));
    if (value.contains("vary"))
        plan.axes = axesOf(value["vary"]);
    if (value.contains("repeat"))
        plan.repeats = countOf("repeat", value["repeat"]);
    if (value.contains("looks"))
        plan.looks = countOf("looks", value["looks"]);
    if (value.contains("setups"))
        for (const auto& [name, setup] : value["setups"].items())
            plan.setups[name] = baseOf(parsedJson(jsonText(setup)));
    if (const ordered_json target = value.value("target", ordered_json()); !target.is_null()) {
        const bool isOne = target.is_object() && target.size() == 1;
        plan.target = sweepTarget(isOne ? target.begin().key() : "",
            !isOne                           ? ""
                : target.front().is_string() ? target.front().get<std::string>()
                                             : jsonText(target.front()));
    }
    plan.simulate = switchIn(value, "simulate");
    plan.train = switchIn(value, "train");
    plan.shapesLinks = switchIn(value, "shaped_links");
    plan.steadyState = switchIn(value, "steady_state");
    plan.evaluatesBySteps = switchIn(value, "evaluate_by_steps");
    const ordered_json study = value.value("study", ordered_json(impliedStudy(plan.base)));
    if (!study.is_string())
        throw ScenarioError("study", phrase("must be the name of a built-in sweep, or empty"));
    plan.study = study;
    plan.adapts = switchIn(value, "adapt");
    plan.movesStragglers = switchIn(value, "move_stragglers") || !variesWorkers(plan);
    return plan;
}

} // namespace ringside
