// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <optional>
#include <string>

namespace ringside {

inline constexpr int maxShapedWorkers = 16;
inline constexpr double maxShapedWallSeconds = 600;

/// Why a scenario cannot be measured on shaped links.
enum class ShapingLimit : std::uint8_t {
    Workload, ///< not the built-in MLP
    StatedTimes, ///< no bandwidth or compute time to reproduce
    Plans, ///< planned faults or changes
    Workers,
    Network, ///< latency, jitter, loss or racks matter
    SmallMessages, ///< packets and headers matter
    Duration,
};

struct ShapingPlan {
    std::optional<ShapingLimit> limit;
    /// Links and computation are this many times as slow as stated, so that the processes' own work
    /// is negligible. It follows from the scenario and the number of cores, not from a calibration.
    double slowdown = 1;
    double wallSeconds = 0; ///< expected duration of training
    double omittedShare = 0; ///< of the predicted step, for Network and SmallMessages
};

/// The limits that need no simulation.
std::optional<ShapingLimit> limitOfSettings(const Scenario&);
/// Simulates a few steps, which takes milliseconds. The scenario must be valid.
ShapingPlan shapingPlan(const Scenario&);
/// The limit and its remedy, in English. Empty if there is none.
std::string shapingLimitText(const ShapingPlan&);

/// The scenario with just enough steps to measure its epoch time.
Scenario withMeasuringSteps(Scenario);

} // namespace ringside
