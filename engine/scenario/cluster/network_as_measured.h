// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// A scenario without emulation as it would be emulated, where messages between its nodes take
/// that. For models and the simulator.
Scenario withNetworkAsMeasured(const Scenario&, double latencyS, double bandwidthBitsPerS);

/// `native` with the links and compute times of `measured`, which describes a run of the same
/// model. The architecture, the number of workers and the batch size may differ if `measured` has
/// machines.
Scenario withMeasuredCluster(const Scenario& native, const Scenario& measured);

} // namespace ringside
