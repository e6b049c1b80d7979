// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// A node's memory in bytes by purpose. Source: ZeRO (arXiv 1910.02054).
struct MemoryFootprint {
    double weights = 0, gradients = 0, optimizerState = 0;
    double activations = 0; ///< at their peak; 0 if the scenario only states the model's size
    int microbatches = 0; ///< whose activations are stored at once, per virtual stage
    double buffers = 0; ///< workspaces and gathered layers; counted only for a transformer

    double modelState() const { return weights + gradients + optimizerState; }
    double total() const { return modelState() + activations + buffers; }
};

/// The scenario must be valid. Gradient accumulation undoes the sharding of gradients: ZeRO needs
/// them whole until the last batch of a step.
MemoryFootprint memoryFootprint(const Scenario&, Rank);
/// The memory of the fullest worker. For a transformer, this is the lower end of the estimate.
MemoryFootprint peakWorkerMemory(const Scenario&);

/// Bytes of optimizer state per byte of weights. The state has 32 bits per value at any
/// cluster.gradient_bits.
double optimizerStateRatio(const Scenario&);

/// Whether a ZeRO worker stores its shard of the gradient between steps. Stage 3 with SGD does
/// not: it applies each unit's shard as soon as it is summed.
bool storesGradientShard(const Scenario&);

} // namespace ringside
