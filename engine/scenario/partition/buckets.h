// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/model_units.h"

#include <vector>

namespace ringside {

/// A part of the gradient that is exchanged as one while the backward pass still computes the rest.
/// Buckets go from the end of the buffer down.
struct Bucket : ModelPart {
    double ready = 0; ///< share of the compute time after which it may be sent; never falls
    int layer = 0; ///< the lowest layer with parameters in it: the pass must have come down to it
};

/// The buckets of a scenario with overlap within a step, in the order in which they are exchanged;
/// none without. "layers": one a layer, the last layer first, ready when its backward pass is over
/// (layersOf). A number G: equal ones, ready at 1/3 + 2/3 i/G. A list: as it says. Source:
/// semantics, Compute, layer readiness.
std::vector<Bucket> bucketsOf(const Scenario&);

} // namespace ringside
