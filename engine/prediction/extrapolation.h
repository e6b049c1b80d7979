// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"

#include <optional>

namespace ringside {

/// The same scenario with the most workers that are quick to simulate. nullopt for a split model,
/// whose layout depends on the count, and if such a cluster would be too small to resemble it.
std::optional<ModelInput> largestQuickCluster(const ModelInput& input);

/// Corrects an approximation by the formula's relative error on a smaller cluster. What the formula
/// omits, such as jitter, then does not vanish at the size where simulation ends. Returns `formula`
/// if the smaller cluster's estimate is not from a simulation.
EpochEstimate extrapolatedEstimate(
    EpochEstimate formula, const ModelInput& smaller, const EpochEstimate& smallerSimulated);

} // namespace ringside
