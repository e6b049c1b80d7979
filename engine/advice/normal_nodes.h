// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <vector>

namespace ringside {

/// The workers that are slower than in withoutStragglers() at any point of the run, by rank.
std::vector<Rank> stragglersOfRun(const Scenario& scenario);
/// noRank unless there is exactly one.
Rank onlyStraggler(const Scenario& scenario);

/// Whether one worker's delays can be removed while the others keep theirs.
bool canIsolateWorkers(const Scenario& scenario);
/// The scenario in which these nodes compute as in withoutStragglers() and have no slow link. The
/// other workers keep their random times, as a table of `steps` gradients. Throws Error for a
/// straggler unless canIsolateWorkers().
Scenario withNormalNodes(
    const Scenario& scenario, const std::vector<Rank>& nodes, double measuredSeconds, Step steps);

} // namespace ringside
