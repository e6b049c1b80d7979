// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"
#include "engine/base/ids.h"
#include "engine/trace/columns.h"

#include <array>
#include <cstdint>
#include <string>
#include <string_view>

namespace ringside {

/// What a run tells of itself beside its changes. A node, a step or a number that a topic does not
/// name is not told with it.
enum class Topic : std::uint8_t {
    Other, ///< the text is a sentence
    LastWords, ///< as the next two of files up to version 2: a sentence, too
    NodeStands,
    RecordLost,
    // Why a run ended otherwise than by itself:
    Asked, ///< by who watched it
    WindowGone, ///< nobody watched it any more
    Interrupted, ///< by a signal or a key
    Death, ///< of whom nobody can do without, as the changes tell; text: its last words
    AllDead, ///< as the changes tell
    NoGiver, ///< the node was to be started anew, and no other one lived to give it weights
    Frozen, ///< the node was frozen by a fault, and nothing resumes it
    Waits, ///< the node waits for a message that nobody sends
    LinkCut, ///< of node and peer, by a fault, and somebody waits for what it held back
    MessageLost, ///< of this step from node to peer, by a fault, and somebody waits for it
    NoProgress, ///< no step was finished for so many seconds; the node is waited for
    NotReady, ///< the nodes were waited for so many seconds before training; text: what for
    Spoilt, ///< a fault made the node's gradient not a number in this step
    BlewUp, ///< the node's loss or gradient is not a number in this step, -1: while calibrating
    ReplicasDiffer, ///< a fault of this program, as the next one
    LedgerWrong,
    // What somebody should know while it goes on, or afterwards:
    Wrote, ///< the node, before its process ended; text: its words
    Stopped, ///< the node, by a signal from outside
    Silent, ///< the node, for so many seconds; text: the state of its process, as ps has it
    Awaited, ///< the node is frozen, and without it nobody can agree how to go on without the peer
    NotRestarted, ///< the node: text says why
    NotRecorded, ///< training goes on; text says why
    RowsLost, ///< so many, of what the nodes told
    Thinned, ///< the record has so many bytes, and keeps every tenth step only
    Summarised, ///< the same, and keeps no single messages
    WillNotCome, ///< a planned fault: text has its action; the run has fewer steps, so many
    TooLate, ///< the same, or a planned change, whose field the text has: the run ended before
    NeverCame, ///< the same: there was nothing left that it could act on
    // Why a user's Python code ended the run; the text is a sentence with ranks and lines:
    CodeFailed,
    CodeDeadlock,
};
inline constexpr std::array<std::string_view, 34> topicIds{"other", "last-words", "node-stands",
    "record-lost", "asked", "window-gone", "interrupted", "death", "all-dead", "no-giver", "frozen",
    "waits", "link-cut", "message-lost", "no-progress", "not-ready", "spoilt", "blew-up",
    "replicas-differ", "ledger-wrong", "wrote", "stopped", "silent", "awaited", "not-restarted",
    "not-recorded", "rows-lost", "thinned", "summarised", "will-not-come", "too-late", "never-came",
    "code-failed", "code-deadlock"};
template <>
inline constexpr EnumWords enumWords<Topic>{"note_topic", topicIds};

/// Facts only: remarkText (remark_text.h) and the window make sentences of them.
struct Remark {
    Topic topic = Topic::Other;
    Rank node = noRank;
    Rank peer = noRank;
    Step step = -1;
    double amount = 0;
    std::string text;
    bool operator==(const Remark&) const = default;
};

/// The node does nothing, which ends when it trains again.
constexpr bool saysNodeStands(Topic topic) {
    return topic == Topic::NodeStands || topic == Topic::Stopped || topic == Topic::Silent;
}
/// Recording has stopped for good.
constexpr bool saysRecordLost(Topic topic) {
    return topic == Topic::RecordLost || topic == Topic::NotRecorded;
}

/// The run cannot go on; what() says why in English. The record is kept.
class RunFailed : public Error {
public:
    RunFailed(Remark remark, int workers);
    const Remark why;
};

} // namespace ringside
