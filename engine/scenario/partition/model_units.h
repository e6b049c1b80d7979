// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <span>
#include <vector>

namespace ringside {

/// Of the compute time; the backward pass takes the rest.
inline constexpr double forwardShare = 1.0 / 3;

/// Neighbouring parameters, which travel together.
struct ModelPart {
    std::int64_t first = 0;
    std::int64_t count = 0; ///< whole parameters
    double fraction = 0; ///< of W
};

/// What a worker computes and exchanges as one; of a sharded model it gathers it and throws it
/// away.
struct ModelUnit : ModelPart {
    double forward = 0, backward = 0; ///< shares of the compute time
    int firstLayer = 0, endLayer = 0; ///< its layers: firstLayer <= l < endLayer
};

/// The layers of a network with these widths, first to last. Time goes by floating-point
/// operations: the forward pass takes a third, the backward pass the rest, where the first layer
/// needs no derivative by its inputs. Source: semantics, Compute, layer readiness.
std::vector<ModelUnit> layersOf(const std::vector<int>& widths);
/// The units of a scenario with a sharded model or overlap across steps, first to last; none with
/// another. Of a list each
/// layer belongs to the unit in which its middle lies: who computes needs whole layers.
std::vector<ModelUnit> unitsOf(const Scenario&);
/// The send priority of each unit; 0 is the highest. Of two equally large units, the earlier one
/// goes first.
std::vector<std::int16_t> sendPriorities(std::span<const ModelUnit>, Transmit);

} // namespace ringside
