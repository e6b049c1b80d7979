// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-cli/prediction_json.h"

#include <string>
#include <vector>

namespace ringside {

/// Every architecture with every worker count, or the reason why the scenario does not allow it.
/// Throws ScenarioError if it allows none.
PredictedRows predictedRows(const Scenario& scenario, const std::vector<ArchitectureKind>& kinds,
    const std::vector<int>& counts, std::int64_t samples, const Calibration& calibration);

/// One line per reason: "Omitted: ps and p2p with 64 and 1024 workers. cluster.gpus_per_node: ...".
std::string omissionLines(const std::vector<OmittedRow>& omitted);

} // namespace ringside
