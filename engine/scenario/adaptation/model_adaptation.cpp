// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/adaptation/model_adaptation.h"

#include "engine/scenario/adaptation/learning_rates.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/partition/model_units.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/transformer/transformer_adaptation.h"
#include "engine/scenario/validation/split_validation.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr int minDepth = 4, defaultDepth = 8, maxDepth = 31;

int depthOf(const Scenario& scenario) {
    return static_cast<int>(scenario.model.layers.size()) - 1;
}

/// The divisor of `number` up to `limit` that is closest to `wanted` by ratio; the larger wins a
/// tie.
int closestDivisor(int number, int wanted, int limit) {
    const auto distance = [&](double value) { return std::max(value / wanted, wanted / value); };
    int best = 1;
    for (int divisor = 2; divisor <= std::min(number, limit); ++divisor)
        if (number % divisor == 0 && distance(divisor) <= distance(best))
            best = divisor;
    return best;
}

/// Deep sigmoid networks lose their gradient.
void keepTrainable(AdaptationDraft& draft) {
    constexpr auto reason = AdaptationReason::DeepModel;
    Scenario& scenario = draft.scenario();
    ModelSettings& model = scenario.model;
    if (model.activation == Activation::Sigmoid)
        draft.set("model.activation", model.activation, Activation::Relu, reason);
    if (model.init == Initialisation::Normal)
        draft.set("model.init", model.init, Initialisation::He, reason);
    double& rate = scenario.training.learningRate;
    draft.set("training.learning_rate", rate, std::min(rate, deepModelRateLimit(scenario)), reason);
}

/// Lists with one entry per layer describe the previous model.
void replaceModel(AdaptationDraft& draft, int depth, AdaptationReason reason) {
    Scenario& scenario = draft.scenario();
    ArchitectureSettings& a = scenario.architecture;
    const Scenario deep = withScaledModel(scenario, deepLayers(scenario, depth));
    if (!draft.set("model.layers", scenario.model.layers, deep.model.layers, reason))
        return;
    draft.set("cluster.compute", scenario.cluster.compute, deep.cluster.compute,
        AdaptationReason::ComputeTime);
    draft.set("architecture.units", a.units, {}, reason);
    draft.set("architecture.stage_layers", a.stageLayers, std::nullopt, reason);
    draft.set("architecture.layer_times", a.layerTimes, {.equal = a.layerTimes.equal}, reason);
    if (depth > depthOf(draft.original()))
        keepTrainable(draft);
}

bool hasDominantLayer(const Scenario& scenario) {
    return std::ranges::any_of(layersOf(scenario.model.layers),
        [](const ModelUnit& layer) { return layer.fraction > 0.5; });
}

void adaptToSharding(AdaptationDraft& draft) {
    const Scenario& scenario = draft.scenario();
    draft.noteIf(scenario.cluster.workers == 1, AdaptationReason::NotSplit);
    if (scenario.cluster.gradientBytes || !hasDominantLayer(scenario))
        return;
    replaceModel(draft, defaultDepth, AdaptationReason::EqualUnits);
    draft.noteIf(hasDominantLayer(scenario) && scenario.architecture.zeroStage > 1,
        AdaptationReason::UnequalUnits);
}

/// Keeps the replicas and tensor ranks where they leave a usable number of stages or ranks.
void chooseGrid(AdaptationDraft& draft) {
    constexpr int maxParts = 16;
    ArchitectureSettings& a = draft.scenario().architecture;
    int workers = draft.scenario().cluster.workers, limit = maxParts;
    if (hasFeature(a.kind, HasStages)) {
        draft.set("architecture.tensor_parallel", a.tensorParallel,
            closestDivisor(workers, a.tensorParallel, workers / 2), AdaptationReason::Split);
        workers = std::max(1, workers / a.tensorParallel);
        const ParallelGrid grid = gridOf(draft.scenario());
        const int depth = draft.hasBatchPerWorker() ? depthOf(draft.scenario()) : maxDepth;
        limit = std::min(limit, depth / (grid.virtualStages * grid.layersPerBlock()));
    }
    int parts = workers % a.dataParallel == 0 ? workers / a.dataParallel : 1;
    if (parts == 1 || parts > limit)
        parts = workers <= limit ? workers
                                 : closestDivisor(workers, workers, std::min(limit, defaultDepth));
    draft.set(
        "architecture.data_parallel", a.dataParallel, workers / parts, AdaptationReason::Split);
}

void equalizeLayerTimes(AdaptationDraft& draft) {
    LayerTimes& times = draft.scenario().architecture.layerTimes;
    if (hasFeature(draft.kind(), HasStages) && times.listed.empty()
        && draft.original().architecture.kind != draft.kind())
        draft.set(
            "architecture.layer_times", times, {.equal = true}, AdaptationReason::EqualStages);
}

void chooseLayers(AdaptationDraft& draft) {
    Scenario& scenario = draft.scenario();
    const ParallelGrid grid = gridOf(scenario);
    const bool hasStages = hasFeature(draft.kind(), HasStages);
    const int block = grid.chunks() * grid.layersPerBlock(), depth = depthOf(scenario);
    const std::vector<int>& widths = scenario.model.layers;
    const bool isWide = std::all_of(
        widths.begin() + 1, widths.end() - 1, [&](int width) { return width >= grid.tensorRanks; });
    if ((depth % block != 0 || depth < minDepth || !isWide) && block <= maxDepth)
        replaceModel(draft, std::max(1, (defaultDepth + block / 2) / block) * block,
            hasStages ? AdaptationReason::EqualStages : AdaptationReason::LayerPairs);
    equalizeLayerTimes(draft);
}

/// Takes the closest valid split. With `anyBatch`, only the workers and layers constrain it.
void takeValidSplit(AdaptationDraft& draft, bool anyBatch) {
    Scenario candidate = draft.scenario();
    if (anyBatch) {
        candidate.architecture.microbatches = gridOf(candidate).stages;
        candidate.training.batch = candidate.cluster.workers;
    }
    const ArchitectureSettings valid = withNearestValidSplit(candidate).architecture;
    ArchitectureSettings& a = draft.scenario().architecture;
    constexpr auto reason = AdaptationReason::Split;
    draft.set("architecture.schedule", a.schedule, valid.schedule, reason);
    draft.set("architecture.data_parallel", a.dataParallel, valid.dataParallel, reason);
    draft.set("architecture.tensor_parallel", a.tensorParallel, valid.tensorParallel, reason);
    draft.set("architecture.virtual_stages", a.virtualStages, valid.virtualStages, reason);
    draft.set("architecture.stage_layers", a.stageLayers, valid.stageLayers, reason);
    if (!anyBatch)
        draft.set("architecture.microbatches", a.microbatches, valid.microbatches, reason);
}

/// The batch that keeps the global batch and that a pipeline can split.
int batchFor(AdaptationDraft& draft, bool splitsBatch) {
    const Scenario& scenario = draft.scenario();
    const ParallelGrid grid = gridOf(scenario);
    int multiple = 1;
    if (splitsBatch && draft.isFixed("architecture.microbatches"))
        multiple = grid.microbatches;
    else if (splitsBatch && grid.schedule == PipelineSchedule::Interleaved)
        multiple = grid.stages;
    const double batch = static_cast<double>(draft.wantedGlobalBatch()) / grid.replicas
        / scenario.training.accumulationSteps;
    constexpr double maxBatch = 1e9; // validation names the real limit
    return multiple * static_cast<int>(std::clamp(std::round(batch / multiple), 1.0, maxBatch));
}

void scaleComputeTime(AdaptationDraft& draft) {
    Scenario& scenario = draft.scenario();
    Scenario timed = scenario;
    timed.training.batch = draft.original().training.batch;
    draft.set("cluster.compute", scenario.cluster.compute,
        withScaledBatch(timed, scenario.training.batch).cluster.compute,
        AdaptationReason::ComputeTime);
}

void keepGlobalBatch(AdaptationDraft& draft, bool splitsBatch) {
    Scenario& scenario = draft.scenario();
    TrainingSettings& training = scenario.training;
    const Scenario& original = draft.original();
    if (splitsModel(draft.kind()))
        draft.set("training.accumulation_steps", training.accumulationSteps, 1,
            AdaptationReason::Unsupported);
    else if (!splitsModel(original.architecture.kind) && !draft.hasBatchPerWorker())
        return; // every worker keeps its batch
    draft.set("training.batch", training.batch, batchFor(draft, splitsBatch),
        AdaptationReason::GlobalBatch);
    draft.noteIf(
        globalBatch(scenario) != draft.wantedGlobalBatch(), AdaptationReason::OtherGlobalBatch);
    scaleComputeTime(draft);
    if (training.learningRateScaling == LearningRateScaling::Linear
        && replicaCount(original) != replicaCount(scenario) && !updatesOnArrival(draft.kind())
        && !updatesOnArrival(original.architecture.kind))
        draft.set("training.learning_rate", training.learningRate,
            training.learningRate * replicaCount(original) / replicaCount(scenario),
            AdaptationReason::GlobalBatch);
}

/// Twice as many micro-batches as stages keep the bubble small but visible.
void chooseMicrobatches(AdaptationDraft& draft) {
    constexpr int maxCount = 64;
    Scenario& scenario = draft.scenario();
    const ParallelGrid grid = gridOf(scenario);
    const int unit = grid.schedule == PipelineSchedule::Interleaved ? grid.stages : 1;
    int& count = scenario.architecture.microbatches;
    const bool hadStages = hasFeature(draft.original().architecture.kind, HasStages);
    if ((hadStages && count % unit == 0) || scenario.training.batch % unit != 0)
        return;
    // With fewer than the other schedules have, interleaving would seem to enlarge the bubble.
    const int usual
        = hadStages ? count : closestDivisor(scenario.training.batch, 2 * grid.stages, maxCount);
    draft.set("architecture.microbatches", count,
        unit * closestDivisor(scenario.training.batch / unit, (usual + unit - 1) / unit, maxCount),
        hadStages ? AdaptationReason::Split : AdaptationReason::Microbatches);
}

void adaptToSplit(AdaptationDraft& draft) {
    const bool hasStages = hasFeature(draft.kind(), HasStages);
    chooseGrid(draft);
    chooseLayers(draft);
    takeValidSplit(draft, true);
    keepGlobalBatch(draft, hasStages && !draft.hasBatchPerWorker());
    if (hasStages)
        chooseMicrobatches(draft);
    takeValidSplit(draft, false);
    const Scenario& scenario = draft.scenario();
    const ParallelGrid grid = gridOf(scenario);
    draft.noteIf((hasStages ? grid.stages : grid.tensorRanks) == 1, AdaptationReason::NotSplit);
    draft.noteIf(hasStages && !scenario.architecture.stageLayers
            && depthOf(scenario) % (grid.chunks() * grid.layersPerBlock()) != 0,
        AdaptationReason::UnequalStages);
}

} // namespace

std::vector<int> deepLayers(const Scenario& scenario, int layers) {
    constexpr int unit = 64, maxWidth = 256;
    const int inputs = scenario.model.layers.front();
    const std::vector<int>& own = scenario.model.layers;
    const int narrowest = own.size() > 3 ? *std::min_element(own.begin() + 1, own.end() - 1) : 0;
    const int width
        = std::clamp(std::max(narrowest, (inputs / 3 + unit / 2) / unit * unit), unit, maxWidth);
    std::vector<int> widths(static_cast<std::size_t>(layers) + 1, width);
    widths.front() = inputs;
    widths.back() = scenario.model.layers.back();
    return widths;
}

bool isDeepModel(const Scenario& scenario) {
    return depthOf(scenario) >= minDepth;
}

void adaptModelAndBatch(AdaptationDraft& draft, AdaptationScope scope, bool showsPurpose) {
    Scenario& scenario = draft.scenario();
    if (scenario.model.transformer)
        return adaptTransformerLayout(draft, showsPurpose);
    const bool splits = splitsModel(draft.kind());
    if (splits && scenario.cluster.gradientBytes)
        return; // there are no layers to split, which validation explains
    if (showsPurpose && splits)
        return adaptToSplit(draft);
    if (showsPurpose && shardsState(draft.kind()))
        adaptToSharding(draft);
    if (draft.kind() == draft.original().architecture.kind
        && !(draft.hasBatchPerWorker() && globalBatch(scenario) != draft.wantedGlobalBatch()))
        return;
    if (scope != AdaptationScope::Options)
        keepGlobalBatch(draft, false);
    if (scope != AdaptationScope::Options && hasFeature(draft.kind(), HasStages))
        chooseMicrobatches(draft);
    if (scope != AdaptationScope::Options && splitsModel(draft.original().architecture.kind))
        equalizeLayerTimes(draft);
    if (splits)
        draft.set("architecture.microbatches", scenario.architecture.microbatches,
            withNearestValidSplit(scenario).architecture.microbatches, AdaptationReason::Split);
}

void addRequiredLayers(AdaptationDraft& draft, ArchitectureKind kind) {
    const Scenario& scenario = draft.scenario();
    if (scenario.model.transformer || scenario.cluster.gradientBytes || depthOf(scenario) < 1)
        return;
    const bool hasStages = hasFeature(kind, HasStages);
    if (shardsState(kind) && hasDominantLayer(scenario))
        replaceModel(draft, defaultDepth, AdaptationReason::EqualUnits);
    else if (splitsModel(kind)
        && (depthOf(scenario) < minDepth || (!hasStages && depthOf(scenario) % 2 != 0)))
        replaceModel(draft, defaultDepth,
            hasStages ? AdaptationReason::EqualStages : AdaptationReason::LayerPairs);
}

Scenario withDeepModel(const Scenario& scenario) {
    if (scenario.model.layers == deepLayers(scenario))
        return scenario;
    const PathSet nothingFixed;
    AdaptationDraft draft(scenario, scenario.architecture.kind, nothingFixed);
    replaceModel(draft, defaultDepth, AdaptationReason::DeepModel);
    return draft.take().scenario;
}

} // namespace ringside
