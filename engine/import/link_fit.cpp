// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/link_fit.h"

#include <algorithm>
#include <cmath>

namespace ringside {

AllreduceLine fitAllreduceLine(const AllreduceTable& table) {
    constexpr double minSizeRatio = 1.2, minTransferShare = 0.1;
    // Weighted least squares with the weights 1 / time^2.
    double weights = 0, meanBytes = 0, meanSeconds = 0;
    for (const auto& [bytes, seconds] : table.rows) {
        weights += 1 / (seconds * seconds);
        meanBytes += bytes / (seconds * seconds);
        meanSeconds += 1 / seconds;
    }
    meanBytes /= weights;
    meanSeconds /= weights;
    double variance = 0, covariance = 0, rates = 0, squaredRates = 0;
    for (const auto& [bytes, seconds] : table.rows) {
        const double deviation = (bytes - meanBytes) / seconds, rate = bytes / seconds;
        variance += deviation * deviation;
        covariance += deviation * (seconds - meanSeconds) / seconds;
        rates += rate;
        squaredRates += rate * rate;
    }
    const auto [lastBytes, lastSeconds] = table.rows.back();
    AllreduceLine line;
    line.isDetermined = lastBytes >= minSizeRatio * table.rows.front().first;
    if (line.isDetermined) {
        // Times that hardly grow give only a lower bound on the bandwidth.
        const double minSlope = minTransferShare * lastSeconds / lastBytes;
        line.isDetermined = covariance / variance >= minSlope;
        line.secondsPerByte = std::max(covariance / variance, minSlope);
        line.fixedSeconds = meanSeconds - line.secondsPerByte * meanBytes;
    }
    if (line.fixedSeconds <= 0) {
        line.fixedSeconds = 0;
        line.secondsPerByte = rates / squaredRates;
    }
    for (const auto& [bytes, seconds] : table.rows)
        line.maxError = std::max(line.maxError, std::abs(line.seconds(bytes) / seconds - 1));
    return line;
}

void fitRingLinks(ClusterSettings& cluster, double bytes, double seconds, std::size_t count,
    double maxLatencyShare) {
    const double hops = 2.0 * (cluster.workers - 1), allHops = hops * double(count);
    cluster.latencyS = std::min(cluster.latencyS, maxLatencyShare * seconds / allHops);
    const double sending = std::max(1e-12, seconds - allHops * cluster.latencyS);
    cluster.bandwidthBitsPerS
        = std::clamp(std::round(8 * bytes * hops / cluster.workers / sending), 1e3, 1e13);
}

} // namespace ringside
