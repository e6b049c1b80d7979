// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/stage_worker.h"

#include "engine/collectives/allreduce.h"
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

class StageWorker final : private Job {
public:
    StageWorker(Node&, Stage&);
    Task<> train();

private:
    Task<> runPass(PipelinePass);
    Task<> runBlock(int layer);
    Task<> finishStep();
    void run() override { m_model->compute(m_pass, m_layer); }

    /// The values at the input of `layer`, or their gradient.
    Vector signalAt(int layer);
    Rank ownerOf(int chunk) const;

    Node& m_node;
    Stage& m_stage;
    StageModel* m_model = m_stage.model();
    const ModelPartition& m_partition = m_stage.partition();
    const ParallelGrid& m_grid = m_partition.grid();
    GridPosition m_position = m_stage.position();
    Group m_tensorRanks, m_replicas;
    std::vector<PipelinePass> m_schedule;

    int m_blocksPerStep = 0, m_blocksDone = 0;
    PipelinePass m_pass;
    int m_layer = 0; ///< the first of the block being computed
};

StageWorker::StageWorker(Node& node, Stage& stage)
    : m_node(node)
    , m_stage(stage)
    , m_tensorRanks(
          groupAlong(node, m_grid, m_position, &GridPosition::tensorRank, m_grid.tensorRanks))
    , m_replicas(groupAlong(node, m_grid, m_position, &GridPosition::replica, m_grid.replicas))
    , m_schedule(stageSchedule(m_grid, m_position.stage)) {
    for (const PipelinePass& pass : m_schedule) {
        const LayerRange layers = m_partition.layersOf(pass.chunk);
        m_blocksPerStep += (layers.end - layers.first) / m_grid.layersPerBlock();
    }
}

Task<> StageWorker::train() {
    for (Step step = 0; step < m_stage.steps(); ++step) {
        m_stage.beginStep(step);
        m_blocksDone = 0;
        for (const PipelinePass& pass : m_schedule)
            co_await runPass(pass);
        co_await finishStep();
    }
}

/// Receive, compute block by block, send. The send does not block: the next pass starts while the
/// message is still leaving.
Task<> StageWorker::runPass(PipelinePass pass) {
    const bool forward = pass.kind == PassKind::Forward;
    const auto hasPeer = [&](int chunk) {
        return pass.kind != PassKind::WeightGradient && chunk >= 0 && chunk < m_grid.chunks();
    };
    const auto tagFrom = [&](int chunk) {
        return Tag{forward ? MessageKind::Forward : MessageKind::Backward, m_stage.step(),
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
    m_stage.addActivations(liveMicrobatchChange(pass.kind), forward ? change : 0);
    m_stage.recordMemory(unitWorkOf(pass.kind), pass.chunk, pass.microbatch);
    const LayerRange layers = m_partition.layersOf(pass.chunk);
    const int blockSize = m_grid.layersPerBlock();
    for (int done = 0; done < layers.end - layers.first; done += blockSize)
        co_await runBlock(forward ? layers.first + done : layers.end - blockSize - done);
    m_stage.addActivations(0, forward ? 0 : change);
    m_stage.recordMemory(UnitWork::Keep, pass.chunk, pass.microbatch);

    if (const int target = pass.chunk + direction; hasPeer(target)) {
        const Share output = signalAt(forward ? layers.end : layers.first).whole();
        m_node.send(ownerOf(target), tagFrom(pass.chunk), output.values, output.size);
    }
}

/// Each tensor rank computes one term of the block's output, or of its input gradient.
Task<> StageWorker::runBlock(int layer) {
    m_layer = layer;
    const Work work
        = m_stage.work(0, m_partition.blockTime(m_pass.kind, layer, m_position.tensorRank),
            ++m_blocksDone == m_blocksPerStep, this);
    co_await m_node.compute(work);
    const bool forward = m_pass.kind == PassKind::Forward;
    const int end = layer + m_grid.layersPerBlock();
    const bool hasResult = forward || (m_pass.kind != PassKind::WeightGradient && layer > 0);
    if (hasResult && m_grid.tensorRanks > 1) {
        const TensorPart part{m_pass.microbatch, layer / 2, !forward};
        co_await ringAllreduce(m_node, m_tensorRanks, signalAt(forward ? end : layer),
            {MessageKind::TensorChunk, m_stage.step(), part.encode(m_grid)});
    }
    if (forward && m_model)
        m_model->finishForward(m_pass.microbatch, end - 1);
}

Task<> StageWorker::finishStep() {
    m_stage.requireFinite();
    if (m_grid.replicas > 1) {
        const Vector gradient(m_model ? m_model->gradient() : std::span<float>(),
            m_partition.parametersOf(m_node.rank()), std::nullopt);
        m_stage.recordMemory(UnitWork::Reduce, m_pass.chunk);
        co_await ringAllreduce(m_node, m_replicas, gradient, {MessageKind::Chunk, m_stage.step()});
        m_stage.recordMemory(UnitWork::Keep, m_pass.chunk);
    }
    m_stage.update();
    co_await m_node.sendsDone();
    m_stage.reportStep();
}

Vector StageWorker::signalAt(int layer) {
    return {m_model ? std::span(m_model->signal()) : std::span<float>(),
        std::int64_t{m_partition.microbatchSize()} * m_partition.width(layer), std::nullopt};
}

Rank StageWorker::ownerOf(int chunk) const {
    return m_grid.rankAt({chunk % m_grid.stages, m_position.replica, m_position.tensorRank});
}

} // namespace

Task<> trainStage(Node& node, Stage& stage) {
    StageWorker worker(node, stage);
    co_await worker.train();
}

} // namespace ringside
