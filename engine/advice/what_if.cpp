// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/what_if.h"

#include "engine/advice/normal_nodes.h"
#include "engine/advice/planned_epoch.h"
#include "engine/scenario/scenario_json.h"
#include "engine/simulated/epoch_time.h"
#include "engine/trace/setting_changes.h"

#include <map>

namespace ringside {

namespace {

/// Rows that tell of something else change nothing.
Scenario withChange(const Scenario& scenario, const ChangeEvent& event) {
    const auto change = plannedChange(event);
    try {
        return change ? withSetting(scenario, change->path + '=' + change->value) : scenario;
    } catch (const ScenarioError&) {
        return scenario;
    }
}

} // namespace

Scenario asItStands(const Scenario& scenario, std::span<const ChangeEvent> changes) {
    Scenario now = scenario;
    clearPlans(now);
    std::map<Rank, double> slow;
    for (const ChangeEvent& change : changes) {
        if (change.action == ChangeAction::Slow)
            slow[change.node] = change.factor;
        else
            now = withChange(now, change);
    }
    for (const auto& [worker, factor] : slow)
        if (factor != 1 && factor != 0)
            now.cluster.stragglers.push_back({.worker = worker, .factor = factor});
    return now;
}

WhatIf whatIfEdited(const Scenario& scenario, const WhatIfEdit& edit, double measuredSeconds,
    const std::function<bool()>& keepGoing, const WhatIf* earlier) {
    const Scenario now = comparableScenario(scenario);
    const EpochTime before = earlier ? EpochTime{earlier->epochSeconds, earlier->steps}
                                     : simulatedMeanEpoch(now, measuredSeconds, keepGoing);
    const Scenario normal = edit(now, before.steps);
    WhatIf answer{before.seconds, before.seconds, before.steps, !(normal == now)};
    if (answer.different)
        answer.normalEpochSeconds = simulatedMeanEpoch(normal, measuredSeconds, keepGoing).seconds;
    return answer;
}

WhatIf whatIfNormal(const Scenario& scenario, Rank node, double measuredSeconds,
    const std::function<bool()>& keepGoing, const WhatIf* earlier) {
    const auto edit = [&](const Scenario& now, Step steps) {
        return withNormalNodes(now, {node}, measuredSeconds, steps);
    };
    return whatIfEdited(scenario, edit, measuredSeconds, keepGoing, earlier);
}

} // namespace ringside
