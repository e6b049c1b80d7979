// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/reasons/step_counts.h"
#include "engine/reasons/step_parts.h"

namespace ringside {

/// One step of a scenario, which processes one global batch.
struct StepBreakdown {
    Scenario scenario;
    std::int64_t samples = 0; ///< in the training set
    double seconds = 0;
    StepParts parts; ///< add up to `seconds`
    StepCounts counts;

    /// Samples, or a transformer's tokens.
    double workPerStep() const;
};

/// For a scenario with stated times, whose step takes `seconds`. It is computed once, and then
/// comes from a cache that all threads share. Passes on what the timer throws.
std::optional<StepBreakdown> stepBreakdown(
    const Scenario& scenario, std::int64_t samples, double seconds, const StepTimer& timer);

} // namespace ringside
