// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside::theory {

/// The baseline of scaling efficiency: seconds per sample of one worker that trains the whole model
/// on its share of the global batch, with the scenario's micro-batch size and recomputation.
/// Where workers differ, it is the median one. `computeSeconds` is t_c of one batch; a list of
/// times per worker and a transformer have their own.
double baselineSampleSeconds(const Scenario&, double computeSeconds);

} // namespace ringside::theory
