// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/scenario/choices.h"

namespace ringside {

/// The model with seven hidden layers of 64 units between the scenario's inputs and outputs.
std::vector<int> deepLayers(const Scenario&);

/// withKind() for a user who picks an architecture. If it splits the model, a model that is too
/// shallow for that becomes the deep one, and a timing study becomes the default scenario.
Scenario withChosenKind(const Scenario&, ArchitectureKind);

/// Makes the split valid again after an edit of the workers, model, batch or schedule. An edit of
/// the split's own numbers is left as it is, so that validation can explain it.
Scenario withFittedSplit(const Scenario& before, Scenario after);

/// Tells the user what the two functions above have changed on their own; empty if nothing.
QString splitNotice(const Scenario& before, const Scenario& after);

std::vector<Choice> scheduleChoices();
/// The micro-batch counts up to 32 that are valid for the scenario, and its own.
std::vector<Choice> microbatchChoices(const Scenario&);

} // namespace ringside
