// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// A scenario without emulation as it would be emulated, where messages between its nodes take
/// that. For models and the simulator.
Scenario withNetworkAsMeasured(const Scenario&, double latencyS, double bandwidthBitsPerS);

} // namespace ringside
