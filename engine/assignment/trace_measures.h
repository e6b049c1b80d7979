// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/code/script_trace.h"

namespace ringside::python {

/// Means per step. They leave out the first step, which includes the setup, and include what
/// follows the last.
struct TraceMeasures {
    double bytes = 0; ///< sent by the busiest rank
    double calls = 0; ///< collectives, sends and receives of the rank with the most
    double seconds = 0;
    /// The fraction of the backward pass that adds nothing to `seconds`, because communication
    /// proceeds meanwhile.
    double overlap = 0;
    double flops = 0; ///< of all ranks
};

/// Simulates a trace of `steps` steps, at least two. Throws ScenarioError.
TraceMeasures measureTrace(
    const ScriptTrace&, Step steps, const std::vector<std::string>& settings);
/// Throws ScenarioError unless measureTrace() can use them.
void requireValidClusterSettings(const std::vector<std::string>& settings);

} // namespace ringside::python
