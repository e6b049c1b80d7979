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
    Wait, ///< number: the request. Reply: the received values, or nothing.
    Done, ///< payload: the result
    Error, ///< payload: the text
    Warning,
};

/// Precedes every payload in both directions, in the machine's byte order. A frame to an idle rank
/// starts an allreduce: `peer` is its rank, `tag` the number of workers, the payload its gradient.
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
