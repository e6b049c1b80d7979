// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/adaptation_draft.h"

namespace ringside {

/// Layer widths between the scenario's inputs and outputs, such that no layer dominates.
std::vector<int> deepLayers(const Scenario& scenario, int layers = 8);
/// Whether the MLP has enough layers to be split.
bool isDeepModel(const Scenario&);

/// The rules of adapt() for the layers, their split among the workers, and the batch.
void adaptModelAndBatch(AdaptationDraft& draft, AdaptationScope scope, bool showsPurpose);

/// The part of withRequirements() for the model.
void addRequiredLayers(AdaptationDraft& draft, ArchitectureKind);
/// With the layers that withRequirements() chooses, and settings with which they train.
Scenario withDeepModel(const Scenario&);

} // namespace ringside
