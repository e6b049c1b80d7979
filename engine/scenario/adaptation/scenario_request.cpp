// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/adaptation/scenario_request.h"

#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/schema/words.h"

#include <algorithm>

namespace ringside {

namespace {

constexpr const char* computePath = "cluster.compute";

} // namespace

void copySetting(const std::string& path, const Scenario& from, Scenario& to) {
    if (path == computePath)
        to.cluster.compute = from.cluster.compute;
    else if (path == "python")
        to.python = from.python;
    else if (path.starts_with("architecture.outer"))
        to.architecture.outer = from.architecture.outer;
    else if (path.starts_with("cluster.gpu."))
        to.cluster.gpu = from.cluster.gpu;
    else if (path.starts_with("model.transformer."))
        to.model.transformer = from.model.transformer;
    else if (const Setting* field = setting(path))
        field->set(to, field->value(from));
}

PathSet changedPaths(const Scenario& before, const Scenario& after) {
    PathSet paths;
    if (before == after)
        return paths;
    for (const Setting& field : settings())
        if (!field.path.starts_with(computePath) && field.value(before) != field.value(after))
            paths.insert(field.path);
    if (before.cluster.compute != after.cluster.compute)
        paths.insert(computePath);
    if (before.python != after.python)
        paths.insert("python");
    return paths;
}

ScenarioRequest::ScenarioRequest(const Scenario& example)
    : m_origin(example)
    , m_scenario(example)
    , m_architecture(example.architecture.kind) { }

ScenarioRequest ScenarioRequest::exactly(const Scenario& scenario) {
    ScenarioRequest request(scenario);
    for (const Adjustment& adjustment : request.adapted().adjustments)
        request.m_kept.insert(adjustment.path);
    return request;
}

Adaptation ScenarioRequest::adapted() const {
    AdaptationOptions options{.required = m_latest, .preferred = m_edited};
    std::vector<std::string>& preferred = options.preferred;
    preferred.insert(preferred.end(), m_kept.begin(), m_kept.end());
    // As on a curve, a lone worker is a normal one, unless it was slowed after the count was
    // chosen.
    if (m_scenario.cluster.workers == 1)
        preferred.erase(std::remove(std::ranges::find(preferred, "cluster.workers"),
                            preferred.end(), "cluster.stragglers"),
            preferred.end());
    return adapt(m_scenario, m_architecture, options);
}

bool ScenarioRequest::isChanged() const {
    return adapted().scenario != reset().adapted().scenario;
}

ScenarioRequest ScenarioRequest::withArchitecture(ArchitectureKind kind) const {
    ScenarioRequest request = *this;
    request.m_architecture = kind;
    if (kind != m_architecture)
        request.m_latest.clear();
    return request;
}

ScenarioRequest ScenarioRequest::withEdit(const Scenario& shown, const Scenario& edited) const {
    PathSet paths = changedPaths(shown, edited);
    ScenarioRequest request
        = paths.erase("architecture.kind") > 0 ? withArchitecture(edited.architecture.kind) : *this;
    if (paths.empty())
        return request;
    // A compute time that was scaled with the batch stays as the user sees it.
    if (paths.contains("training.batch") && shown.cluster.compute != m_scenario.cluster.compute)
        paths.insert(computePath);
    for (const std::string& path : paths) {
        copySetting(path, edited, request.m_scenario);
        request.m_kept.erase(path);
    }
    paths.erase("python");
    std::erase_if(request.m_edited, [&](const std::string& path) { return paths.contains(path); });
    request.m_edited.insert(request.m_edited.begin(), paths.begin(), paths.end());
    request.m_latest = std::move(paths);
    request.forgetRedundantEdits();
    return request;
}

/// A control that is moved back to the origin's value counts as unchanged, unless its value would
/// then be adjusted.
void ScenarioRequest::forgetRedundantEdits() {
    const PathSet differing = changedPaths(m_origin, m_scenario);
    for (const std::string& path : PathSet(m_latest)) {
        if (differing.contains(path))
            continue;
        ScenarioRequest without = *this;
        std::erase(without.m_edited, path);
        without.m_latest.erase(path);
        if (std::ranges::count(without.adapted().adjustments, path, &Adjustment::path) == 0)
            *this = std::move(without);
    }
}

ScenarioRequest ScenarioRequest::reset() const {
    ScenarioRequest request(m_origin);
    request.m_kept = m_kept;
    return request;
}

std::string ScenarioRequest::toText() const {
    return jsonText(nlohmann::ordered_json{{"origin", scenarioToJson(m_origin)},
        {"scenario", scenarioToJson(m_scenario)}, {"architecture", textOf(m_architecture)},
        {"kept", m_kept}, {"edited", m_edited}, {"latest", m_latest}});
}

ScenarioRequest ScenarioRequest::fromText(std::string_view text) {
    std::vector<Fault> duplicates;
    const nlohmann::json saved = parseStrictly(text, duplicates);
    try {
        ScenarioRequest request(uncheckedScenario(jsonText(saved.at("origin"))));
        request.m_scenario = uncheckedScenario(jsonText(saved.at("scenario")));
        Scenario chosen;
        setting("architecture.kind")->set(chosen, saved.at("architecture"));
        request.m_architecture = chosen.architecture.kind;
        saved.at("kept").get_to(request.m_kept);
        saved.at("edited").get_to(request.m_edited);
        saved.at("latest").get_to(request.m_latest);
        return request;
    } catch (const nlohmann::json::exception&) {
        throw ScenarioError("", "The saved settings are damaged.");
    }
}

} // namespace ringside
