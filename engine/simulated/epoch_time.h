// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/simulation_cost.h"
#include "engine/scenario/scenario.h"

#include <functional>

namespace ringside {

/// What an epoch of a run takes, from the simulator.
struct EpochTime {
    double seconds = 0; ///< mean, as if no sample were dropped (engine/scenario/whole_epoch.h)
    Step steps = 0; ///< that were simulated
    double samplesPerSecond = 0;
    double computeFraction = 0, sendFraction = 0; ///< of the median worker's time
};

/// Simulates the whole run, so that the answer is what its record would say to the bit; of a long
/// one only so many epochs, of a long epoch only so many steps, as take a fraction of a second.
/// `measuredSeconds`: calibrated t_c, for compute kind "measured". Throws ScenarioError when the
/// scenario cannot be simulated, Error when it does not end, RunStopped when `keepGoing` ended it.
/// `samples`: size of the training set; 0 reads it from the data.
EpochTime simulatedEpochTime(const Scenario&, double measuredSeconds = 0,
    const std::function<bool()>& keepGoing = {}, std::int64_t samples = 0);

} // namespace ringside
