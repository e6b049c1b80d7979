// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"

#include <optional>

namespace ringside {

/// The formula's times with the mean jitter added to every latency. Its effect grows with the hops
/// of a step, which a correction from a smaller cluster would miss.
EpochEstimate withMeanJitter(
    EpochEstimate formula, const ModelInput& input, const theory::ComputeDraws* draws);

/// The same scenario with few enough workers to simulate. nullopt for a split model, whose layout
/// depends on the count, and if such a cluster would be too small to resemble it.
std::optional<ModelInput> standInCluster(const ModelInput& input);

/// Corrects an approximation by its relative error on a smaller cluster. What the formula omits
/// then does not vanish at the size where simulation ends.
EpochEstimate extrapolatedEstimate(
    EpochEstimate formula, const ModelInput& smaller, const EpochEstimate& smallerSimulated);

} // namespace ringside
