// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/stage_worker.h"

#include "engine/base/hash.h"
#include "engine/collectives/allreduce.h"
#include "engine/strategies/replica.h"
#include "engine/trace/part_numbers.h"
#include "engine/trace/pass_timeline.h"

#include <utility>

namespace ringside {

namespace {
/// The workers whose position differs from `at` only along one axis of the grid.
Group groupAlong(const Node& node, const ParallelGrid& grid, GridPosition at,
    int GridPosition::*axis, int count) {
    std::vector<Rank> ranks;
    for (at.*axis = 0; at.*axis < count; ++(at.*axis))
        ranks.push_back(grid.rankAt(at));
    return {node, std::move(ranks)};
}
} // namespace

StageWorker::StageWorker(
    Node& node, const Scenario& scenario, const RunPlan& plan, std::shared_ptr<const Dataset> train)
    : m_node(node)
    , m_scenario(scenario)
    , m_plan(plan)
    , m_partition(scenario)
    , m_position(m_grid.positionOf(node.rank()))
    , m_tensorRanks(
          groupAlong(node, m_grid, m_position, &GridPosition::tensorRank, m_grid.tensorRanks))
    , m_replicas(groupAlong(node, m_grid, m_position, &GridPosition::replica, m_grid.replicas))
    , m_schedule(stageSchedule(m_grid, m_position.stage))
    , m_memory(memoryFootprint(scenario, node.rank()))
    , m_conditions(scenario, plan.measuredSeconds, node.rank(), plan.origin()) {
    if (train)
        m_model.emplace(scenario, m_partition, node.rank(), plan, std::move(train));
    for (const PipelinePass& pass : m_schedule) {
        const LayerRange layers = m_partition.layersOf(pass.chunk);
        m_blocksPerStep += (layers.end - layers.first) / m_grid.layersPerBlock();
    }
}

Task<> StageWorker::train() {
    for (Step step = 0; step < m_plan.steps; ++step) {
        beginStep(step);
        for (const PipelinePass& pass : m_schedule)
            co_await runPass(pass);
        co_await finishStep();
    }
}

void StageWorker::beginStep(Step step) {
    m_step = step;
    m_blocksDone = 0;
    m_computeTime = m_conditions.begin(step, m_node.now(), m_node.trace());
    if (m_plan.native)
        m_computeTime = {.finite = m_computeTime.finite};
    if (m_model)
        m_model->beginStep(step + m_plan.origin());
}

/// Receive, compute block by block, send. The send does not block: the next pass starts while the
/// message is still leaving.
Task<> StageWorker::runPass(PipelinePass pass) {
    const bool forward = pass.kind == PassKind::Forward;
    const auto hasPeer = [&](int chunk) {
        return pass.kind != PassKind::WeightGradient && chunk >= 0 && chunk < m_grid.chunks();
    };
    const auto tagFrom = [&](int chunk) {
        return Tag{forward ? MessageKind::Forward : MessageKind::Backward, m_step,
            StagePart{chunk, pass.microbatch}.encode(m_grid)};
    };
    const int direction = forward ? 1 : -1;
    if (const int source = pass.chunk - direction; hasPeer(source)) {
        const Message input = co_await m_node.receive(ownerOf(source), tagFrom(source));
        if (m_model)
            m_model->signal().assign(input.values().begin(), input.values().end());
    }

    m_pass = pass;
    const double change = m_partition.activationChange(pass, m_position.tensorRank);
    m_liveMicrobatches += liveMicrobatchChange(pass.kind);
    m_activationBytes += forward ? change : 0;
    recordMemory(unitWorkOf(pass.kind), pass.microbatch);
    const LayerRange layers = m_partition.layersOf(pass.chunk);
    const int blockSize = m_grid.layersPerBlock();
    for (int done = 0; done < layers.end - layers.first; done += blockSize)
        co_await runBlock(forward ? layers.first + done : layers.end - blockSize - done);
    m_activationBytes += forward ? 0 : change;
    recordMemory(UnitWork::Keep, pass.microbatch);

    if (const int target = pass.chunk + direction; hasPeer(target)) {
        const Share output = signalAt(forward ? layers.end : layers.first).whole();
        m_node.send(ownerOf(target), tagFrom(pass.chunk), output.values, output.size);
    }
}

/// Each tensor rank computes one term of the block's output, or of its input gradient.
Task<> StageWorker::runBlock(int layer) {
    co_await m_node.compute(blockWork(layer));
    const bool forward = m_pass.kind == PassKind::Forward;
    const int end = layer + m_grid.layersPerBlock();
    const bool hasResult = forward || (m_pass.kind != PassKind::WeightGradient && layer > 0);
    if (hasResult && m_grid.tensorRanks > 1) {
        const TensorPart part{m_pass.microbatch, layer / 2, !forward};
        co_await ringAllreduce(m_node, m_tensorRanks, signalAt(forward ? end : layer),
            {MessageKind::TensorChunk, m_step, part.encode(m_grid)});
    }
    if (forward && m_model)
        m_model->finishForward(m_pass.microbatch, end - 1);
}

Task<> StageWorker::finishStep() {
    if (!m_computeTime.finite || (m_model && !m_model->isFinite()))
        throw NotFinite({.topic = m_computeTime.finite ? Topic::BlewUp : Topic::Spoilt,
                            .node = m_node.rank(),
                            .step = m_step},
            m_node.workers());
    if (m_grid.replicas > 1) {
        const Vector gradient(m_model ? m_model->gradient() : std::span<float>(),
            m_partition.parametersOf(m_node.rank()), std::nullopt);
        recordMemory(UnitWork::Reduce);
        co_await ringAllreduce(m_node, m_replicas, gradient, {MessageKind::Chunk, m_step});
        recordMemory(UnitWork::Keep);
    }
    if (const Step index = m_step + m_plan.origin(); m_model)
        m_model->update({effectiveLearningRate(m_scenario, index, m_plan.stepsPerEpoch),
            static_cast<double>(m_grid.replicas), firstUpdate(m_scenario, m_plan) + m_step});
    co_await m_node.sendsDone();
    reportStep();
}

Work StageWorker::blockWork(int layer) {
    m_layer = layer;
    const double fraction = m_partition.blockTime(m_pass.kind, layer, m_position.tensorRank);
    const int block = m_blocksDone++;
    return {.step = m_step,
        .duration = Time::fromSeconds(m_computeTime.duration.seconds() * fraction),
        .factor = m_computeTime.factor,
        .delay = Time::fromSeconds(m_computeTime.delay.seconds() * fraction),
        .continues = block > 0,
        .unfinished = block + 1 < m_blocksPerStep,
        .job = m_model ? this : nullptr};
}

void StageWorker::run() {
    if (m_model)
        m_model->compute(m_pass, m_layer);
}

Vector StageWorker::signalAt(int layer) {
    return {m_model ? std::span(m_model->signal()) : std::span<float>(),
        std::int64_t{m_partition.microbatchSize()} * m_partition.width(layer), std::nullopt};
}

Rank StageWorker::ownerOf(int chunk) const {
    return m_grid.rankAt({chunk % m_grid.stages, m_position.replica, m_position.tensorRank});
}

void StageWorker::recordMemory(UnitWork work, int microbatch) {
    m_node.holdsActivations(m_liveMicrobatches, {m_activationBytes});
    m_node.trace().memory({.node = m_node.rank(),
        .at = m_node.now(),
        .step = m_step,
        .work = work,
        .unit = m_pass.chunk,
        .own = {m_memory.weights + m_memory.optimizerState},
        .gradient = {m_memory.gradients},
        .microbatch = microbatch,
        .activations = {m_activationBytes}});
}

void StageWorker::reportStep() {
    const Node::LastCompute& compute = m_node.lastCompute();
    m_node.trace().step({.node = m_node.rank(),
        .step = m_step,
        .computeBegin = compute.begin,
        .computeEnd = compute.end,
        .done = m_node.now(),
        .loss = m_model ? m_model->loss() : 0,
        .fingerprint = fingerprint(m_model ? m_model->weights() : std::span<const float>()),
        .realComputeSeconds = compute.realSeconds});
    if (m_model && m_position.replica == 0 && m_plan.evaluates(m_scenario, m_step))
        m_node.trace().snapshot({m_node.rank(), m_step, m_node.now(),
            m_partition.offsetInReplica(m_node.rank()), m_model->weights()});
}

void StageWorker::addOptimizerState(std::span<float> whole) const {
    if (m_model)
        m_partition.insert(m_node.rank(), m_model->optimizerState(), whole);
}

} // namespace ringside
