// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/transformer/transformer_memory.h"

#include "engine/scenario/presets/gpus.h"
#include "engine/scenario/presets/workloads.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/transformer/transformer.h"

#include <algorithm>

namespace ringside {

namespace {

constexpr double unfusedActivations = 1.6, reserveBytes = 0.4 * gibibyte; // fitted
constexpr double usableMemory = 0.9;

/// The most forward passes through one virtual stage whose backward pass is outstanding.
int passesInFlight(const ParallelGrid& grid, int stage) {
    const int all = grid.microbatches * grid.virtualStages, later = grid.stages - 1 - stage;
    if (grid.schedule == PipelineSchedule::GPipe)
        return all;
    if (grid.schedule == PipelineSchedule::Interleaved)
        return std::min(all, 2 * later + (grid.virtualStages - 1) * grid.stages + 1);
    return std::min(all, grid.schedule == PipelineSchedule::ZeroBubbleH1 ? grid.stages : later + 1);
}

} // namespace

MemoryVerdict MemoryRange::verdict(double capacityBytes) const {
    if (highBytes <= usableMemory * capacityBytes)
        return MemoryVerdict::Fits;
    return low.total() <= capacityBytes ? MemoryVerdict::Tight : MemoryVerdict::TooBig;
}

MemoryFootprint mixedPrecisionState(double parameters, int zeroStage, int replicas) {
    const auto shardedFrom
        = [&](int stage) { return parameters / (zeroStage >= stage ? replicas : 1); };
    return {2 * shardedFrom(3), 4 * shardedFrom(2), 12 * shardedFrom(1)};
}

MemoryRange stageMemory(const TransformerCosts& costs, int stage) {
    const ParallelGrid& grid = costs.grid;
    const StageContent content = costs.contentOf(stage);
    MemoryFootprint memory
        = mixedPrecisionState(costs.parameters(content), costs.zeroStage, grid.replicas);
    // Stage 2 holds one layer's whole gradient, and stage 3 also two layers' gathered weights.
    const double unsharded = costs.zeroStage == 3 ? 6 : costs.zeroStage == 2 ? 2 : 0;
    memory.buffers = reserveBytes + unsharded * costs.layerParameters;
    memory.microbatches = passesInFlight(grid, stage);
    memory.activations = costs.keptBytes * content.layers * memory.microbatches / grid.virtualStages
        + costs.recomputedBytes + (content.hasHead ? costs.logitBytes : 0);
    return {memory, memory.total() + (unfusedActivations - 1) * memory.activations};
}

MemoryRange peakMemory(const TransformerCosts& costs) {
    MemoryRange peak;
    for (int stage = 0; stage < costs.grid.stages; ++stage) {
        const MemoryRange memory = stageMemory(costs, stage);
        peak.highBytes = std::max(peak.highBytes, memory.highBytes);
        if (memory.low.total() > peak.low.total())
            peak.low = memory.low;
    }
    return peak;
}

std::optional<MemoryExcess> memoryExcess(const Scenario& scenario) {
    MemoryExcess excess;
    if (scenario.model.transformer) {
        excess.neededBytes = peakMemory(TransformerCosts(scenario)).low.total();
    } else if (const Workload* workload = workloadOf(scenario)) {
        const MemoryFootprint state = mixedPrecisionState(static_cast<double>(workload->parameters),
            zeroStageOf(scenario), scenario.cluster.workers);
        excess = {state.total(), workload->gpuGib * gibibyte, true, std::string(workload->gpu)};
    }
    if (const std::optional<GpuSettings>& gpu = scenario.cluster.gpu; gpu && gpu->memoryBytes) {
        excess.capacityBytes = *gpu->memoryBytes;
        excess.gpu = gpuName(scenario.cluster);
    }
    return excess.capacityBytes > 0 && excess.neededBytes > excess.capacityBytes
        ? std::optional(excess)
        : std::nullopt;
}

std::string memoryExcessText(const MemoryExcess& excess) {
    return std::string(excess.onlyModelState ? "weights, gradients and optimizer state alone need "
                                             : "this layout needs at least ")
        + gibText(excess.neededBytes) + " per GPU, but "
        + (excess.gpu.empty() ? "it" : "the " + excess.gpu) + " has "
        + gibText(excess.capacityBytes) + '.';
}

std::string gibText(double bytes) {
    const double value = bytes / gibibyte;
    std::string text = fixedText(value, value < 1 ? 2 : value < 100 ? 1 : 0);
    if (text.ends_with(".0"))
        text.resize(text.size() - 2);
    return text + " GiB";
}

} // namespace ringside
