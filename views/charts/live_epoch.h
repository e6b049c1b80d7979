// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"
#include "views/figure/figure.h"

namespace ringside {

class Measurements;
class RunStore;
struct Phase;
struct RunTotals;

/// One phase of the run on screen. `totals` may be null.
struct ShownPhase {
    const RunStore& store;
    const RunTotals* totals = nullptr;
    std::size_t index = 0;
};

/// What the prediction for a phase depends on; nullopt if there can be none.
std::optional<ModelInput> modelInputOfPhase(const RunStore&, const Phase&, const Measurements&);

/// The phase's epoch time so far, scaled to all samples: the mean of its complete epochs, or before
/// the first one an extrapolation of its steps. nullopt if it has too few, or is disrupted.
std::optional<double> runningEpochSeconds(const ShownPhase&);

/// "Epoch 3: 1.41 s measured, 1.35 s predicted (+4.4 %)", with the prediction for that phase. Once
/// the phase is over it gives its mean epoch. An emulated run is compared only with a formula.
/// Empty while there is nothing to say.
QString epochReadout(const ShownPhase&, const Measurements&);

/// The time of each epoch of the run beside the prediction for each phase.
Figure epochHistoryFigure(const ShownPhase&, const Measurements&);

} // namespace ringside
