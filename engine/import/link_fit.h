// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// The line time = fixedSeconds + secondsPerByte * bytes through an allreduce table.
struct AllreduceLine {
    double fixedSeconds = 0, secondsPerByte = 0;
    double maxError = 0; ///< relative, over all rows
    bool isDetermined = true; ///< false if the sizes cannot separate the two terms

    double seconds(double bytes) const { return fixedSeconds + secondsPerByte * bytes; }
};

/// Minimizes the squared relative errors, so that small and large sizes count equally. Neither term
/// is negative. The table must have a row.
AllreduceLine fitAllreduceLine(const AllreduceTable& table);

/// Sets the bandwidth at which `count` ring allreduces of `bytes` in total take `seconds`. The
/// latency is lowered if it would explain more than `maxLatencyShare` of that time.
void fitRingLinks(ClusterSettings& cluster, double bytes, double seconds, std::size_t count,
    double maxLatencyShare);

} // namespace ringside
