// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/partition/parallel_grid.h"

#include "engine/scenario/architectures.h"

#include <algorithm>

namespace ringside {

ParallelGrid gridOf(const Scenario& scenario) {
    const ArchitectureSettings& a = scenario.architecture;
    ParallelGrid grid{.replicas = std::max(1, replicaCount(scenario))};
    const int perReplica = std::max(1, scenario.cluster.workers / grid.replicas);
    if (!hasFeature(a.kind, HasStages)) {
        grid.tensorRanks = perReplica;
        if (scenario.model.transformer)
            grid.microbatches = scenario.training.accumulationSteps;
        return grid;
    }
    grid.tensorRanks = std::max(1, a.tensorParallel);
    grid.stages = std::max(1, perReplica / grid.tensorRanks);
    grid.virtualStages = a.schedule == PipelineSchedule::Interleaved ? a.virtualStages : 1;
    grid.microbatches = a.microbatches;
    grid.schedule = a.schedule;
    return grid;
}

} // namespace ringside
