// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/process/process_trace.h"

#include "engine/process/process_clock.h"

#include <algorithm>

namespace ringside {

namespace {
constexpr std::int64_t flushEvery = 20'000'000; // ns
constexpr std::int64_t stepFlushAfter = 5'000'000; // ns
} // namespace

ProcessTrace::ProcessTrace(
    NodeEndpoint& endpoint, const Loop& loop, Rank rank, std::uint32_t generation)
    : m_endpoint(endpoint)
    , m_loop(loop) {
    m_batch.generation = generation;
    m_batch.node = rank;
    m_nextFlush = monotonicNanoseconds() + flushEvery;
}

void ProcessTrace::state(const StateEvent& event) {
    add(event);
    m_waiting.back().at = event.at;
    m_waiting.back().place = ~0U;
}

void ProcessTrace::step(const StepEvent& event) {
    add(event);
    // The coordinator times faults and changes by the steps it knows of.
    if (monotonicNanoseconds() - m_lastFlush >= stepFlushAfter)
        m_nextFlush = 0;
}

void ProcessTrace::change(const ChangeEvent& event) {
    m_endpoint.sendControl(ChangedMessage{m_batch.generation, event});
}

void ProcessTrace::snapshot(const Snapshot& taken) {
    for (SnapshotSlice& slice : slicesOf(taken))
        add(std::move(slice));
}

void ProcessTrace::drift(const DriftPart& part) {
    for (SnapshotSlice& slice : slicesOf(part))
        add(std::move(slice));
}

void ProcessTrace::flush(Time upTo) {
    m_lastFlush = monotonicNanoseconds();
    m_nextFlush = m_lastFlush + flushEvery;
    while (!m_waiting.empty() || m_account || upTo > m_batch.upTo)
        if (!sendBatch(upTo))
            return;
}

/// As many as a frame takes.
std::size_t ProcessTrace::rowsOfNextBatch() const {
    std::size_t count = 0, ages = 0, slices = 0;
    for (const TelemetryRow& row : m_waiting) {
        if (const auto* contribution = std::get_if<ContributionEvent>(&row.told))
            ages += contribution->ages.size();
        if (const auto* values = std::get_if<CandidateEvent>(&row.told))
            ages += 3 * values->gradients.size();
        slices += std::holds_alternative<SnapshotSlice>(row.told);
        if (count == maxTelemetryRows || slices > 1 || (ages > maxTelemetryAges && count > 0))
            break;
        ++count;
    }
    return count;
}

bool ProcessTrace::sendBatch(Time upTo) {
    const auto count = static_cast<std::ptrdiff_t>(rowsOfNextBatch());
    const auto end = m_waiting.begin() + count;
    m_batch.rows.assign(std::make_move_iterator(m_waiting.begin()), std::make_move_iterator(end));
    const Time before = m_batch.upTo;
    if (end == m_waiting.end())
        m_batch.upTo = std::max(before, upTo);
    m_batch.account = std::exchange(m_account, {});
    m_batch.firstSequence = m_sequence;
    m_batch.dropped = m_dropped;
    m_stuck = !m_endpoint.sendTelemetry(m_batch);
    if (!m_stuck) {
        m_sequence = m_batch.nextSequence();
        m_waiting.erase(m_waiting.begin(), end);
        return true;
    }
    m_batch.upTo = before;
    m_account = m_batch.account;
    std::ranges::move(m_batch.rows, m_waiting.begin());
    return false;
}

void ProcessTrace::dropAnimation() {
    m_dropped
        += std::erase_if(m_waiting, [](const TelemetryRow& row) { return row.isAnimation(); });
}

} // namespace ringside
