// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/node/node.h"
#include "engine/python/call_log.h"
#include "engine/python/rank_process.h"

namespace ringside::python {

/// The user's code failed on this rank.
class RankFailed : public Error {
public:
    explicit RankFailed(Finding what)
        : Error(what.text)
        , finding(std::move(what)) { }
    Finding finding;
};

/// Runs the user's allreduce(comm, grad) as this node, in place. Python itself takes no cluster
/// time. `logs` has one entry per rank, of which this fills its own. Throws RankFailed.
Task<> pythonAllreduce(
    Node&, RankProcess&, std::span<float> gradient, std::vector<CallLog>& logs, std::string file);

} // namespace ringside::python
