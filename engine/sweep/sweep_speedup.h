// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_table.h"

#include <optional>
#include <string>
#include <vector>

namespace ringside {

/// An estimate of a sweep over workers: throughput over that with the fewest workers.
inline constexpr const char* workerSpeedupColumn = "worker_speedup";

/// Adds the samples of all speed-up columns, seed by seed. Unless the sweep compares architectures,
/// speedupColumn equals workerSpeedupColumn.
void addSpeedups(const SweepPlan& plan, std::vector<SweepMean>& means);

/// The worker count that `column` is relative to: the smallest that has results. nullopt if the
/// column is not a speed-up over workers.
std::optional<int> baselineWorkers(
    const SweepPlan& plan, const std::vector<SweepMean>& means, const std::string& column);

} // namespace ringside
