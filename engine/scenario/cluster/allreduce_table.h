// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <string>
#include <vector>

namespace ringside {

/// The time of one allreduce of `bytes`. Between rows it is interpolated linearly. Below the table
/// it is the first time, and above it the last time scaled by size.
///
/// For another worker count w, the part of the time that the last row's bandwidth explains scales
/// with (w-1)/w, and the rest with log2(w).
double allreduceSeconds(const AllreduceTable& table, double bytes, int workers);

/// Whether the scenario has a table and emulates ring allreduces, which take their time from it.
bool usesAllreduceTable(const Scenario& scenario);

/// The table from which ring allreduces take their time, if any: the scenario's own, or with a GPU
/// preset the times of NCCL's cost model for its workers, links and buffers.
std::optional<AllreduceTable> allreduceTableInUse(const Scenario& scenario);

/// The buffer sizes of a step's allreduces: one per bucket or unit, or the whole gradient.
std::vector<double> allreduceBuffers(const Scenario& scenario);

/// Where the table is extrapolated, scaled or unused.
struct AllreduceTableLimits {
    bool unused = false;
    bool otherWorkerCount = false;
    std::optional<double> bytesBelow, bytesAbove; ///< the buffers furthest outside the table
};
AllreduceTableLimits allreduceTableLimits(const Scenario& scenario);

/// The same as English sentences.
std::vector<std::string> allreduceTableWarnings(const Scenario& scenario);

} // namespace ringside
