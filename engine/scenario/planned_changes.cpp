// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/planned_changes.h"

#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/settings.h"

#include <algorithm>

namespace ringside {

namespace {

/// The setting that a path such as "cluster.nodes[0].latency_s" is part of; null if there is none.
const Setting* enclosingLiveSetting(const std::string& path) {
    const auto found = std::ranges::find_if(settings(), [&](const Setting& candidate) {
        return candidate.changeable == Changeable::Live && path.starts_with(candidate.path);
    });
    return found == settings().end() ? nullptr : &*found;
}

} // namespace

std::vector<Scenario> settingsOverTime(const Scenario& scenario) {
    std::vector<Scenario> states{scenario};
    states.front().changes.clear();
    for (const std::size_t index : orderOfChanges(scenario)) {
        const PlannedChange& change = scenario.changes[index];
        try {
            states.push_back(
                withUncheckedSettings(states.back(), {change.path + '=' + change.value}));
        } catch (const ScenarioError&) { // validate() reports it; a run would ignore the change
            states.push_back(states.back());
        }
    }
    return states;
}

Scenario withEditThroughout(const Scenario& scenario, const std::function<void(Scenario&)>& edit) {
    const std::vector<Scenario> states = settingsOverTime(scenario);
    std::vector<Scenario> edited = states;
    std::ranges::for_each(edited, edit);
    const std::vector<std::size_t> order = orderOfChanges(scenario);
    std::vector<PlannedChange> changes;
    bool affected = false;
    for (std::size_t i = 0; i < order.size(); ++i) {
        const PlannedChange& change = scenario.changes[order[i]];
        const Setting* field = enclosingLiveSetting(change.path);
        if (!field) {
            changes.push_back(change);
            continue;
        }
        const auto before = field->value(edited[i]), after = field->value(edited[i + 1]);
        affected
            = affected || before != field->value(states[i]) || after != field->value(states[i + 1]);
        if (after != before)
            changes.push_back({change.clusterS, field->path, jsonText(after)});
    }
    edited.front().changes = affected ? changes : scenario.changes;
    return std::move(edited.front());
}

} // namespace ringside
