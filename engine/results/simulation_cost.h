// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// Roughly the messages and segments of one step, which determine the cost of simulating it.
double transfersPerStep(const Scenario&);

/// As many steps as have some 300,000 messages and segments: a fifth of a second. At least two.
Step bearableSteps(const Scenario&);

} // namespace ringside
