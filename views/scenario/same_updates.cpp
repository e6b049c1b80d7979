// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/scenario/same_updates.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/workload.h"

namespace ringside {

namespace {

bool averagesEveryGradient(const Scenario& scenario) {
    const Family family = familyOf(scenario.architecture.kind);
    return (family == Family::Allreduce || family == Family::ParameterServer
               || family == Family::Sharded || family == Family::ModelParallel)
        && scenario.architecture.compression == Compression::None
        && supports(scenario, Capability::BuiltInMessages) && scenario.faults.empty();
}

} // namespace

bool makeSameUpdates(const Scenario& first, const Scenario& second) {
    return averagesEveryGradient(first) && averagesEveryGradient(second)
        && first.seed == second.seed && first.model == second.model && first.data == second.data
        && first.training == second.training && replicaCount(first) == replicaCount(second);
}

} // namespace ringside
