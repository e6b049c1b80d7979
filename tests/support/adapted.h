// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/adaptation.h"

namespace ringside {

/// The scenario under another architecture, with its own definition of an epoch and its own length.
inline Scenario adaptedTo(const Scenario& scenario, ArchitectureKind kind) {
    return adapt(scenario, kind,
        {.required = {"training.epoch_by", "architecture.quota", "training.steps",
             "training.learning_rate_scaling"}})
        .scenario;
}

} // namespace ringside
