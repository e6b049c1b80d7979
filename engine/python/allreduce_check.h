// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/python/call_log.h"
#include "engine/python/rank_process.h"

#include <string_view>

namespace ringside::python {

inline constexpr int maxCheckedWorkers = 8;
/// Of the gradient whose cost is reported; every number of workers divides it.
inline constexpr int costLength = 13'440;
inline constexpr double checkBandwidthBitsPerS = 1e8, checkLatencyS = 1e-4;

struct BuiltInTime {
    std::string_view architecture;
    double seconds = 0;
};

struct AllreduceCost {
    int workers = 0;
    double bytes = 0; ///< sent by the busiest worker
    double optimalBytes = 0; ///< 2(w-1)/w of the gradient
    double seconds = 0;
    std::vector<BuiltInTime> builtIn; ///< the ring first
};

struct CheckResult {
    std::string file; ///< without its folder
    std::optional<Finding> failure;
    int workers = 0, length = 0; ///< of the last test, which is the failed one if there is any
    std::vector<std::string> output; ///< by rank, of that test
    std::vector<Finding> warnings;
    std::vector<AllreduceCost> costs; ///< for each number of workers that passed, from 2
};

/// Runs the file's allreduce(comm, grad) for 1 to 8 workers with even and uneven lengths on a
/// simulated network, up to the first failure. Throws FileError, and RunStopped when interrupted.
CheckResult checkAllreduce(const PythonLauncher&, const std::string& path);

} // namespace ringside::python
