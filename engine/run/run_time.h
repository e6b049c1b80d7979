// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/process/process_clock.h"
#include "engine/results/run_journal.h"
#include "engine/run/leash.h"

namespace ringside {

/// Cluster time as the leader of a run knows it: how far all coupled nodes have come; without
/// emulation what the clock on the wall says, less the pauses.
class RunTime {
public:
    /// `leash` null: the nodes go by the clock.
    RunTime(const Leash* leash, const RunJournal& journal, std::int64_t slowdown = 1)
        : m_leash(leash)
        , m_journal(journal)
        , m_slowdown(slowdown) { }

    std::int64_t slowdown() const { return m_slowdown; }

    /// Cluster time 0 is then. All in ns of CLOCK_MONOTONIC.
    void begin(std::int64_t wall) { m_begin = wall; }
    /// Cluster time 0 if there had been no pause.
    std::int64_t origin() const { return m_begin + m_pausedFor; }
    /// So long nothing happened, and it does not count.
    void skip(std::int64_t nanoseconds) { m_begin += nanoseconds; }
    double wallSeconds() const {
        return std::max(0.0, static_cast<double>(monotonicNanoseconds() - m_begin) * 1e-9);
    }

    Time now() const {
        if (!m_leash)
            return at(std::min(m_pausedAt.value_or(Time::max().ps), monotonicNanoseconds()));
        const Time reached = m_leash->reached();
        return reached == Time::max() ? m_journal.latest() : reached;
    }
    /// By the clock.
    Time at(std::int64_t wall) const {
        return std::max(Time{}, ProcessClock(origin(), {}, m_slowdown).cluster(wall));
    }

    bool paused() const { return m_pausedAt.has_value(); }
    std::optional<std::int64_t> pausedAt() const { return m_pausedAt; }
    void pause(std::int64_t wall) { m_pausedAt = wall; }
    /// How long it stood still.
    std::int64_t resume(std::int64_t wall) {
        const std::int64_t stood = std::max<std::int64_t>(0, wall - *m_pausedAt);
        m_pausedFor += stood;
        m_pausedAt.reset();
        return stood;
    }

private:
    const Leash* m_leash;
    const RunJournal& m_journal;
    std::int64_t m_slowdown;
    std::int64_t m_begin = 0;
    std::optional<std::int64_t> m_pausedAt;
    std::int64_t m_pausedFor = 0; ///< pauses that are over
};

} // namespace ringside
