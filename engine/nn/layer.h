// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/nn/mlp.h"

namespace ringside::nn {

/// Stateless passes through one linear layer, or a slice of one, for callers that keep the
/// activations themselves. Matrices are row-major, with one sample per row. Wrong sizes throw
/// std::invalid_argument.
struct LinearLayer {
    int inputs = 0, outputs = 0;
    bool hasBias = true;
    Activation activation = Activation::Relu; ///< of the hidden layers
    std::span<const float> weights; ///< [outputs x inputs], then the biases

    /// The output before the activation.
    std::vector<float> forward(std::span<const float> input) const;
    void activate(std::span<float> values) const;
    /// The gradient of the loss with respect to the previous layer's output before its activation.
    /// `errors` is the same for this layer.
    std::vector<float> inputGradient(
        std::span<const float> input, std::span<const float> errors) const;
    void addWeightGradient(std::span<const float> input, std::span<const float> errors,
        std::span<float> gradient) const;
    /// For the last layer: replaces its output by the errors of a loss that is averaged over
    /// `batchSize` samples, and returns the summed loss of these samples.
    double toErrors(Loss, const Batch& samples, int batchSize, std::span<float> output) const;
};

} // namespace ringside::nn
