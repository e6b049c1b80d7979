// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/rows.h"
#include "engine/scenario/scenario.h"

#include <span>

namespace ringside {

/// Gradients that were computed to the end, whether applied or dropped: one per row of the step
/// table. A very large run file omits such rows; the workers' own counters are used then, which
/// include the gradients that the end of the run interrupted.
std::int64_t finishedGradients(std::int64_t stepRows, std::span<const NodeAccount>,
    std::span<const ChangeEvent>, const std::optional<EndRow>&);

/// Samples of these gradients per second of cluster time; 0 if no time has passed.
double samplesPerSecond(const Scenario&, std::int64_t gradients, Time cluster);

} // namespace ringside
