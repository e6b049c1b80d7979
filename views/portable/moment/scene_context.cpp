// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/scene_context.h"

#include "engine/reasons/reasons.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/validation/split_validation.h"
#include "engine/scenario/workload.h"

namespace ringside {

namespace {

bool hasMemoryEstimate(const Scenario& scenario) {
    return scenario.cluster.workers > 0 && supports(scenario, Capability::BuiltInMessages)
        && (!splitsModel(executedKind(scenario)) || hasValidSplit(scenario));
}

} // namespace

SceneContext sceneContextOf(const std::optional<StoredBaseline>& stored) {
    if (!stored)
        return {};
    return {stored->isReduced ? std::optional(stored->setup) : std::nullopt, stored->scenario};
}

SceneContext sideBySideContext(const std::vector<Scenario>& runs, std::size_t index) {
    if (runs.size() < 2)
        return {};
    return {.baseline = runs[index == 0 ? 1 : 0], .isSideBySide = true};
}

bool showsOutOfMemory(const Scenario& run, const SceneContext& context) {
    const Scenario& setup = context.setupOf(run);
    return !context.hidesResults && hasMemoryEstimate(setup) && memoryExcess(setup);
}

bool showsMemory(const Scenario& run, const SceneContext& context) {
    const Scenario& setup = context.setupOf(run);
    if (showsOutOfMemory(run, context))
        return true;
    if (context.hidesResults || !supports(setup, Capability::GpuCosts) || !hasMemoryEstimate(setup))
        return false;
    const std::optional<Scenario>& baseline = context.baseline;
    return !baseline || !hasMemoryEstimate(*baseline) || memoryExcess(*baseline)
        || isAboutMemory(setup, *baseline);
}

double pictureShare(const Scenario& run, const SceneContext& context) {
    if (showsMemory(run, context))
        return 0.64;
    const bool isSchedule = splitsModel(run.architecture.kind) && hasValidSplit(run)
        && gridOf(run).stages > 1 && supports(run, Capability::Training);
    return isSchedule ? 0.62 : 0.56;
}

} // namespace ringside
