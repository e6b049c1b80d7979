// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <cstdint>
#include <string>

namespace ringside::python {

/// What a rank asks for. Send and Receive get no reply; each creates the next request, from 0.
enum class Operation : std::int32_t {
    Ready, ///< NumPy is loaded. Reply: the file's name, a zero byte, and its source.
    Send, ///< payload: the values
    Receive, ///< number: how many values
    Wait, ///< number: the request. Reply, except for a send: the received values.
    Done, ///< payload: the result of an allreduce
    Error, ///< payload: the text
    Warning,
    /// tag: the CallKind; peer: the source's index in a broadcast; number: the group's size;
    /// payload: its ranks, then the values. Creates two requests, of which the second is awaited.
    Collective,
    Model, ///< number: the ModelCall; peer: the layer; tag: the micro-batch. Reply: the values.
};

enum class ModelCall : std::int32_t {
    Input,
    Forward,
    Loss,
    Backward,
    BackwardInput,
    BackwardWeight,
    Gradient, ///< of all the worker's layers if the layer is -1
    Apply, ///< payload: the gradient, or nothing for the worker's own
};

/// Precedes every payload in both directions, in the machine's byte order. A frame to an idle rank
/// calls the user's function: `peer` is its rank, `tag` the number of workers, `number` the step.
/// The payload is its gradient, or with Operation::Model the layout of its model as JSON.
struct FrameHeader {
    Operation operation = Operation::Ready;
    std::int32_t peer = 0, tag = 0;
    std::int32_t line = 0; ///< in the user's file; 0 if unknown
    std::int32_t number = 0;
    std::int32_t payloadBytes = 0;
};

struct Frame {
    FrameHeader header;
    std::string payload;
};

} // namespace ringside::python
