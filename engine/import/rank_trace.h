// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/batch_estimate.h"
#include "engine/import/device_timeline.h"
#include "engine/import/trace_parser.h"

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// An operation in a trace. Times are in microseconds.
struct TraceSpan {
    double issued = 0; ///< on the host; a collective can begin later
    double begin = 0, end = 0;
    double elements = -1; ///< negative if unknown
    double id = -1; ///< the step number or external ID
    double correlation = -1;
    std::string_view collective;
    int elementBytes = 0; ///< 0 if unknown
    int groupSize = 0;
    bool isInteger = false, onDevice = false;

    bool isAllreduce() const { return collective == "allreduce"; }
    double bytes() const { return elements * (elementBytes > 0 ? elementBytes : 4); }
};

/// Sorted by `issued`.
using TraceSpans = std::vector<TraceSpan>;

/// The spans issued in [from, to).
std::span<const TraceSpan> issuedBetween(const TraceSpans& spans, double from, double to);
/// The last span that starts by `time`, if it lasts until then; otherwise null.
const TraceSpan* spanAround(const TraceSpans& spans, double time);

/// The events of one trace file that describe data-parallel training.
struct RankTrace {
    std::string path, backend;
    TraceHeader header;
    TraceSpans steps, optimizerSteps;
    TraceSpans forwards; ///< of DDP modules; calls without a backward pass between them are merged
    std::vector<double> backwardTimes; ///< when the operators of backward passes start; sorted
    TraceSpans gradients; ///< one per parameter and backward pass
    TraceSpans gradientHooks; ///< DDP starts its allreduces within these
    TraceSpans allreduceCalls;
    TraceSpans collectives; ///< as executed, by a host thread or a GPU kernel
    DeviceTimeline device;
    BatchEstimate batch;
    bool hasReentrantCheckpoints = false; ///< then `gradients` includes those of activations

    /// Whether a backward operator starts in [from, to).
    bool hasBackward(double from, double to) const;
};

/// Throws ImportError, also for collectives that DDP never uses.
RankTrace readRankTrace(ChunkReader& reader);

} // namespace ringside
