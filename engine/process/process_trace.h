// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/node/loop.h"
#include "engine/process/endpoint.h"

#include <deque>

namespace ringside {

/// A node's events on their way to the coordinator: batches of at most 20 ms. What a slow
/// coordinator does not take is kept and sent later.
class ProcessTrace final : public TraceSink {
public:
    /// `loop`: whose events tell.
    ProcessTrace(NodeEndpoint&, const Loop& loop, Rank, std::uint32_t generation);

    void message(const MessageEvent& event) override { add(event); }
    /// Stands behind all else of its instant, in which it may still have changed.
    void state(const StateEvent& event) override;
    void step(const StepEvent&) override;
    void snapshot(const Snapshot&) override;
    void drift(const DriftPart&) override;
    /// At once, by the control socket.
    void change(const ChangeEvent&) override;
    void update(const UpdateEvent& event) override { add(event); }
    void trigger(const TriggerEvent& event) override { add(event); }
    void contribution(const ContributionEvent& event) override { add(event); }
    void memory(const MemoryEvent& event) override { add(event); }
    void call(const CallEvent& event) override { add(event); }
    void candidates(const CandidateEvent& event) override { add(event); }
    void account(const NodeAccount& account) { m_account = account; }

    /// Sends what there is. Nothing will be told any more that counts before `upTo`.
    void flush(Time upTo);
    /// Wall time of the next flush that is due.
    std::int64_t nextFlush() const { return m_nextFlush; }
    std::uint64_t nextSequence() const { return m_sequence; }
    std::uint64_t dropped() const { return m_dropped; }
    /// Whether everything that must arrive has been handed over.
    bool emptied() const { return m_waiting.empty() && !m_account; }
    /// The coordinator has not taken the last batch.
    bool isStuck() const { return m_stuck; }
    /// Gives up, and counts, what only the animation needs.
    void dropAnimation();

private:
    template <class Event>
    void add(Event event) {
        m_waiting.push_back({m_loop.now(), m_loop.place(), std::move(event)});
        if (m_waiting.size() >= maxTelemetryRows)
            m_nextFlush = 0;
    }
    std::size_t rowsOfNextBatch() const;
    bool sendBatch(Time upTo);

    NodeEndpoint& m_endpoint;
    const Loop& m_loop;
    TelemetryBatch m_batch; ///< being sent
    std::deque<TelemetryRow> m_waiting;
    std::optional<NodeAccount> m_account;
    std::uint64_t m_sequence = 0;
    std::uint64_t m_dropped = 0;
    std::int64_t m_nextFlush = 0;
    std::int64_t m_lastFlush = 0;
    bool m_stuck = false;
};

} // namespace ringside
