// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/python_allreduce.h"

#include <algorithm>
#include <cstring>
#include <map>
#include <tuple>

namespace ringside::python {

namespace {

constexpr std::size_t maxRequests = 20'000, maxSentValues = 16 << 20;

/// Serves the calls of one rank. Nothing that the interpreter sends is trusted.
class CallServer {
public:
    CallServer(Node& node, RankProcess& process, std::vector<CallLog>& logs, std::string file)
        : m_node(node)
        , m_process(process)
        , m_logs(logs)
        , m_log(logs[static_cast<std::size_t>(node.rank())])
        , m_file(std::move(file)) { }

    Task<> serve(std::span<float> gradient) {
        m_process.write({.peer = m_node.rank(), .tag = m_node.workers()}, std::as_bytes(gradient));
        while (!m_log.returned) {
            const Frame frame = m_process.read();
            if (frame.header.operation == Operation::Wait)
                co_await wait(frame.header);
            else
                handle(frame, gradient);
        }
    }

    Finding findingAt(const char* kind, int line, const std::string& text) const {
        return {kind, locationText(m_node.rank(), m_file, line) + ": " + text, m_node.rank(), line};
    }

private:
    static void requireValid(bool valid, const FrameHeader& header) {
        if (!valid)
            throw CodeError("made a call that Ringside does not understand", header.line);
    }

    void handle(const Frame& frame, std::span<float> gradient) {
        const FrameHeader& header = frame.header;
        if (header.operation == Operation::Error)
            throw CodeError(frame.payload, header.line);
        if (header.operation == Operation::Warning) {
            if (m_log.warnings.empty())
                m_log.warnings.push_back(findingAt("usage", header.line, frame.payload));
        } else if (header.operation == Operation::Done) {
            if (frame.payload.size() != gradient.size_bytes())
                throw CodeError("changed the length or type of grad", header.line);
            std::memcpy(gradient.data(), frame.payload.data(), gradient.size_bytes());
            m_log.returned = true;
        } else {
            post(frame);
        }
    }

    void post(const Frame& frame) {
        const FrameHeader& header = frame.header;
        const bool isSend = header.operation == Operation::Send;
        requireValid((isSend || header.operation == Operation::Receive) && header.peer >= 0
                && header.peer < m_node.workers() && header.peer != m_node.rank() && header.tag >= 0
                && header.number >= 0,
            header);
        std::vector<float> values(isSend ? frame.payload.size() / sizeof(float) : 0);
        m_sentValues += values.size();
        if (m_log.requests.size() == maxRequests || m_sentValues > maxSentValues)
            throw CodeError("exceeded the limit of 20,000 sends and receives, or 64 MiB, per "
                            "allreduce; is this an endless loop?",
                header.line);
        m_log.requests.push_back({isSend, header.peer, header.tag, header.line,
            isSend ? values.size() : static_cast<std::size_t>(header.number),
            m_counts[{isSend, header.peer, header.tag}]++});
        if (!isSend)
            return;
        std::copy_n(frame.payload.data(), values.size() * sizeof(float),
            reinterpret_cast<char*>(values.data()));
        m_node.send(header.peer, {MessageKind::Exchange, 0, header.tag}, values,
            {4.0 * static_cast<double>(values.size())});
    }

    Task<> wait(FrameHeader header) {
        const auto index = static_cast<std::size_t>(header.number);
        requireValid(
            header.number >= 0 && index < m_log.requests.size() && m_log.waits.size() < maxRequests,
            header);
        m_log.waits.push_back({index, m_log.requests.size(), header.line});
        const Request request = m_log.requests[index];
        if (request.isSend) {
            co_await m_node.sendsDone();
            m_process.write({}, {});
            co_return;
        }
        std::vector<std::vector<float>>& received = m_received[{request.peer, request.tag}];
        while (received.size() <= request.sequence) {
            const Message message
                = co_await m_node.receive(request.peer, {MessageKind::Exchange, 0, request.tag});
            received.emplace_back(message.values().begin(), message.values().end());
        }
        const std::vector<float> values = std::move(received[request.sequence]);
        if (values.size() != request.length) {
            const Request* sent = matchingRequest(m_logs, m_node.rank(), request);
            throw CodeError("receives into an array of length " + std::to_string(request.length)
                    + ", but " + locationText(request.peer, m_file, sent ? sent->line : 0)
                    + " sent length " + std::to_string(values.size()),
                request.line);
        }
        m_process.write({}, std::as_bytes(std::span(values)));
    }

    Node& m_node;
    RankProcess& m_process;
    std::vector<CallLog>& m_logs;
    CallLog& m_log;
    std::string m_file;
    std::size_t m_sentValues = 0;
    std::map<std::tuple<bool, Rank, int>, std::size_t> m_counts;
    std::map<std::pair<Rank, int>, std::vector<std::vector<float>>>
        m_received; ///< by source and tag
};

} // namespace

Task<> pythonAllreduce(Node& node, RankProcess& process, std::span<float> gradient,
    std::vector<CallLog>& logs, std::string file) {
    CallServer server(node, process, logs, std::move(file));
    try {
        co_await server.serve(gradient);
    } catch (const CodeError& error) {
        throw RankFailed(server.findingAt("error", error.line, error.what()));
    }
}

} // namespace ringside::python
