// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/leash.h"

#include "engine/process/process_clock.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

/// Keeps a stall at an extreme pace from exhausting the 106 days of cluster time.
constexpr double maxIdlePace = 100;

} // namespace

void Leash::turn(std::int64_t now) {
    m_now = now;
    if (m_heldAt) {
        if (!m_paused && allHaveObeyed())
            letGo();
        return;
    }
    const bool wasIdle = std::exchange(m_idle, standsStill());
    if (m_idle && !wasIdle) { // a host that lags behind the pace must not lengthen the stall
        m_from = std::max(m_from, latest());
        m_since = now;
    }
    if (std::isfinite(m_pace))
        let();
}

Time Leash::clock() const {
    if (m_heldAt)
        return *m_heldAt;
    const double wall = static_cast<double>(std::max(m_now, m_since) - m_since) * 1e-9;
    const double pace = std::isfinite(m_pace) ? m_pace : 1;
    return std::min(
        m_stop, m_from + Time::fromSeconds(wall * (m_idle ? std::min(pace, maxIdlePace) : pace)));
}

/// As far as pace and stop allow by now.
void Leash::let() {
    m_host.leash().let(std::isfinite(m_pace) ? clock() : m_stop);
}

void Leash::setPace(double pace) {
    const bool held = m_heldAt.has_value();
    if (!held)
        hold();
    m_pace = pace;
    if (!held)
        letGo();
}

Time Leash::pause() {
    m_paused = true;
    return hold();
}

void Leash::resume() {
    m_paused = false;
    turn(m_now);
}

Time Leash::hold() {
    if (m_heldAt)
        return *m_heldAt;
    const Time idleUntil = m_idle && standsStill() ? clock() : Time{};
    m_heldAt = std::max(idleUntil, m_host.leash().hold(m_stop));
    m_host.leash().let(*m_heldAt);
    return *m_heldAt;
}

void Leash::letGo() {
    m_from = m_heldAt.value_or(Time{});
    m_heldAt.reset();
    m_idle = false;
    m_since = monotonicNanoseconds();
    let();
}

void Leash::stopAt(Time stop) {
    if (std::exchange(m_stop, stop) != stop && !m_heldAt)
        let();
}

bool Leash::allHaveObeyed() const {
    for (Rank rank = 0; rank < nodes(); ++rank)
        if (!m_host.leash().hasLeft(rank)
            && m_host.leash().obeyedBy(rank) < m_orders[static_cast<std::size_t>(rank)])
            return false;
    return true;
}

} // namespace ringside
