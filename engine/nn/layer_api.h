// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/nn/edge.h"

/// Stateless passes through one linear layer, exported by the shared library like those in edge.h.
/// Callers use layer.h, which checks the sizes.

extern "C" {

/// Weights are [outputs x inputs], followed by [outputs] biases if `hasBias`.
struct RingsideLayer {
    std::int32_t inputs, outputs, samples;
    std::int32_t hasBias;
};

RINGSIDE_EDGE void ringsideLayerForward(
    RingsideLayer, const float* weights, const float* input, float* output);
RINGSIDE_EDGE void ringsideLayerActivate(
    std::int32_t activation, float* values, std::int32_t count);
RINGSIDE_EDGE void ringsideLayerInputGradient(RingsideLayer, std::int32_t activation,
    const float* weights, const float* input, const float* errors, float* inputErrors);
RINGSIDE_EDGE void ringsideLayerAddWeightGradient(
    RingsideLayer, const float* input, const float* errors, float* gradient);
/// Replaces the layer's outputs by the gradient of the loss, and returns the summed loss.
RINGSIDE_EDGE double ringsideLayerLoss(RingsideLayer, std::int32_t loss, const std::int32_t* labels,
    const float* targets, std::int32_t batch, float* outputs);

} // extern "C"
