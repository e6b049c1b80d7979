// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/time.h"
#include "engine/trace/columns.h"

#include <array>

namespace ringside {

enum class CallKind : std::uint8_t {
    Send,
    Receive,
    AllReduce,
    AllGather,
    ReduceScatter,
    Broadcast,
    Barrier,
    Forward,
    Backward,
    Apply,
    Return, ///< the function has returned
    Error, ///< it has failed
};
/// The names of the methods in Python.
inline constexpr std::array<std::string_view, 12> callKindIds{"send", "recv", "all_reduce",
    "all_gather", "reduce_scatter", "broadcast", "barrier", "forward", "backward", "apply",
    "return", "error"};
template <>
inline constexpr EnumWords enumWords<CallKind>{"call_kind", callKindIds};

constexpr std::string_view callName(CallKind kind) {
    return callKindIds[static_cast<std::size_t>(kind)];
}
constexpr bool isCollective(CallKind kind) {
    return kind >= CallKind::AllReduce && kind <= CallKind::Barrier;
}

/// A worker's Python code makes a call. It stays on that line until its next row.
struct CallEvent {
    Rank node = noRank;
    Time at;
    Step step = 0;
    CallKind kind = CallKind::Return;
    bool waits = false;
    Rank peer = noRank;
    std::int32_t tag = 0;
    std::int32_t line = 0;
};
template <>
inline constexpr auto rowTable<CallEvent> = RowTable{"call",
    "one row per call that a user's Python code makes. A blocking communication call has two rows: "
    "its start and its wait",
    std::tuple{
        Column{"node", &CallEvent::node, "rank of the node", Domain::Worker},
        Column{"at_ps", &CallEvent::at, "cluster time"},
        Column{"step", &CallEvent::step, "step index, from 0"},
        Column{"kind", &CallEvent::kind, "operation"},
        Column{"waits", &CallEvent::waits, "1 if the row is the wait for that operation"},
        Column{"peer", &CallEvent::peer,
            "destination or source; in a collective, the previous rank of its ring; otherwise -1",
            Domain::WorkerOrNone},
        Column{"tag", &CallEvent::tag, "tag of a message, or micro-batch index of a pass"},
        Column{"line", &CallEvent::line, "line in the Python file, from 1, or 0 if unknown"},
    }}.later();

} // namespace ringside
