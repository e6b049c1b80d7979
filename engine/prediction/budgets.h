// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

namespace ringside {

/// How much an estimate may simulate.
enum class Effort : std::uint8_t {
    Formula, ///< nothing, so that the answer is immediate
    Standard, ///< what no formula covers
    Simulation ///< also what a formula covers
};

/// The limits of all estimates, in messages and segments (transfersPerStep()). The simulator
/// handles about a million per second.
namespace budget {

inline constexpr double step = 2e5; ///< of one step; larger clusters are extrapolated
inline constexpr double transformerStep = 8e5; ///< it needs two steps instead of eight
inline constexpr double standInStep = 5e4; ///< of the cluster from which that starts
inline constexpr double sample = 3e5; ///< of the steps that stand for a longer run
inline constexpr double randomSample = 1e6; ///< the same if compute times vary
inline constexpr double plannedRun = 1.6e6; ///< a longer run with a plan is split into phases
inline constexpr double phases = 6e6; ///< of all phases of one run
inline constexpr double transformerLayouts = 8e5; ///< of the leading rows of a ranking
inline constexpr double layout = 4e5; ///< of the candidates for one layout
inline constexpr double training = 1e7; ///< of a training that finds a time to accuracy
inline constexpr double table = 6e7; ///< of all rows that one command predicts

} // namespace budget

} // namespace ringside
