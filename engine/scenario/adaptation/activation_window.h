// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/time.h"
#include "engine/scenario/scenario.h"

namespace ringside {

/// architecture.activation_window, or else whether the window can help: with random or measured
/// compute times, no two workers are equally fast. False without emulation.
bool hasActivationWindow(const Scenario&);

/// The longest time for which an eager-SGD worker delays its contribution to finish a gradient: an
/// upper bound on the interval in which the workers receive the result of one allreduce. 0 without
/// a window.
double activationWindowSeconds(const Scenario&);

/// The time of a gradient without stragglers; with random compute times, their mean. A worker's
/// window closes when it has computed for this long.
Time normalGradientTime(const Scenario&, double measuredSeconds, Rank worker);

} // namespace ringside
