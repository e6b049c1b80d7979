// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/collectives/group.h"
#include "engine/collectives/vector.h"
#include "engine/scenario/memory_footprint.h"
#include "engine/strategies/compute_conditions.h"
#include "engine/strategies/stage_model.h"

#include <optional>

namespace ringside {

/// The training loop of one worker under pipeline and tensor parallelism. Tensor parallelism alone
/// is a pipeline with one stage and one micro-batch.
class StageWorker final : private Job {
public:
    /// `train` is null in a timing run, which has sizes but no values.
    StageWorker(Node&, const Scenario&, const RunPlan&, std::shared_ptr<const Dataset> train);

    Task<> train();
    ComputeConditions& conditions() { return m_conditions; }
    /// Writes this worker's optimizer state to its positions in that of the whole model.
    void addOptimizerState(std::span<float> whole) const;

private:
    void beginStep(Step);
    Task<> runPass(PipelinePass);
    Task<> runBlock(int layer);
    Task<> finishStep();
    Work blockWork(int layer);
    void run() override;

    /// The values at the input of `layer`, or their gradient.
    Vector signalAt(int layer);
    Rank ownerOf(int chunk) const;
    void recordMemory(UnitWork, int microbatch = -1);
    void reportStep();

    Node& m_node;
    const Scenario& m_scenario;
    RunPlan m_plan;
    ModelPartition m_partition;
    const ParallelGrid& m_grid = m_partition.grid();
    GridPosition m_position;
    Group m_tensorRanks, m_replicas;
    std::vector<PipelinePass> m_schedule;
    MemoryFootprint m_memory;
    ComputeConditions m_conditions;
    std::optional<StageModel> m_model;

    Step m_step = 0;
    ComputeConditions::Gradient m_computeTime; ///< of the whole model and batch, in this step
    int m_blocksPerStep = 0, m_blocksDone = 0;
    PipelinePass m_pass;
    int m_layer = 0; ///< the first of the block being computed
    int m_liveMicrobatches = 0;
    double m_activationBytes = 0;
};

} // namespace ringside
