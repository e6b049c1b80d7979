// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-cli/prediction_json.h"
#include "app/ringside-cli/scenario_argument.h"

#include <string>
#include <vector>

namespace ringside {

/// The rows of a prediction.
struct RowRequest {
    Scenario scenario;
    ScenarioRequest choices; ///< whose adaptation it is
    PathSet assigned; ///< the fields that the user has set
    std::vector<ArchitectureKind> kinds;
    bool kindsAreNamed = false; ///< otherwise the rows are a comparison on one cluster
    std::vector<int> counts;
};

/// Every architecture with every worker count, or the reason why the scenario does not allow it.
/// Throws ScenarioError if it allows none.
PredictedRows predictedRows(const RowRequest&, std::int64_t samples, const Calibration&);

/// One sentence per adjustment, with the architectures that share it.
std::vector<std::string> adjustmentLines(const std::vector<PredictedRow>& rows);

/// One line per reason: "Omitted: ps and p2p with 64 and 1024 workers. cluster.gpus_per_node: ...".
std::string omissionLines(const std::vector<OmittedRow>& omitted);

} // namespace ringside
