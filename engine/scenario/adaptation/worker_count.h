// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// The scenario with another number of workers. Its stragglers stay, while links and faults of
/// workers that no longer exist are dropped. Added workers are normal ones, and so is a lone one.
/// Racks and the split of a model are unchanged, so they can become invalid.
Scenario withWorkerCount(const Scenario& scenario, int workers);

/// A smaller cluster that stands in for the scenario: what a removed worker had moves to a
/// remaining one.
Scenario scaledDownTo(const Scenario& scenario, int workers);

/// Moves the stragglers of missing workers to the highest ranks that have none. If there are more
/// stragglers than workers, the slowest ones stay.
std::vector<Straggler> stragglersWithin(std::vector<Straggler> stragglers, int workers);
/// Shortens a list of times per worker, or extends it. Added workers and a lone one get the times
/// of the median worker.
ComputeSettings computeTimesFor(ComputeSettings compute, int workers);

} // namespace ringside
