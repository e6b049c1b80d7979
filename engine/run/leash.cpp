// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/leash.h"

#include "engine/process/process_clock.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

void Leash::turn(std::int64_t now) {
    m_now = now;
    if (m_heldAt) {
        if (!m_paused && allHaveObeyed())
            letGo();
    } else if (std::isfinite(m_pace)) {
        let();
    }
}

/// As far as pace and stop allow by now.
void Leash::let() {
    const double wall = static_cast<double>(std::max(m_now, m_since) - m_since) * 1e-9;
    const Time paced
        = std::isfinite(m_pace) ? m_from + Time::fromSeconds(wall * m_pace) : Time::max();
    m_host.leash().let(std::min(m_stop, paced));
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
    if (!m_heldAt)
        m_heldAt = m_host.leash().hold(m_stop);
    return *m_heldAt;
}

void Leash::letGo() {
    m_from = m_heldAt.value_or(Time{});
    m_heldAt.reset();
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
