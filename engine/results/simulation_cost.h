// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// Roughly the messages and segments of one step, which determine the cost of simulating it.
double transfersPerStep(const Scenario&);

/// As many steps as have that many messages and segments, and at least two. The default takes a
/// fifth of a second.
Step bearableSteps(const Scenario&, double mostTransfers = 3e5);

} // namespace ringside
