// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/reasons/mechanisms.h"

#include <vector>

namespace ringside {

/// Results that are closer than this fraction count as equal.
inline constexpr double minDifference = 0.03;

/// Why a scenario's time differs from its baseline's, over the period that the headline compares:
/// an epoch, or else the work of the larger step.
struct Explanation {
    /// Their seconds add up to the difference. First those with its sign, and each kind from the
    /// largest down.
    std::vector<Reason> reasons;
    /// Those that a sentence must name, in that order: the largest, a comparable second one, and
    /// what offsets them. For equal times, it may be one without seconds.
    std::vector<Reason> named;
    /// Whether the named reasons' seconds may be quoted, because what offsets them is named too.
    bool isQuotable = true;
    /// For the large number: the first named reason, or what a technique is used for.
    Reason deciding;
};

/// For two scenarios with the same workload. Swapping them negates every reason.
Explanation explain(const StepBreakdown& own, const StepBreakdown& baseline);

/// The steps of `side` in the period of a comparison with `other`.
double stepsInPeriod(const StepBreakdown& side, const StepBreakdown& other);

/// Why one of two scenarios fits into memory, and the other does not.
Reason explainMemory(const Scenario& own, const Scenario& baseline);
/// Whether one side shards or splits the model in another way, which is done to save memory.
bool isAboutMemory(const Scenario& own, const Scenario& baseline);

} // namespace ringside
