// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/time.h"
#include "engine/trace/events.h"

#include <algorithm>
#include <vector>

namespace ringside {

/// Transfer times of ring allreduce chunks that come from a measurement instead of the links.
/// A chunk occupies its link for the whole hop and has no separate latency.
struct MeasuredHops {
    struct Hop {
        double chunkBytes = 0; ///< of the largest chunk
        double seconds = 0;
    };
    std::vector<Hop> buffers; ///< by bucket or unit; empty if nothing was measured
    int workers = 0;

    bool covers(const MessageEvent& message) const {
        return !buffers.empty()
            && (message.kind == MessageKind::Chunk || message.kind == MessageKind::Average
                || message.kind == MessageKind::Partial);
    }

    /// The time for `bytes` of a covered message. Chunks take equally long even if the buffer does
    /// not divide evenly. They take longer only when they grow because workers have died.
    Time transfer(const MessageEvent& message, double bytes) const {
        const Hop& hop
            = buffers[static_cast<std::size_t>(message.part / (2 * workers)) % buffers.size()];
        const double chunk = std::min(message.bytes.value, hop.chunkBytes);
        return std::max(Time::fromPicoseconds(1),
            Time::fromSeconds(chunk > 0 ? hop.seconds * bytes / chunk : hop.seconds));
    }

    /// In bytes per second; no covered message is faster.
    double peakRate() const {
        double rate = 0;
        for (const Hop& hop : buffers)
            rate = std::max(rate, hop.chunkBytes / hop.seconds);
        return rate;
    }
};

} // namespace ringside
