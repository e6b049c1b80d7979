// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/code/script_trace.h"
#include "engine/script/script_frame.h"

#include <optional>
#include <span>

namespace ringside::script {

/// A send, a receive or one rank's part in a collective.
struct Request {
    Rank rank = noRank;
    std::int64_t number = 0; ///< among the rank's requests, from 0
    Step step = 0;
    ScriptCall call;
    std::string place; ///< "model.py:12", in any of the user's files
    bool isDirect = false; ///< made by the user's own code, not by a library such as DDP
    std::vector<std::int64_t> shape, outputSplits;
    std::int64_t outputElements = 0;
    std::string input; ///< until it is complete
    std::optional<Reply> result;
    bool isTraining = false; ///< made during a forward or backward pass
};

/// The requests of one message or collective, in the order of the group's members. The sender of a
/// message is first.
using Requests = std::span<Request* const>;

/// Throws Error unless the input and output have the lengths that the call implies.
void requireValidLengths(const Request&, std::size_t members);
/// Sets the results of requests that agree with each other, and frees their inputs. Reductions
/// combine in the order of the members.
void complete(Requests);

} // namespace ringside::script
