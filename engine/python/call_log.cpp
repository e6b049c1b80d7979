// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/call_log.h"

#include <algorithm>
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
    return {.text = waitChainText(
                chain, file, [&](const CallEvent& call) { return otherTagHint(logs, call, file); }),
        .rank = chain.front().node,
        .line = chain.front().line};
}

} // namespace

const Request* matchingRequest(const Logs& logs, Rank rank, const Request& request) {
    const CallLog& peer = logs[static_cast<std::size_t>(request.peer)];
    for (const Request& other : peer.requests)
        if (peer.step == logs[static_cast<std::size_t>(rank)].step
            && keyOf(request.peer, other) == keyOfMatch(rank, request))
            return &other;
    return nullptr;
}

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
    const auto index = indexRequests(logs);
    Positions positions(logs.size(), 0);
    const auto isPosted = [&](const RequestKey& key) {
        const auto found = index.find(key);
        const auto rank = static_cast<std::size_t>(std::get<0>(key));
        const std::vector<LoggedWait>& waits = logs[rank].waits;
        return found != index.end()
            && (positions[rank] == waits.size() || found->second < waits[positions[rank]].posted);
    };
    bool moved = true, finished = false;
    while (std::exchange(moved, false)) {
        finished = true;
        for (std::size_t rank = 0; rank < logs.size(); ++rank) {
            const CallLog& log = logs[rank];
            std::size_t& at = positions[rank];
            const auto canFinish = [&](const Request& request) {
                return request.peer == static_cast<Rank>(rank) // needs no other rank
                    || isPosted(keyOfMatch(static_cast<Rank>(rank), request));
            };
            for (; at < log.waits.size() && canFinish(log.requests[log.waits[at].request]); ++at)
                moved = true;
            finished = finished && at == log.waits.size();
        }
    }
    if (finished)
        return std::nullopt;
    Finding finding = followWaits(logs, positions, file);
    finding.kind = unbufferedDeadlockKind;
    finding.text = "this works only because Ringside buffers sends. It hangs with gloo, and can "
                   "with MPI or NCCL: "
        + finding.text + ". Send with isend, and call its wait() only after the receive";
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
            if (isCollective(request.kind))
                continue;
            if (request.isSend && !index.contains(keyOfMatch(rank, request)))
                addOnce("unreceived", rank, request.line,
                    'W' + to_string(request.peer) + " never receives this message"
                        + tagText(request.tag));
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
