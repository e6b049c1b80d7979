// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"

#include <functional>
#include <optional>

namespace ringside {

struct SimulationJob {
    ModelInput input;
    Step maxSteps = 0;
    bool operator==(const SimulationJob&) const = default;
};

/// Runs the simulations of an estimate. Without a result, the estimate falls back to the formula.
using Simulator = std::function<std::optional<EpochTime>(const SimulationJob&)>;

/// Gives no result if the simulation fails or `keepGoing` cancels it.
Simulator directSimulator(std::function<bool()> keepGoing = {});

/// Throws as simulatedEpochTime() instead.
Simulator throwingSimulator(std::function<bool()> keepGoing = {}, bool causes = false);

/// Runs equal jobs once, and no further job after `transfers` messages and segments. For one
/// thread.
Simulator limitedSimulator(Simulator simulator, double transfers);

} // namespace ringside
