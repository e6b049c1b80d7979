// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// Raises training.steps of a timing study until its mean step is that of the steady state: a whole
/// period of Local SGD, and enough steps to outweigh the start of a run or random delays. Other
/// scenarios are unchanged.
Scenario withSteadyState(Scenario scenario);

} // namespace ringside
