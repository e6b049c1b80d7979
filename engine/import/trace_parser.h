// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/chunk_reader.h"

#include <array>
#include <functional>
#include <string>

namespace ringside {

struct TensorShape {
    int dimensions = 0;
    std::array<double, 2> leading{-1, -1}; ///< the first two extents
};

/// The fields of a complete ("ph": "X") Chrome trace event that the import uses. Missing numbers
/// are negative.
struct ProfilerEvent {
    std::string name, category, collective, type;
    double begin = 0, duration = -1; ///< in microseconds
    double correlation = -1, externalId = -1, groupSize = -1;
    double messageElements = -1; ///< "In msg nelems"
    double inputElements = -1; ///< of the first input, which may be a list of tensors
    std::array<TensorShape, 2> inputs; ///< the first two
};

struct TraceHeader {
    int rank = -1, worldSize = 0;
    int smallestGroup = 0; ///< the size of the smallest process group with several ranks, if listed
    double baseTime = 0; ///< Unix time in microseconds that timestamps count from, if stated
};

/// Streams a trace's events in constant memory. Throws ImportError.
TraceHeader parseTrace(
    ChunkReader& reader, const std::function<void(const ProfilerEvent&)>& onEvent);

} // namespace ringside
