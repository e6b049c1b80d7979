// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

namespace ringside {

class Measurements;
class RunStore;

/// The run's epoch time so far, scaled to all samples: the mean of its complete epochs, or before
/// the first one an extrapolation of its steps. nullopt before the first step.
std::optional<double> runningEpochSeconds(const RunStore&);

/// "Epoch 3: 1.41 s measured, 1.35 s predicted (+4.4 %)". After the run it gives the mean epoch.
/// An emulated run is compared only with a formula. Empty before the first step.
QString epochReadout(const RunStore&, const Measurements&);

/// The time of each epoch of the run beside the model's.
Figure epochHistoryFigure(const RunStore&, const Measurements&);

} // namespace ringside
