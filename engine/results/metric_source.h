// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/run_metrics.h"
#include "engine/results/training_target.h"
#include "engine/scenario/partition/memory_footprint.h"

#include <array>
#include <optional>
#include <span>

namespace ringside {

/// Time that a worker spent on average, as shares of its whole time (0..1).
struct TimeShares {
    double compute = 0, sending = 0, wait = 0;
    std::array<double, waitCauseCount> waitByCause{};
};
/// Of one phase of a run, over all workers; nullopt if they reported nothing.
std::optional<TimeShares> phaseTimeShares(
    int workers, std::span<const NodeAccount>, std::span<const WaitSums>);

/// What the rows of metric_table.h are computed from: a run, a phase of it, or a prediction. It
/// refers to its scenario and its run, which must outlive it.
struct MetricSource {
    const Scenario& scenario;
    RunMetrics metrics;
    const RunResult* run = nullptr; ///< null for a prediction
    double batchSeconds = 0; ///< t_c; 0 if it is unknown
    std::optional<TimeShares> shares;
    std::optional<double> communicationShare; ///< from the verdict
    std::optional<double> meanComputeShare, medianComputeShare; ///< of the cluster time
    std::optional<double> predictedEfficiency;
    bool lostWorkerMidway = false;

    // Set by the outputs that have them.
    std::optional<double> targetAccuracy;
    std::optional<TargetReached> reachedTarget;
    std::optional<double> modelEpochSeconds, correctedEpochSeconds, publishedEpochSeconds;
};

MetricSource metricSource(const RunResult&);

} // namespace ringside
