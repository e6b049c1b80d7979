// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/data/dataset.h"
#include "engine/nn/layer.h"
#include "engine/scenario/partition/model_partition.h"
#include "engine/strategies/optimizer.h"
#include "engine/strategies/run_plan.h"

#include <map>

namespace ringside {

/// The numbers of one worker under pipeline and tensor parallelism: its slices of the weights,
/// their gradient and optimizer state, and the activations of the micro-batches in flight.
class StageModel {
public:
    StageModel(const Scenario&, const ModelPartition&, Rank, const RunPlan&,
        std::shared_ptr<const Dataset> train);

    /// Selects the batch of this step, counted from the start of training, and clears the gradient.
    void beginStep(Step);

    /// What flows through the current pass: activations going forward, their gradient going back.
    /// After a block it is this tensor rank's term of the sum.
    std::vector<float>& signal() { return m_signal; }
    /// Computes the block that starts at `layer`. The first and the last block of the model take
    /// their input from the data and the loss; other passes take it from signal().
    void compute(const PipelinePass&, int layer);
    /// After a forward block and its allreduce: applies the activation, or the loss at the end.
    void finishForward(int microbatch, int lastLayer);

    /// Recomputation: frees the inputs of these layers after the forward pass.
    void dropInputs(int microbatch, LayerRange);
    /// Sets the gradient in signal() aside, and continues from the stored input of `layer`.
    void beginRecomputation(int microbatch, int layer);
    void endRecomputation() { m_signal = std::move(m_heldGradient); }

    /// The same layer by layer, each from signal() to signal(). A layer's input is the previous
    /// layer's output before its activation.
    void loadInput(int microbatch);
    void forwardLayer(int microbatch, int layer);
    void applyLoss(int microbatch);
    void backwardLayer(const PipelinePass&, int layer);

    /// Mean over the batch so far; 0 except on the last stage.
    float loss() const { return static_cast<float>(m_lossSum / m_scenario.training.batch); }
    bool isFinite() const;
    std::span<float> gradient() { return m_gradient; }
    void update(const OptimizerStep&);
    std::span<const float> weights() const { return m_weights; }
    std::span<const float> optimizerState() const { return m_optimizerState; }

private:
    struct Slice {
        nn::LinearLayer layer;
        std::span<float> gradient;
    };
    /// What a layer keeps of one micro-batch until its weight gradient is done.
    struct Saved {
        std::vector<float> input, errors;
    };
    using SavedKey = std::pair<int, int>; ///< micro-batch, layer

    void gather(int microbatch);
    void forward(int microbatch, int layer);

    const Scenario& m_scenario;
    const ModelPartition& m_partition;
    int m_replica;
    std::shared_ptr<const Dataset> m_train;
    Sampler m_sampler;
    std::vector<float> m_weights, m_gradient, m_optimizerState;
    std::map<int, Slice> m_slices; ///< by layer
    std::map<SavedKey, Saved> m_saved;
    std::vector<float> m_signal, m_heldGradient;
    Rows m_rows;
    Step m_step = 0;
    double m_lossSum = 0;
};

} // namespace ringside
