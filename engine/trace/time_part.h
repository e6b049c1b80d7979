// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>

namespace ringside {

/// The part of a timeline that a term of a calculation stands for.
enum class TimePart : std::uint8_t {
    None,
    Compute,
    Sending,
    Waiting, ///< whatever the cause
    Network, ///< sending, and waiting for a link or a server's queue
    Straggler, ///< waiting for a slower worker
    Bubble, ///< waiting for another stage, or for a worker with more to compute
    Update
};

} // namespace ringside
