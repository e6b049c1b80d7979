// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/memory_estimate.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/memory_footprint.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/quantity_text.h"

#include <algorithm>
#include <numeric>

namespace ringside {

namespace {

// Slopes of the simulator's peak resident memory, rounded down.
constexpr double bytesPerMessage = 350, bytesPerEagerRound = 400;

/// Model-sized buffers per worker: weights, gradient, sum, and copies in messages.
double buffersPerWorker(const Scenario& scenario) {
    const ArchitectureSettings& settings = scenario.architecture;
    const TrainingSettings& training = scenario.training;
    // Servers hold one optimizer state between them. A ZeRO worker allocates all of it.
    const double state = optimizerSlots(training)
        / (hasServers(settings.kind) ? double(scenario.cluster.workers) : 1.0);
    const double own = 2 + state + (training.accumulationSteps > 1 ? 1 : 0);
    if (splitsModel(settings.kind))
        return own * replicaCount(scenario) / scenario.cluster.workers;
    if (isEager(settings.kind))
        return own + (isFederated(settings) ? 6 : 5);
    if (settings.compression != Compression::None)
        return own + 1;
    if (hasFeature(settings.kind, BuffersAllGradients))
        return own + scenario.cluster.workers - 1;
    if (topologyOf(settings.kind) == Topology::Neighbours)
        return own + 3;
    return own + (familyOf(settings.kind) == Family::ParameterServer ? 2 : 1);
}

double activationBytes(const Scenario& scenario) {
    const std::vector<int>& layers = scenario.model.layers;
    if (!splitsModel(scenario.architecture.kind))
        return double(scenario.cluster.workers) * scenario.training.batch * sizeof(float)
            * std::accumulate(layers.begin(), layers.end(), 0.0);
    const ParallelGrid grid = gridOf(scenario);
    double bytes = 0;
    for (int stage = 0; stage < grid.stages; ++stage)
        bytes += memoryFootprint(scenario, grid.rankAt({.stage = stage})).activations;
    return bytes * grid.replicas * grid.tensorRanks;
}

double messagesInFlight(const Scenario& scenario) {
    const ArchitectureKind kind = scenario.architecture.kind;
    const bool allToAll = topologyOf(kind) == Topology::Mesh;
    return double(scenario.cluster.workers)
        * (allToAll ? scenario.cluster.workers - 1 : std::max(1, serverCount(scenario)));
}

} // namespace

std::vector<MemoryNeed> estimateMemory(
    const Scenario& scenario, std::int64_t samples, Execution execution) {
    std::vector<MemoryNeed> needs{
        {bytesPerMessage * messagesInFlight(scenario), "cluster.workers", "messages in flight"}};
    if (isEager(scenario.architecture.kind) && execution != Execution::Processes)
        needs.push_back({bytesPerEagerRound * double(totalSteps(scenario, samples)),
            scenario.training.steps ? "training.steps" : "training.epochs",
            "the results of all rounds"});
    if (execution == Execution::TimingOnly)
        return needs;
    const std::vector<int>& layers = scenario.model.layers;
    const double workers = scenario.cluster.workers, floatBytes = sizeof(float);
    needs.push_back(
        {workers * buffersPerWorker(scenario) * floatBytes * double(parameterCount(layers)),
            "model.layers", "the weights and gradients of all workers (cluster.workers)"});
    needs.push_back({activationBytes(scenario), "training.batch", "activations"});
    const bool floats
        = scenario.data.source == DataSource::Csv || scenario.data.source == DataSource::Hyperplane;
    const double dataBytes = double(samples) * layers.front() * (floats ? floatBytes : 1);
    needs.push_back({dataBytes, "model.layers", "the data set"});
    return needs;
}

void requireMemory(const Scenario& scenario, std::int64_t samples, Execution execution,
    std::optional<AvailableMemory> available) {
    const std::vector<MemoryNeed> needs = estimateMemory(scenario, samples, execution);
    double total = 0;
    for (const MemoryNeed& need : needs)
        total += need.bytes;
    if (total < 50e6) // saves reading the limits for each small prediction
        return;
    const AvailableMemory limits = available ? *available : availableMemory();
    const int processes = execution == Execution::Processes ? scenario.cluster.workers : 1;
    if (total <= std::min(limits.total, processes * limits.perProcess))
        return;
    const bool perProcess = total <= limits.total;
    const MemoryNeed largest = std::ranges::max(needs, {}, &MemoryNeed::bytes);
    const std::string needed = byteText(perProcess ? total / processes : total),
                      limit = byteText(perProcess ? limits.perProcess : limits.total);
    throw ScenarioError(largest.field,
        Phrase("this run needs at least " + needed + " of memory"
            + (perProcess && processes > 1 ? " per process" : "") + ", mostly for "
            + largest.purpose + ", but only " + limit
            + (perProcess ? " is allowed by ulimit" : " is available") + "; use a smaller value")
            .inGui(phrase("the run needs %1 of memory, but only %2 is available",
                {{needed, Phrase::Kind::Number}, {limit, Phrase::Kind::Number}})));
}

} // namespace ringside
