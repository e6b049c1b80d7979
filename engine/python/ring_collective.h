// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/node/node.h"

namespace ringside::python {

/// A collective that Python code has started, on a ring of its group. Unlike engine/collectives, it
/// expects mistakes: the other members may have called something else, or with another length.
struct RingCollective {
    explicit RingCollective(Node& node)
        : finished(node) { }

    CallKind kind = CallKind::AllReduce;
    int size = 1, index = 0; ///< of the group, and this rank's index in it
    int source = 0; ///< index of the rank that broadcasts
    Rank next = 0, previous = 0;
    Tag sendTag, receiveTag;
    std::vector<float> values; ///< the input, then the result
    bool done = false;
    bool lengthsDiffer = false; ///< from those of the previous rank
    Node::Notice finished;
};

/// Runs beside the caller, which waits for `finished` unless `done` is set.
Task<> runCollective(Node&, std::shared_ptr<RingCollective>);

} // namespace ringside::python
