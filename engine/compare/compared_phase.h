// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/result.h"
#include "engine/results/run_metrics.h"
#include "engine/results/run_verdict.h"
#include "engine/scenario/scenario.h"
#include "engine/trace/phases.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace ringside {

/// The results of a part of a run in which nothing changed.
struct ComparedPhase {
    Time begin;
    std::optional<Time> end; ///< none: it lasted until the end of the run
    Scenario scenario; ///< the settings in effect
    std::vector<Disruption> disruptions;
    Step firstStep = 0; ///< the first that lies completely within it
    RunMetrics metrics; ///< only `steps`, the rates and the times are set
    std::vector<NodeAccount> accounts; ///< by rank; only the times of the states are set
    std::vector<WaitSums> waits; ///< by rank
    RunVerdict verdict;
    /// After a death, for as many samples as before; see survivorStepSeconds().
    double survivorEpochSeconds = 0;
};

/// The phases of a run that have a complete step; the last phase alone if none has. Empty for a run
/// with one phase, whose results are those of the whole run. Throws FileError.
std::vector<ComparedPhase> readComparedPhases(
    const std::string& path, const RunResult& result, const std::function<void()>& onBatch = {});

/// In English: "from 4.3 s", "until 4.3 s" or "from 1 s to 4.3 s, after a fault".
std::string phaseSpanText(const ComparedPhase& phase);

} // namespace ringside
