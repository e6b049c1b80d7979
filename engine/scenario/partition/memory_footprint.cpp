// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/partition/memory_footprint.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/model_partition.h"
#include "engine/scenario/partition/model_units.h"
#include "engine/scenario/partition/shard_map.h"
#include "engine/scenario/transformer/transformer_memory.h"

#include <algorithm>

namespace ringside {

namespace {

MemoryFootprint withModelState(const Scenario& scenario, double weights) {
    return {weights, weights, optimizerStateRatio(scenario) * weights};
}

/// The ring reduce-scatter leaves chunk rank + 1 of each unit with a worker. The first chunks have
/// one parameter more.
double zeroShardBytes(const Scenario& scenario, Rank rank) {
    const int workers = scenario.cluster.workers, chunk = (rank + 1) % workers;
    if (const std::optional<double> stated = statedGradientBytes(scenario))
        return *stated / workers;
    std::int64_t parameters = 0;
    for (const ModelUnit& unit : unitsOf(scenario))
        parameters += unit.count / workers + (chunk < unit.count % workers ? 1 : 0);
    return 4.0 * static_cast<double>(parameters);
}

MemoryFootprint workerModelState(
    const Scenario& scenario, const ModelPartition& partition, Rank rank) {
    const ArchitectureSettings& settings = scenario.architecture;
    if (splitsModel(settings.kind))
        return withModelState(scenario, 4.0 * static_cast<double>(partition.parametersOf(rank)));
    const double whole = gradientBytes(scenario);
    if (hasServers(settings.kind))
        return {whole, whole, 0};
    if (!shardsState(settings.kind))
        return withModelState(scenario, whole);
    const double shard = zeroShardBytes(scenario, rank);
    const bool shardsGradients
        = settings.zeroStage >= 2 && scenario.training.accumulationSteps == 1;
    return {settings.zeroStage >= 3 ? shard : whole, shardsGradients ? shard : whole,
        optimizerStateRatio(scenario) * shard};
}

void addActivations(MemoryFootprint& memory, const ModelPartition& partition, GridPosition at) {
    const ParallelGrid& grid = partition.grid();
    std::vector<std::vector<Block>> chunks;
    for (int chunk = at.stage; chunk < grid.chunks(); chunk += grid.stages)
        chunks.push_back(partition.blocksOf(chunk, at.tensorRank));
    double bytes = 0;
    int live = 0;
    for (const PipelinePass& pass : stageSchedule(grid, at.stage)) {
        const std::vector<Block>& blocks
            = chunks[static_cast<std::size_t>(pass.chunk / grid.stages)];
        const double during = pass.kind == PassKind::Backward ? bytes + backwardSurplus(blocks) : 0;
        bytes += activationChange(blocks, pass.kind);
        live += liveMicrobatchChange(pass.kind);
        memory.activations = std::max({memory.activations, during, bytes});
        memory.microbatches = std::max(memory.microbatches, live);
    }
}

} // namespace

MemoryFootprint memoryFootprint(const Scenario& scenario, Rank rank) {
    if (const int server = rank - scenario.cluster.workers; server >= 0)
        return withModelState(scenario, ShardMap(scenario).whole(server).size.value);
    if (scenario.model.transformer)
        return stageMemory(TransformerCosts(scenario), gridOf(scenario).positionOf(rank).stage).low;
    const ModelPartition partition(scenario);
    MemoryFootprint memory = workerModelState(scenario, partition, rank);
    addActivations(memory, partition, partition.grid().positionOf(rank));
    if (scenario.cluster.gradientBytes)
        memory.activations = 0;
    return memory;
}

double optimizerStateRatio(const Scenario& scenario) {
    const int bits = scenario.cluster.gradientBytes ? scenario.cluster.gradientBits : 32;
    return optimizerSlots(scenario.training) * 32.0 / bits;
}

bool storesGradientShard(const Scenario& scenario) {
    return scenario.architecture.zeroStage < 3 || scenario.training.optimizer != Optimizer::Sgd;
}

MemoryFootprint peakWorkerMemory(const Scenario& scenario) {
    if (scenario.model.transformer)
        return peakMemory(TransformerCosts(scenario)).low;
    constexpr Rank maxInspected = 64; // further workers repeat these
    MemoryFootprint peak;
    for (Rank rank = 0; rank < std::min(scenario.cluster.workers, maxInspected); ++rank)
        peak = std::ranges::max(peak, memoryFootprint(scenario, rank), {}, &MemoryFootprint::total);
    return peak;
}

} // namespace ringside
