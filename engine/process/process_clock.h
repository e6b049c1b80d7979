// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/time.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <ctime>

namespace ringside {

/// CLOCK_MONOTONIC in nanoseconds: one clock for all processes of a host.
inline std::int64_t monotonicNanoseconds() {
    timespec now{};
    clock_gettime(CLOCK_MONOTONIC, &now);
    return static_cast<std::int64_t>(now.tv_sec) * 1'000'000'000 + now.tv_nsec;
}

/// What the clock of the machine that leads a run says, as this machine's clock goes. The same,
/// where that is this one.
struct ClockLine {
    std::int64_t here = 0, there = 0; ///< ns, at one moment
    double gain = 0; ///< seconds by which that clock runs ahead in one of this machine's

    std::int64_t leaders(std::int64_t own) const {
        return there + (own - here) + scaled(own - here, gain);
    }
    std::int64_t own(std::int64_t leaders) const {
        return here + (leaders - there) - scaled(leaders - there, gain / (1 + gain));
    }
    /// It has come out by now where that clock is. Time goes on from where it is, and gets there
    /// within a second: nothing happens twice.
    void approach(const ClockLine& truth, std::int64_t now) {
        constexpr std::int64_t within = 1'000'000'000;
        constexpr double slowest = -0.9;
        const std::int64_t shown = leaders(now);
        const std::int64_t missing = truth.leaders(now + within) - within - shown;
        *this = {now, shown,
            std::max(slowest, static_cast<double>(missing) / static_cast<double>(within))};
    }

private:
    static std::int64_t scaled(std::int64_t nanoseconds, double factor) {
        return factor == 0 ? 0 : std::llround(static_cast<double>(nanoseconds) * factor);
    }
};

/// Cluster time where it is that of the clock on the wall.
class ProcessClock {
public:
    /// `t0Nanoseconds`: of the leader's clock. A cluster second lasts `slowdown` seconds.
    explicit ProcessClock(
        std::int64_t t0Nanoseconds, const ClockLine& leader = {}, std::int64_t slowdown = 1)
        : m_t0(t0Nanoseconds)
        , m_leader(leader)
        , m_slowdown(slowdown) { }

    Time cluster(std::int64_t wallNanoseconds) const {
        return Time::fromPicoseconds(
            (m_leader.leaders(wallNanoseconds) - m_t0) * 1000 / m_slowdown);
    }
    std::int64_t wall(Time cluster) const {
        return m_leader.own(m_t0 + cluster.ps / 1000 * m_slowdown);
    }
    Time now() const { return cluster(monotonicNanoseconds()); }
    /// This machine's clock when the leader's says that.
    std::int64_t own(std::int64_t leaders) const { return m_leader.own(leaders); }
    /// Cluster time has stood still for so long.
    void shift(std::int64_t nanoseconds) { m_t0 += nanoseconds; }
    void follow(const ClockLine& leader) { m_leader.approach(leader, monotonicNanoseconds()); }

private:
    std::int64_t m_t0;
    ClockLine m_leader;
    std::int64_t m_slowdown;
};

} // namespace ringside
