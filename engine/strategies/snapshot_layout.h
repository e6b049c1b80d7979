// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// Whether Adam's serialized state follows the weights in a snapshot, so that a checkpoint can
/// keep it. A fork of a synchronous run recomputes it instead.
inline bool snapshotsOptimizerState(const Scenario& scenario) {
    return scenario.training.optimizer != Optimizer::Sgd
        && !isSynchronous(scenario.architecture.kind);
}

} // namespace ringside
