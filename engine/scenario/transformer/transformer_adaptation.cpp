// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/transformer/transformer_adaptation.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/transformer/transformer_validation.h"
#include "engine/scenario/validation/split_validation.h"

#include <algorithm>
#include <numeric>

namespace ringside {

namespace {

constexpr int usualStages = 4, usualTensorRanks = 8;

int largestDivisor(int number, int limit) {
    int divisor = std::max(1, std::min(number, limit));
    while (number % divisor != 0)
        --divisor;
    return divisor;
}

void chooseTransformerSplit(AdaptationDraft& draft, const TransformerSettings& model) {
    constexpr auto reason = AdaptationReason::Split;
    ArchitectureSettings& a = draft.scenario().architecture;
    const int workers = draft.scenario().cluster.workers;
    int perReplica = largestDivisor(
        std::gcd(workers, TransformerShape(model).keyValueHeads), usualTensorRanks);
    if (hasFeature(a.kind, HasStages)) {
        draft.set("architecture.tensor_parallel", a.tensorParallel,
            std::gcd(a.tensorParallel, perReplica), reason);
        perReplica = a.tensorParallel
            * largestDivisor(
                std::max(1, workers / a.tensorParallel), std::min(usualStages, model.layers));
    }
    draft.set(
        "architecture.data_parallel", a.dataParallel, std::max(1, workers / perReplica), reason);
    if (gridOf(draft.scenario()).tensorRanks > 1)
        draft.set("architecture.sequence_parallel", a.sequenceParallel, true, reason);
    draft.set(
        "architecture.zero_stage", a.zeroStage, std::min(zeroStageOf(draft.original()), 1), reason);
}

void keepSamplesPerStep(AdaptationDraft& draft) {
    constexpr std::int64_t maxBatch = 1'000'000; // validation names the real limits
    constexpr auto reason = AdaptationReason::GlobalBatch;
    Scenario& scenario = draft.scenario();
    const auto samples = static_cast<int>(
        std::clamp<std::int64_t>(draft.wantedGlobalBatch() / replicaCount(scenario), 1, maxBatch));
    const int size = std::gcd(samples, microbatchSizeOf(draft.original()));
    Scenario wanted = scenario;
    setMicrobatches(wanted, size, samples / size);
    draft.set("training.batch", scenario.training.batch, wanted.training.batch, reason);
    draft.set("training.accumulation_steps", scenario.training.accumulationSteps,
        wanted.training.accumulationSteps, reason);
    if (hasFeature(draft.kind(), HasStages)) // they must also divide a batch that the user typed
        draft.set("architecture.microbatches", scenario.architecture.microbatches,
            largestDivisor(scenario.training.batch, wanted.architecture.microbatches),
            draft.isFixed("training.batch") ? AdaptationReason::Split : reason);
    draft.noteIf(
        globalBatch(scenario) != draft.wantedGlobalBatch(), AdaptationReason::OtherGlobalBatch);
}

} // namespace

int usualReplicaSize(const Scenario& scenario, ArchitectureKind kind) {
    const TransformerSettings& model = transformerOf(scenario);
    const int ranks = std::gcd(TransformerShape(model).keyValueHeads, usualTensorRanks);
    return hasFeature(kind, HasStages) ? std::gcd(scenario.architecture.tensorParallel, ranks)
            * std::min(usualStages, model.layers)
                                       : ranks;
}

void adaptTransformerLayout(AdaptationDraft& draft, bool showsPurpose) {
    Scenario& scenario = draft.scenario();
    ArchitectureSettings& a = scenario.architecture;
    if (!scenario.model.transformer || !supportsTransformers(a.kind))
        return; // validation explains it
    const bool isNew = a.kind != draft.original().architecture.kind;
    const bool splitsAgain
        = splitsModel(a.kind) && (isNew || (showsPurpose && !hasValidSplit(scenario)));
    if (splitsAgain)
        chooseTransformerSplit(draft, *scenario.model.transformer);
    else if (isNew && shardsState(a.kind))
        draft.set("architecture.zero_stage", a.zeroStage, 3, AdaptationReason::Split);
    const bool hasOtherBatch
        = globalBatch(scenario) != draft.wantedGlobalBatch() && !draft.isFixed("training.batch");
    if (isNew || splitsAgain || hasOtherBatch)
        keepSamplesPerStep(draft);
    if (splitsAgain && !hasValidSplit(scenario)) {
        draft.set(
            "architecture.stage_layers", a.stageLayers, std::nullopt, AdaptationReason::Split);
        draft.set("architecture.schedule", a.schedule, PipelineSchedule::OneFOneB,
            AdaptationReason::Split);
    }
}

} // namespace ringside
