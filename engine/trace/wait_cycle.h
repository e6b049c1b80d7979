// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/trace/call_event.h"

#include <functional>
#include <string>
#include <vector>

namespace ringside {

/// The latest call of each worker's Python code, which explains a deadlock.
class LatestCalls {
public:
    void add(const CallEvent&);
    /// Null before the worker's first call.
    const CallEvent* of(Rank) const;
    /// Follows the waits from the lowest blocked rank of the earliest step. The result is a cycle,
    /// without the ranks that only lead into it, or a chain to a rank that has finished that step.
    std::vector<CallEvent> waitChain() const;

private:
    std::vector<CallEvent> m_calls; ///< by rank
};

/// "W2 at ring.py:9", or "W2" if the line is unknown.
std::string locationText(Rank, const std::string& file, int line);
/// "W0 at ring.py:9 waits for a message from W1; ...". `hint` adds to the text of one wait.
std::string waitChainText(const std::vector<CallEvent>& chain, const std::string& file,
    const std::function<std::string(const CallEvent&)>& hint = {});

} // namespace ringside
