// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <cstdint>

namespace ringside {

enum class LinkOwner : std::uint8_t { Worker, Server, Rack };

/// The messages of one step, as a mean over the steps between two exchanges.
struct StepCounts {
    /// The longest chain of messages, without overlap. 0 for a pipeline, whose messages alternate
    /// with computation, and for a transformer, whose collectives are single messages.
    double hops = 0;
    LinkOwner busiestLink = LinkOwner::Worker; ///< the one that needs longest for its bytes
    double linkBytes = 0; ///< on that link, in its busier direction; 0 if they are unknown
};

/// Simulates a few steps, and counts their messages. A step that is too large for that gets the
/// formula's counts.
StepCounts stepCounts(const Scenario& scenario);
StepCounts formulaCounts(const Scenario& scenario);

} // namespace ringside
