// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/sweep_adaptation.h"

#include "app/ringside-cli/messages.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/adaptation/adaptation_draft.h"
#include "engine/scenario/adaptation/scenario_request.h"

#include <algorithm>
#include <map>
#include <string>

namespace ringside {

namespace {

std::string pathList(const PathSet& paths) {
    std::string list;
    for (const std::string& path : paths)
        list += (list.empty() ? "" : ", ") + path;
    return list;
}

} // namespace

void reportSweepAdaptation(const SweepPlan& plan, const Scenario& start) {
    const Scenario shared = unadaptedBase(plan);
    const bool variesKind = axisIndex(plan, kindPath) < plan.axes.size();
    if (const PathSet paths = changedPaths(start, shared); variesKind && !paths.empty())
        say("adjusted for all runs: " + pathList(paths) + '.');
    SweepPlan once = plan;
    once.repeats = 1;
    std::map<ArchitectureKind, PathSet> fields;
    for (const SweepPoint& point : sweepPoints(once)) {
        PathSet changed = changedPaths(variesKind ? shared : plan.base, point.scenario);
        std::erase_if(changed, [&](const std::string& path) {
            return path == kindPath || path == "training.evaluate_every_steps"
                || std::ranges::any_of(
                    plan.axes, [&](const SweepAxis& axis) { return namesPath({axis.path}, path); });
        });
        fields[point.scenario.architecture.kind].merge(changed);
    }
    for (const auto& [kind, paths] : fields)
        if (!paths.empty() && plan.setups.empty())
            say("adjusted for " + std::string(architecture(kind).id) + ": " + pathList(paths)
                + '.');
}

} // namespace ringside
