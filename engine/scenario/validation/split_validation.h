// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// What prevents pipeline or tensor parallelism in a scenario whose fields are in range. An
/// impossible split names the nearest valid one.
std::vector<Fault> splitContradictions(const Scenario&);

/// Whether the workers, layers and batch can be split as the architecture's fields say.
bool hasValidSplit(const Scenario&);

/// The scenario with the closest split that suits its workers, model and batch, which are all kept.
/// Unchanged if the split is valid or the architecture does not split the model.
Scenario withNearestValidSplit(Scenario);

} // namespace ringside
