// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/process/clocked_generation.h"

#include <algorithm>

namespace ringside {

namespace {

constexpr int eventsAtOnce = 64; // between two looks at the sockets

Time beginOf(const GenerationSetup& setup) {
    const ProcessClock clock(setup.start.t0Nanoseconds, setup.leader, setup.start.slowdown);
    return setup.start.join ? std::max(Time{}, clock.now()) : Time{};
}

} // namespace

ClockedGeneration::ClockedGeneration(const GenerationSetup& setup)
    : Generation(setup,
        std::make_unique<ProcessWire>(setup.endpoint, setup.start.generation,
            setup.scenario.cluster.workers + serverCount(setup.scenario),
            setup.start.join.has_value()),
        beginOf(setup))
    , m_clock(setup.start.t0Nanoseconds, setup.leader, setup.start.slowdown) {
    m_computer.leaveShortWork();
}

/// By the clocks of two machines something may come before it has left: then it left just now.
void ClockedGeneration::receive(const DataFrame& frame) {
    const Time now = m_clock.now();
    if (frame.header.start <= now)
        return Generation::receive(frame);
    ++m_earlyArrivals;
    DataFrame arrived = frame;
    arrived.header.start = std::max(Time{}, now);
    arrived.header.queued = std::min(frame.header.queued, arrived.header.start);
    Generation::receive(arrived);
}

FinalMessage ClockedGeneration::finish() {
    FinalMessage final = Generation::finish();
    final.earlyArrivals = m_earlyArrivals;
    return final;
}

/// Schedules the ends of what is computed. What ended when cluster time stood still ended when it
/// stopped.
void ClockedGeneration::collect() {
    for (const auto& [ticket, end, processor] : m_computer.collect()) {
        Time realEnd = m_clock.cluster(std::min(end, m_pausedAt));
        if (const Work& work = ticket->work; work.factor > 0 && !ticket->abandoned) // a straggler
            realEnd += work.delay + Time::fromSeconds((work.factor - 1) * processor);
        m_loop.at(std::max(ticket->due, realEnd), Order::ComputeEnd, ticket->rank, ticket);
    }
}

bool ClockedGeneration::advance() {
    collect();
    bool more = false;
    for (int i = 0; i <= eventsAtOnce && !m_loop.empty() && runs(); ++i) {
        const std::int64_t now = monotonicNanoseconds();
        more = m_clock.wall(m_loop.nextDue()) <= now && now < m_pausedAt;
        if (!more || i == eventsAtOnce)
            break;
        m_loop.fireNext(m_clock.cluster(now));
        m_wire->flush();
        more = false;
    }
    tell();
    if (m_trace.isStuck()) // the clock does not wait
        m_trace.dropAnimation();
    // Only now: all that was sent before has left.
    return more || m_computer.workHere();
}

void ClockedGeneration::sleep(Waiter& waiter) {
    waiter.waitUntil(nextWake());
}

std::int64_t ClockedGeneration::nextWake() const {
    const std::int64_t wake = m_trace.nextFlush();
    if (m_loop.empty() || !runs())
        return wake;
    const std::int64_t due = std::max(m_clock.wall(m_loop.nextDue()), monotonicNanoseconds());
    return due >= m_pausedAt ? wake : std::min(wake, due);
}

void ClockedGeneration::pause(std::int64_t atNanoseconds) {
    m_pausedAt = std::min(m_pausedAt, m_clock.own(atNanoseconds));
}

void ClockedGeneration::resume(std::int64_t shiftNanoseconds) {
    collect();
    m_pausedAt = never;
    m_clock.shift(shiftNanoseconds);
}

} // namespace ringside
