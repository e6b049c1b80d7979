// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/session/run_settings.h"

#include "engine/scenario/schema/scenario_json.h"
#include "engine/setup/slowdown.h"
#include "engine/trace/setting_changes.h"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace ringside {

namespace {

bool isPlannedSetting(const Scenario& scenario, const ChangeEvent& change) {
    return std::ranges::any_of(scenario.changes, [&](const PlannedChange& planned) {
        return planned.path == change.field && Time::fromSeconds(planned.clusterS) == change.at;
    });
}

} // namespace

Scenario withChangedSettings(const Scenario& scenario, std::span<const ChangeEvent> changes) {
    std::vector<std::string> assignments;
    for (const ChangeEvent& event : changes)
        if (const auto change = plannedChange(event))
            assignments.push_back(change->path + '=' + change->value);
    try {
        return assignments.empty() ? scenario : withSettings(scenario, assignments);
    } catch (const ScenarioError&) {
        return scenario; // the rows of a damaged file
    }
}

Scenario withLiveChanges(const Scenario& scenario, std::span<const ChangeEvent> changes) {
    std::vector<ChangeEvent> settings;
    std::map<Rank, double> slowdowns; // injected as faults
    for (const ChangeEvent& change : changes) {
        if (change.action == ChangeAction::Set && !isPlannedSetting(scenario, change))
            settings.push_back(change);
        else if (change.action == ChangeAction::Slow && change.node >= 0
            && change.node < scenario.cluster.workers && !hasPlannedSlowdown(scenario, change.node))
            slowdowns[change.node] = change.factor;
    }
    Scenario changed = withChangedSettings(scenario, settings);
    for (const auto& [worker, factor] : slowdowns)
        if (factor > 0 && factor != 1)
            changed.cluster.stragglers.push_back({.worker = worker, .factor = factor});
    return changed;
}

Scenario finalSettings(const RunStore& store) {
    std::vector<ChangeEvent> changes = store.changes();
    std::erase_if(changes, [&rounds = store.rounds()](const ChangeEvent& change) {
        return rounds.empty() || change.at > rounds.back().begin;
    });
    return withLiveChanges(store.scenario(), changes);
}

} // namespace ringside
