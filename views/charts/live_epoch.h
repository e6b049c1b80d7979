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

    /// See PhaseTimes::wholeEpochSeconds().
    std::optional<double> epochSeconds() const;
};

/// What the prediction for a phase depends on; nullopt if there can be none.
std::optional<ModelInput> modelInputOfPhase(const RunStore&, const Phase&, const Measurements&);

/// "1.41 s measured, 1.35 s predicted (+4.4 %)": the epoch time of the phase and its prediction. An
/// emulated run is compared only with a formula. Empty while there is nothing to say.
QString epochReadout(const ShownPhase&, const Measurements&);

/// The time of each epoch of the run beside the prediction for each phase.
Figure epochHistoryFigure(const ShownPhase&, const Measurements&);

} // namespace ringside
