// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/sweep_adaptation.h"

#include "app/ringside-cli/messages.h"
#include "engine/base/error.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/adaptation/scenario_request.h"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ringside {

namespace {

std::optional<Scenario> validPoint(const SweepPlan& plan, std::size_t index) {
    try {
        return scenarioAt(plan, valuesAt(plan, index));
    } catch (const ScenarioError&) {
        return std::nullopt;
    }
}

std::map<ArchitectureKind, PathSet> adaptedFields(const SweepPlan& plan) {
    SweepPlan plain = plan, adapting = plan;
    plain.adapts = false;
    adapting.adapts = true;
    std::map<ArchitectureKind, PathSet> fields;
    for (std::size_t index = 0; index < placesOf(plan); ++index) {
        const std::optional<Scenario> before = validPoint(plain, index),
                                      after = validPoint(adapting, index);
        if (!after || before == after)
            continue;
        PathSet changed = changedPaths(before.value_or(plan.base), *after);
        for (const SweepAxis& axis : plan.axes)
            changed.erase(axis.path);
        fields[after->architecture.kind].merge(changed);
    }
    return fields;
}

} // namespace

void reportSweepAdaptation(const SweepPlan& plan, const PathSet& assigned) {
    for (const auto& [kind, paths] : adaptedFields(plan)) {
        const std::string name(architecture(kind).id);
        std::string others, overridden;
        for (const std::string& path : paths) {
            std::string& list = assigned.contains(path) ? overridden : others;
            list += (list.empty() ? "" : ", ") + path;
        }
        if (!others.empty())
            say(plan.adapts ? "adjusted for " + name + ": " + others + '.'
                            : "warning: the scenario is not adapted to " + name
                        + ", unlike with --architecture. Add --adapt to adjust " + others + '.');
        if (plan.adapts && (paths.contains("model.layers") || paths.contains("cluster.racks")))
            say("warning: " + name
                + " gets other layers or racks, so its rows are not comparable with those that "
                  "keep theirs. For a fair baseline, use simulate --architecture "
                + name + '.');
        if (plan.adapts && !overridden.empty())
            say("warning: --adapt overrides --set " + overridden + " for " + name
                + ". To keep a value, give it with --vary.");
    }
}

} // namespace ringside
