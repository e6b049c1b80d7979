// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/call_log.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace ringside::python {

namespace {

using std::to_string;
using Logs = std::vector<CallLog>;
/// Per rank, the index of the wait that it is in; the number of its waits once it has returned.
using Positions = std::vector<std::size_t>;
using RequestKey = std::tuple<Rank, bool, Rank, int, std::size_t>;

RequestKey keyOf(Rank rank, const Request& request) {
    return {rank, request.isSend, request.peer, request.tag, request.sequence};
}

RequestKey keyOfMatch(Rank rank, const Request& request) {
    return {request.peer, !request.isSend, rank, request.tag, request.sequence};
}

/// The position of every request in its rank's log.
std::map<RequestKey, std::size_t> indexRequests(const Logs& logs) {
    std::map<RequestKey, std::size_t> index;
    for (std::size_t rank = 0; rank < logs.size(); ++rank)
        for (std::size_t i = 0; i < logs[rank].requests.size(); ++i)
            index[keyOf(static_cast<Rank>(rank), logs[rank].requests[i])] = i;
    return index;
}

std::string tagText(int tag) {
    return tag == 0 ? "" : " with tag " + to_string(tag);
}

/// Names a message that the awaited rank did send, if only its tag is wrong.
std::string otherTagHint(const Logs& logs, const CallEvent& awaited, const std::string& file) {
    const Rank waiting = awaited.node;
    if (awaited.kind != CallKind::Receive)
        return {};
    const auto index = indexRequests(logs);
    for (const Request& sent : logs[static_cast<std::size_t>(awaited.peer)].requests)
        if (sent.kind == CallKind::Send && sent.peer == waiting && sent.tag != awaited.tag
            && !index.contains(keyOfMatch(awaited.peer, sent)))
            return " (" + locationText(awaited.peer, file, sent.line) + " sent one with tag "
                + to_string(sent.tag) + ", not " + to_string(awaited.tag) + ')';
    return {};
}

Finding followWaits(const Logs& logs, const Positions& positions, const std::string& file) {
    LatestCalls calls;
    for (std::size_t rank = 0; rank < logs.size(); ++rank) {
        const CallLog& log = logs[rank];
        if (positions[rank] == log.waits.size())
            continue;
        const LoggedWait& wait = log.waits[positions[rank]];
        const Request& request = log.requests[wait.request];
        calls.add({.node = static_cast<Rank>(rank),
            .step = log.step,
            .kind = request.kind,
            .waits = true,
            .peer = request.peer,
            .tag = request.tag,
            .line = wait.line});
    }
    const std::vector<CallEvent> chain = calls.waitChain();
    const auto hint = [&](const CallEvent& call) {
        const auto rank = static_cast<std::size_t>(call.node);
        return logs[rank].requests[logs[rank].waits[positions[rank]].request].anySource
            ? " or any other rank"
            : otherTagHint(logs, call, file);
    };
    return {.text = waitChainText(chain, file, hint),
        .rank = chain.front().node,
        .line = chain.front().line};
}

/// Repeats the waits of a finished call, with sends that need their receive to be posted.
class UnbufferedReplay {
public:
    UnbufferedReplay(const Logs& logs, bool buffersOwnRank)
        : m_logs(logs)
        , m_index(indexRequests(logs))
        , m_buffersOwnRank(buffersOwnRank) { }

    /// How far the ranks get if the rank of the request `withheld` stops just before posting it.
    Positions run(const std::optional<RequestKey>& withheld = {}) {
        m_positions.assign(m_logs.size(), 0);
        m_limits.assign(m_logs.size(), SIZE_MAX);
        if (withheld && m_index.contains(*withheld))
            m_limits[static_cast<std::size_t>(std::get<0>(*withheld))] = m_index.at(*withheld);
        for (bool moved = true; std::exchange(moved, false);)
            for (std::size_t rank = 0; rank < m_logs.size(); ++rank)
                for (; canAdvance(rank); ++m_positions[rank])
                    moved = true;
        return m_positions;
    }

private:
    bool isPosted(const RequestKey& key) const {
        const auto found = m_index.find(key);
        const auto rank = static_cast<std::size_t>(std::get<0>(key));
        const std::vector<LoggedWait>& waits = m_logs[rank].waits;
        return found != m_index.end() && found->second < m_limits[rank]
            && (m_positions[rank] == waits.size()
                || found->second < waits[m_positions[rank]].posted);
    }

    bool canAdvance(std::size_t rank) const {
        const CallLog& log = m_logs[rank];
        if (m_positions[rank] == log.waits.size())
            return false;
        const LoggedWait& wait = log.waits[m_positions[rank]];
        const Request& request = log.requests[wait.request];
        return wait.posted <= m_limits[rank]
            && (request.isBuffered || (m_buffersOwnRank && std::cmp_equal(request.peer, rank))
                || isPosted(keyOfMatch(static_cast<Rank>(rank), request)));
    }

    const Logs& m_logs;
    std::map<RequestKey, std::size_t> m_index;
    bool m_buffersOwnRank;
    Positions m_positions, m_limits;
};

std::optional<Finding> replayedDeadlock(
    const Logs& logs, bool buffersOwnRank, const std::string& file) {
    const Positions positions = UnbufferedReplay(logs, buffersOwnRank).run();
    for (std::size_t rank = 0; rank < logs.size(); ++rank)
        if (positions[rank] < logs[rank].waits.size())
            return followWaits(logs, positions, file);
    return std::nullopt;
}

/// Releasing a send is safe only if the rank cannot get that far before the receive is posted.
std::optional<Finding> earlyRelease(const Logs& logs, const std::string& file) {
    UnbufferedReplay replay(logs, false);
    for (std::size_t rank = 0; rank < logs.size(); ++rank)
        for (const ReleasedSend& release : logs[rank].releases) {
            const Request& send = logs[rank].requests[release.request];
            const auto sender = static_cast<Rank>(rank);
            if (replay.run(keyOfMatch(sender, send))[rank] >= release.waits)
                return Finding{"race",
                    locationText(sender, file, send.line) + ": " + release.reason, sender,
                    send.line};
        }
    return std::nullopt;
}

} // namespace

Finding explainDeadlock(const Logs& logs, const std::string& file) {
    Positions positions;
    for (const CallLog& log : logs)
        positions.push_back(log.waits.size() - (log.returned ? 0 : 1));
    Finding finding = followWaits(logs, positions, file);
    finding.kind = "deadlock";
    finding.text = "deadlock: " + finding.text;
    return finding;
}

std::optional<Finding> unbufferedDeadlock(const Logs& logs, const std::string& file) {
    std::optional<Finding> finding = replayedDeadlock(logs, true, file);
    if (!finding)
        return finding;
    finding->kind = unbufferedDeadlockKind;
    finding->text = "this works only because Ringside buffers sends. It hangs with gloo, and can "
                    "with MPI or NCCL: "
        + finding->text + ". Send with isend, and call its wait() only after the receive";
    return finding;
}

std::optional<Finding> libraryFailure(const Logs& logs, Library library, const std::string& file) {
    for (const Finding& finding : unfinishedRequests(logs, file))
        if (finding.kind == "receive-without-wait")
            return finding;
    std::optional<Finding> finding = replayedDeadlock(logs, false, file);
    if (!finding)
        return earlyRelease(logs, file);
    finding->kind = "deadlock";
    finding->text = "deadlock: " + finding->text
        + (library == Library::Mpi4py
                ? ". MPI buffers only small messages, so this send waits for its receive. Use "
                  "Sendrecv, or Isend with a Wait() after the receive"
                : ". With gloo, a send waits for its receive. Send with isend, and call its "
                  "wait() only after the receive");
    return finding;
}

std::vector<Finding> unfinishedRequests(const Logs& logs, const std::string& file) {
    const auto index = indexRequests(logs);
    std::vector<Finding> findings;
    const auto addOnce = [&](const char* kind, Rank rank, int line, const std::string& text) {
        if (std::ranges::count(findings, kind, &Finding::kind) == 0)
            findings.push_back({kind, locationText(rank, file, line) + ": " + text, rank, line});
    };
    for (Rank rank = 0; rank < std::ssize(logs); ++rank) {
        const CallLog& log = logs[static_cast<std::size_t>(rank)];
        std::set<std::size_t> awaited;
        for (const LoggedWait& wait : log.waits)
            awaited.insert(wait.request);
        for (std::size_t i = 0; i < log.requests.size(); ++i) {
            const Request& request = log.requests[i];
            const bool isUnreceived = request.isSend && !index.contains(keyOfMatch(rank, request));
            // The senders of these two do not notice that the root differs.
            if (isCollective(request.kind)
                && !(isUnreceived
                    && (request.kind == CallKind::Gather || request.kind == CallKind::Scatter)))
                continue;
            if (isUnreceived)
                addOnce("unreceived", rank, request.line,
                    'W' + to_string(request.peer) + " never receives this message"
                        + tagText(std::max(request.tag, 0)));
            else if (!awaited.contains(i))
                addOnce(request.isSend ? "send-without-wait" : "receive-without-wait", rank,
                    request.line,
                    request.isSend
                        ? "wait() is never called for this isend"
                        : "wait() is never called for this irecv, so its array is never filled");
        }
    }
    return findings;
}

} // namespace ringside::python
