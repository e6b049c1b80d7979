// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/scene_context.h"

#include "engine/reasons/reasons.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/chunk_map.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/validation/split_validation.h"
#include "engine/scenario/workload.h"

namespace ringside {

namespace {

bool hasMemoryEstimate(const Scenario& scenario) {
    return scenario.cluster.workers > 0 && supports(scenario, Capability::BuiltInMessages)
        && (!splitsModel(executedKind(scenario)) || hasValidSplit(scenario));
}

/// The cells of a table grow with the square of the workers.
bool hasTable(const Scenario& scenario, int maxWorkers) {
    const ExchangePattern pattern = exchangePatternOf(scenario);
    return pattern != ExchangePattern::None && pattern != ExchangePattern::Racks
        && std::max(scenario.cluster.workers, serverCount(scenario)) <= maxWorkers;
}

/// Whether its nodes and links explain it as well.
bool keepsNetwork(const Scenario& scenario) {
    const ExchangePattern pattern = exchangePatternOf(scenario);
    return isEager(scenario.architecture.kind) || pattern == ExchangePattern::Servers
        || pattern == ExchangePattern::Peers
        || (pattern == ExchangePattern::Ring && !shardsState(scenario.architecture.kind));
}

} // namespace

SceneContext sceneContextOf(const std::optional<StoredBaseline>& stored) {
    if (!stored)
        return {.picture = Picture::Automatic};
    return {.setup = stored->isReduced ? std::optional(stored->setup) : std::nullopt,
        .baseline = stored->scenario,
        .picture = Picture::Automatic};
}

SceneContext sideBySideContext(const std::vector<Scenario>& runs, std::size_t index) {
    if (runs.size() < 2)
        return {.picture = Picture::Automatic};
    return {
        .baseline = runs[index == 0 ? 1 : 0], .isSideBySide = true, .picture = Picture::Automatic};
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

bool hasBothPictures(const Scenario& run, const SceneContext& context) {
    return hasTable(run, 16) && keepsNetwork(run) && !context.hasLostWorkers
        && !showsMemory(run, context);
}

bool showsValues(const Scenario& run, const SceneContext& context) {
    if (!keepsNetwork(run))
        return hasTable(run, 32) && !showsMemory(run, context);
    return hasBothPictures(run, context)
        && (context.picture == Picture::Automatic ? hasChunkValues(run)
                                                  : context.picture == Picture::Values);
}

/// Training the baseline would disturb a run whose times are measured.
bool showsBaselineTable(const Scenario& run, const SceneContext& context) {
    return context.baseline && !context.isSideBySide && !context.hidesResults
        && showsValues(run, context) && hasTable(run, 8) && hasTable(*context.baseline, 8)
        && run.cluster.emulate && context.baseline->cluster.emulate
        && context.baseline->cluster.compute.kind != ComputeKind::Measured
        && context.baseline->faults.empty();
}

double pictureShare(const Scenario& run, const SceneContext& context) {
    if (showsMemory(run, context))
        return 0.64;
    const bool isSchedule = splitsModel(run.architecture.kind) && hasValidSplit(run)
        && gridOf(run).stages > 1 && supports(run, Capability::Training);
    return isSchedule || showsValues(run, context) ? 0.62 : 0.56;
}

} // namespace ringside
