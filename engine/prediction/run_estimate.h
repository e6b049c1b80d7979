// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"
#include "engine/trace/changes.h"

#include <span>

namespace ringside {

/// The predicted mean of the first `epochs` epochs of a run that has these changes at the same
/// cluster times. `input` describes its start. nullopt if a node was frozen or killed or a link was
/// cut, unless the scenario plans that and the simulator can follow the plan to its end.
std::optional<EpochEstimate> estimateWithChanges(
    const ModelInput& input, std::span<const ChangeEvent>, double epochs);

/// The scenario with the slowdowns and changed settings of a run as its plan.
Scenario withChangesPlanned(const Scenario&, std::span<const ChangeEvent>);

} // namespace ringside
