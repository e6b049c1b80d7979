// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/theory/model.h"

#include <string_view>

// Pipeline and tensor parallelism, alone or with data parallelism. Sources of the idle times: GPipe
// (arXiv 1811.06965), 1F1B and interleaved (arXiv 2104.04473), ZB-H1 (arXiv 2401.10241).
namespace ringside::theory {

Corrected modelParallel(const Constants&);

/// Sent per step by the busiest worker.
struct Traffic {
    double bytes = 0, messages = 0;
};
Traffic modelParallelTraffic(const Constants&);
/// Of the worker with the most parameters.
Memory modelParallelMemory(const Constants&);
std::vector<std::string> modelParallelNotes(const Constants&);

/// Why the formula can be off by more than `tolerance`, a fraction of the step time, even with
/// identical workers. Empty if it cannot.
std::string_view modelParallelLimit(const Constants&, double tolerance);

} // namespace ringside::theory
