// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/call_server.h"

#include "engine/python/model_calls.h"
#include "engine/python/ring_collective.h"
#include "engine/scenario/python_code.h"

#include <algorithm>
#include <cstring>
#include <map>
#include <tuple>

namespace ringside::python {

namespace {

constexpr std::size_t maxRequests = 20'000, maxSentValues = 16 << 20, maxModelCalls = 200'000;
constexpr int collectiveTag = -1;

/// "20,000"
std::string groupedText(std::size_t number) {
    std::string digits = std::to_string(number);
    for (std::size_t end = digits.size(); end > 3; end -= 3)
        digits.insert(end - 3, ",");
    return digits;
}

std::string valuesAsMebibytes(std::size_t values) {
    return std::to_string(values * sizeof(float) >> 20) + " MiB";
}

std::string limitText(const std::string& limit) {
    return "exceeded the limit of " + limit + " per step; is this an endless loop?";
}

class CallServer {
public:
    explicit CallServer(const UserCall& call)
        : m_call(call) {
        m_log = {.step = call.step};
    }

    Task<> serve() {
        const std::string layout = m_call.model ? m_call.model->layout() : "";
        const StartArguments start{
            m_node.rank(), m_node.workers(), static_cast<std::int32_t>(m_call.step)};
        m_process.write({.operation = m_call.model ? Operation::Model : Operation::Ready,
                            .arguments = std::bit_cast<FrameHeader::Arguments>(start)},
            m_call.model ? std::as_bytes(std::span(layout)) : std::as_bytes(m_call.gradient));
        while (!m_log.returned) {
            const Frame frame = m_process.read();
            if (frame.header.operation == Operation::Wait)
                co_await wait(frame.header);
            else if (frame.header.operation == Operation::Model)
                co_await callModel(frame);
            else
                handle(frame);
        }
    }

    Finding findingAt(const char* kind, int line, const std::string& text) const {
        return {kind, locationText(m_node.rank(), m_call.file, line) + ": " + text, m_node.rank(),
            line};
    }

    void record(CallKind kind, int line, const Request* request = nullptr, bool waits = false) {
        m_node.trace().call({m_node.rank(), m_node.now(), m_call.step, kind, waits,
            request ? request->peer : noRank, request ? std::max(request->tag, 0) : 0,
            std::max(line, 0)});
    }

private:
    void handle(const Frame& frame) {
        const FrameHeader& header = frame.header;
        if (header.operation == Operation::Error)
            throw CodeError(frame.payload, header.line);
        if (header.operation == Operation::Warning) {
            if (m_log.warnings.empty())
                m_log.warnings.push_back(findingAt("usage", header.line, frame.payload));
        } else if (header.operation == Operation::Done) {
            finish(frame);
        } else if (header.operation == Operation::Collective) {
            startCollective(frame);
        } else {
            post(frame);
        }
    }

    void finish(const Frame& frame) {
        if (frame.payload.size() != m_call.gradient.size_bytes())
            throw CodeError("changed the length or type of grad", frame.header.line);
        std::ranges::copy(floatsOf(frame.payload), m_call.gradient.begin());
        if (!m_collectives.empty()) {
            const Request& open = m_log.requests[m_collectives.begin()->first];
            throw CodeError(
                "wait() is never called for this " + std::string(callName(open.kind)), open.line);
        }
        if (m_call.model)
            m_call.model->requireApplied(frame.header.line);
        record(CallKind::Return, frame.header.line);
        m_log.returned = true;
    }

    const Request& addRequest(Request request) {
        m_sentValues += request.isSend ? request.length : 0;
        if (m_log.requests.size() >= maxRequests || m_sentValues > maxSentValues)
            throw CodeError(limitText(groupedText(maxRequests) + " sends and receives, or "
                                + valuesAsMebibytes(maxSentValues) + ','),
                request.line);
        request.sequence = m_counts[{request.isSend, request.peer, request.tag}]++;
        return m_log.requests.emplace_back(request);
    }

    void post(const Frame& frame) {
        const FrameHeader& header = frame.header;
        const bool isSend = header.operation == Operation::Send;
        const std::vector<float> values = floatsOf(frame.payload);
        const auto [peer, tag, length] = header.as<TransferArguments>();
        requireValid((isSend || header.operation == Operation::Receive) && peer >= 0
                && peer < m_node.workers() && tag >= 0 && length >= 0
                && std::ssize(values) <= maxPythonValues,
            header);
        const Request& request = addRequest({isSend ? CallKind::Send : CallKind::Receive, isSend,
            peer, tag, header.line, isSend ? values.size() : static_cast<std::size_t>(length)});
        record(request.kind, header.line, &request);
        if (isSend && peer == m_node.rank()) // a local copy, which takes no time
            m_received[{peer, tag}].push_back(values);
        else if (isSend)
            m_node.send(peer, {MessageKind::Python, m_call.step, tag}, values,
                {4.0 * static_cast<double>(values.size())});
    }

    /// The group of a collective: its ranks in rising order, with this one among them.
    std::vector<Rank> groupOf(const Frame& frame) const {
        const FrameHeader& header = frame.header;
        const std::int32_t groupSize = header.as<CollectiveArguments>().groupSize;
        const auto size = static_cast<std::size_t>(groupSize);
        requireValid(groupSize > 0 && size * sizeof(Rank) <= frame.payload.size(), header);
        std::vector<Rank> ranks(size);
        std::memcpy(ranks.data(), frame.payload.data(), size * sizeof(Rank));
        requireValid(ranks.front() >= 0 && ranks.back() < m_node.workers()
                && std::ranges::adjacent_find(ranks, std::greater_equal()) == ranks.end()
                && std::ranges::binary_search(ranks, m_node.rank()),
            header);
        return ranks;
    }

    /// Two ranks pair their collectives in the order in which they call them, as in NCCL.
    void startCollective(const Frame& frame) {
        const FrameHeader& header = frame.header;
        const std::vector<Rank> ranks = groupOf(frame);
        const auto arguments = header.as<CollectiveArguments>();
        requireValid(m_call.model && arguments.kind >= static_cast<int>(CallKind::AllReduce)
                && arguments.kind <= static_cast<int>(CallKind::Barrier) && arguments.source >= 0
                && arguments.source < arguments.groupSize,
            header);
        const auto ring = std::make_shared<RingCollective>(m_node);
        ring->kind = static_cast<CallKind>(arguments.kind);
        ring->size = arguments.groupSize;
        ring->index = static_cast<int>(std::ranges::find(ranks, m_node.rank()) - ranks.begin());
        ring->source = arguments.source;
        ring->next = ranks[static_cast<std::size_t>((ring->index + 1) % ring->size)];
        ring->previous
            = ranks[static_cast<std::size_t>((ring->index + ring->size - 1) % ring->size)];
        ring->values
            = floatsOf(std::string_view(frame.payload).substr(ranks.size() * sizeof(Rank)));
        const std::size_t length
            = ring->values.size() * (ring->kind == CallKind::AllGather ? ranks.size() : 1);
        if (std::cmp_greater(length, maxPythonValues))
            throw CodeError(
                "the result of this collective exceeds " + valuesAsMebibytes(maxPythonValues),
                header.line);
        const auto tagOf = [&](bool isSend, Rank peer) {
            const Request& request
                = addRequest({ring->kind, isSend, peer, collectiveTag, header.line, length});
            return Tag{MessageKind::PythonCollective, m_call.step,
                static_cast<std::int32_t>(request.sequence * callKindIds.size()) + arguments.kind};
        };
        ring->sendTag = tagOf(true, ring->next);
        ring->receiveTag = tagOf(false, ring->previous);
        record(ring->kind, header.line, &m_log.requests.back());
        m_collectives[m_log.requests.size() - 1] = ring;
        m_node.spawn(runCollective(m_node, ring));
    }

    Task<> wait(FrameHeader header) {
        const auto index = static_cast<std::size_t>(header.as<WaitArguments>().request);
        requireValid(index < m_log.requests.size() && m_log.waits.size() < maxRequests, header);
        const Request request = m_log.requests[index];
        requireValid(!isCollective(request.kind) || m_collectives.contains(index), header);
        m_log.waits.push_back({index, m_log.requests.size(), header.line});
        record(request.kind, header.line, &request, true);
        std::vector<float> values;
        if (isCollective(request.kind))
            co_await finishCollective(index, values);
        else if (!request.isSend)
            co_await receive(request, values);
        else if (request.peer != m_node.rank())
            co_await m_node.sendsDone();
        if (!request.isSend) // Python takes no cluster time, so it may run ahead after a send
            m_process.write({}, std::as_bytes(std::span(values)));
    }

    std::string lengthMismatchText(const Request& own) const {
        const Request* other = matchingRequest(m_call.logs, m_node.rank(), own);
        return "this " + std::string(callName(own.kind)) + " has " + std::to_string(own.length)
            + " elements, but that of "
            + locationText(own.peer, m_call.file, other ? other->line : 0) + " has "
            + (other ? std::to_string(other->length) : "another number")
            + ". Slices of a layer's hidden units differ between ranks and must not be summed, and "
              "all ranks must call their collectives in the same order";
    }

    Task<> finishCollective(std::size_t index, std::vector<float>& values) {
        const std::shared_ptr<RingCollective> ring = m_collectives.extract(index).mapped();
        if (!ring->done)
            co_await ring->finished.next();
        if (ring->lengthsDiffer)
            throw CodeError(lengthMismatchText(m_log.requests[index]), m_log.requests[index].line);
        values = std::move(ring->values);
    }

    Task<> receive(const Request& request, std::vector<float>& values) {
        std::vector<std::vector<float>>& received = m_received[{request.peer, request.tag}];
        if (request.peer == m_node.rank() && received.size() <= request.sequence)
            throw CodeError(
                "waits for a message from its own rank, which it has not sent", request.line);
        while (received.size() <= request.sequence) {
            const Message message = co_await m_node.receive(
                request.peer, {MessageKind::Python, m_call.step, request.tag});
            received.emplace_back(message.values().begin(), message.values().end());
        }
        values = std::move(received[request.sequence]);
        if (values.size() != request.length) {
            const Request* sent = matchingRequest(m_call.logs, m_node.rank(), request);
            throw CodeError("receives into an array of length " + std::to_string(request.length)
                    + ", but " + locationText(request.peer, m_call.file, sent ? sent->line : 0)
                    + " sent length " + std::to_string(values.size()),
                request.line);
        }
    }

    Task<> callModel(const Frame& frame) {
        requireValid(m_call.model && frame.header.line >= 0, frame.header);
        if (++m_modelCalls > maxModelCalls)
            throw CodeError(
                limitText(groupedText(maxModelCalls) + " calls of model"), frame.header.line);
        const std::span<const float> values = co_await m_call.model->serve(frame);
        m_process.write({}, std::as_bytes(values));
    }

    UserCall m_call;
    Node& m_node = m_call.node;
    RankProcess& m_process = m_call.process;
    CallLog& m_log = m_call.logs[static_cast<std::size_t>(m_node.rank())];
    std::size_t m_sentValues = 0, m_modelCalls = 0;
    std::map<std::tuple<bool, Rank, int>, std::size_t> m_counts;
    std::map<std::pair<Rank, int>, std::vector<std::vector<float>>>
        m_received; ///< by source and tag
    std::map<std::size_t, std::shared_ptr<RingCollective>> m_collectives; ///< open, by request
};

} // namespace

Task<> serveCalls(UserCall call) {
    CallServer server(call);
    try {
        co_await server.serve();
    } catch (const CodeError& error) {
        server.record(CallKind::Error, error.line);
        throw RankFailed(server.findingAt("error", error.line, error.what()), call.step);
    }
}

} // namespace ringside::python
