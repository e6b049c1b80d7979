// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/rank_trace.h"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace ringside {

/// A bucket, or one parameter's gradient. Times are in seconds from the start of the step.
struct TracedGradient {
    double bytes = 0, ready = 0;
    double begin = 0, end = 0; ///< of a bucket's allreduce, including the wait for other ranks
};

/// One gradient exchange on one rank, and the computation around it.
struct TracedStep {
    double seconds = 0;
    double tailSeconds = 0; ///< after the last allreduce, mainly the optimizer
    int batches = 1; ///< more with gradient accumulation
    int elementBytes = 0; ///< of the widest type; 0 if unknown
    std::vector<TracedGradient> buckets;
    std::vector<TracedGradient> parameters; ///< empty unless they add up to the buckets
    std::map<std::string, double> otherBytes; ///< by collective
    double otherSeconds = 0;
    double gradientRatio = 0; ///< allreduced values per value of the gradients; 0 if unknown
    bool reducesBeforeBackward = false;
    bool reducesOutsideHooks = false; ///< DDP starts its allreduces in the gradients' hooks
};

/// The profiler's step number, and the index of the exchange within that step.
using TracedStepId = std::pair<double, int>;

struct RankSteps {
    std::string path, backend;
    TraceHeader header;
    BatchEstimate batch;
    bool usesDdp = false;
    bool statesGroupSize = false; ///< for every bucket
    double begin = 0, end = 0; ///< of the recording, in microseconds of Unix time if known
    std::map<TracedStepId, TracedStep> steps;
};

/// Divides a trace into training steps. Throws ImportError if it has none.
RankSteps rankSteps(const RankTrace& trace);

} // namespace ringside
