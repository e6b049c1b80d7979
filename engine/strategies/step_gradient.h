// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/data/dataset.h"
#include "engine/nn/mlp.h"

#include <memory>

namespace ringside {

/// Computes one worker's gradient of a step: the mean over its training.accumulation_steps
/// batches. The network holds the activations of one batch at a time.
class StepGradient {
public:
    /// How far the passes are to go: forward up to a layer, then backward down to one.
    struct Passes {
        int forwardTo, backwardTo;
        int batch = 0;
    };

    StepGradient(const Scenario&, const nn::Shape&, std::shared_ptr<const Dataset> train, Rank);

    /// Starts a gradient. `step` counts from the start of training.
    void begin(Step step);
    void computeAll(std::span<const float> weights, std::span<float> gradient);
    /// The same in pieces, with the same bits. First completes the batches before the given one.
    /// Reads only the weights of the layers that it computes.
    void advance(const Passes&, std::span<const float> weights, std::span<float> gradient);

    /// The gradient is final from this parameter on, after the calls of advance() so far.
    std::size_t firstFinal() const {
        return m_firstParameters[std::size_t(m_batch + 1 == m_batches ? m_backwardTo : layers())];
    }
    float loss() const { return m_loss; }
    /// Whether the loss and the gradient so far are finite.
    bool isFinite() const { return m_finite; }

private:
    int layers() const { return static_cast<int>(m_firstParameters.size()) - 1; }
    void gather(int batch);
    nn::Batch gathered() const;
    void accumulate(int batch, std::span<const float> gradient);
    void advanceBatch(const Passes&, std::span<const float> weights, std::span<float> gradient);
    void setLoss(float ofLastBatch);
    void finishLayers(int first, int end, std::span<float> gradient);

    std::shared_ptr<const Dataset> m_train;
    Rank m_rank;
    int m_batchSize, m_batches;
    std::vector<std::size_t> m_firstParameters; ///< of each layer, then the parameter count
    nn::Mlp m_network;
    Sampler m_sampler;
    Rows m_rows;
    std::vector<float> m_earlierSum; ///< of the gradients of all batches but the last
    double m_earlierLoss = 0;
    Step m_step = 0;
    int m_batch = 0, m_forwardTo = 0, m_backwardTo = 0; ///< the passes done so far
    float m_loss = 0;
    bool m_finite = true;
};

} // namespace ringside
