// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// What a run is called as long as nobody has named it: its scenario's name. Who has made another
/// architecture or number of workers of a ready-made scenario, or of one without a name, gets what
/// the run is: "ps-8-workers".
std::string runName(const Scenario&);

/// "Ring allreduce", or "ring.py (Python)".
std::string algorithmName(const Scenario&);

} // namespace ringside
