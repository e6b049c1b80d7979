// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/node/node.h"
#include "engine/scenario/partition/memory_footprint.h"
#include "engine/strategies/compute_conditions.h"
#include "engine/strategies/stage_model.h"

#include <optional>

namespace ringside {

/// One worker's part of a model that is trained pass by pass: its compute times, its update and its
/// trace rows. A training loop decides the order of the passes and the communication.
class Stage {
public:
    /// `train` is null in a timing run, which has sizes but no values.
    Stage(Node&, const Scenario&, const RunPlan&, std::shared_ptr<const Dataset> train);

    const Scenario& scenario() const { return m_scenario; }
    Step steps() const { return m_plan.steps; }
    Step step() const { return m_step; }
    const ModelPartition& partition() const { return m_partition; }
    const GridPosition& position() const { return m_position; }
    /// Null in a timing run.
    StageModel* model() { return m_model ? &*m_model : nullptr; }
    ComputeConditions& conditions() { return m_conditions; }

    void beginStep(Step);
    /// The next piece of the step's compute: from fraction `from` to `to` of the whole batch's
    /// time.
    Work work(double from, double to, bool isLast, Job*);
    /// Changes the stored activations, in micro-batches per virtual stage and in bytes.
    void addActivations(int microbatches, double bytes);
    void recordMemory(UnitWork, int chunk, int microbatch = -1);
    /// Throws NotFinite if training has diverged.
    void requireFinite() const;
    /// Applies the gradient, which is the sum over the replicas by now.
    void update();
    void reportStep();
    /// Writes this worker's optimizer state to its positions in that of the whole model.
    void addOptimizerState(std::span<float> whole) const;

private:
    Node& m_node;
    const Scenario& m_scenario;
    RunPlan m_plan;
    ModelPartition m_partition;
    GridPosition m_position;
    MemoryFootprint m_memory;
    ComputeConditions m_conditions;
    std::optional<StageModel> m_model;

    Step m_step = 0;
    ComputeConditions::Gradient m_computeTime; ///< of the whole model and batch, in this step
    bool m_hasComputed = false; ///< in this step
    int m_liveMicrobatches = 0;
    double m_activationBytes = 0;
};

} // namespace ringside
