// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/throughput.h"
#include "engine/results/result.h"

namespace ringside {

/// How much work a run did and how fast. Outputs take them through metric_table.h, which knows
/// which of them have a meaning.
struct RunMetrics {
    std::int64_t gradients = 0; ///< computed to the end, dropped ones included
    std::int64_t samples = 0; ///< gradients x batch
    Step steps = 0; ///< completed; rounds for the eager kinds
    /// The mean of the complete steps; 0 without one. A PyTorch script's leaves out the first,
    /// which includes the setup.
    double stepSeconds = 0;
    double samplesPerSecond = 0, tokensPerSecond = 0; ///< of cluster time
    /// See phase_times.h; 0 without a complete step.
    double epochSeconds = 0;
    double wholeEpochSeconds = 0; ///< scaled by wholeEpochFactor()
    double epochs = 0; ///< that epochSeconds is the mean of; may be fractional
};

/// RunMetrics::stepSeconds, from the ends of the first and last of so many steps.
double scriptStepSeconds(Time firstEnd, Time lastEnd, std::size_t steps);
RunMetrics runMetrics(const RunResult&);

/// The payload that a node sent per step, over the same steps as RunMetrics::stepSeconds.
double bytesPerStep(const RunResult&, const NodeAccount&, Step steps);

/// Why the totals of this result do not cover the whole run, as a sentence; empty if they do.
std::string incompleteTotalsReason(const RunResult&);

} // namespace ringside
