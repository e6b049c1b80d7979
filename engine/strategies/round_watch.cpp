// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/round_watch.h"
#include "engine/scenario/architectures.h"

#include <algorithm>
#include <utility>

namespace ringside {

RoundWatch::RoundWatch(const Scenario& scenario)
    : m_settings(scenario.architecture)
    , m_workers(scenario.cluster.workers)
    , m_quorum(scenario.architecture.quorum) {
    if (triggerOf(m_settings.kind) != Trigger::Quorum)
        m_settings.adaptEvery = 0;
}

bool RoundWatch::isOn() const {
    return m_settings.streakLimit > 0 || m_settings.pendingLimit > 0 || m_settings.adaptEvery > 0;
}

RoundWatch::Numbers RoundWatch::see(
    const ContributionEvent& event, Time arrived, std::int64_t pending) {
    const bool fresh = std::ranges::find(event.ages, 0) != event.ages.end();
    m_streak = fresh ? 0 : m_streak + 1;
    const bool atLimit = m_settings.streakLimit > 0 && m_streak >= m_settings.streakLimit;
    const Time waited = event.arrived ? event.snapshot - arrived : Time{};
    const Time elapsed = event.snapshot - std::exchange(m_lastSnapshot, event.snapshot);
    return {atLimit ? 1.0f : 0.0f, static_cast<float>(pending),
        static_cast<float>(waited.seconds()), static_cast<float>(elapsed.seconds())};
}

void RoundWatch::decide(Step round, std::span<const float> sum) {
    m_next = round + 1;
    if (m_newFrom.contains(m_next))
        return reset();
    m_full = sum[0] > 0
        || (m_settings.pendingLimit > 0 && sum[1] >= static_cast<float>(m_settings.pendingLimit));
    m_asked = m_asked || m_full;
    m_waited += sum[2];
    m_elapsed += sum[3];
    if (moves() && m_next % m_settings.adaptEvery == 0)
        moveQuorum();
}

void RoundWatch::moveQuorum() {
    if (m_waited > m_settings.waitLimit * m_elapsed)
        m_quorum = std::max(1, m_quorum - 1);
    else if (m_asked)
        m_quorum = std::min(m_workers, m_quorum + 1);
    m_asked = false;
    m_waited = m_elapsed = 0;
}

void RoundWatch::reset() {
    m_full = m_asked = false;
    m_quorum = m_settings.quorum;
    m_waited = m_elapsed = 0;
}

void RoundWatch::startAt(Step round, Time now) {
    m_next = round;
    m_lastSnapshot = now;
}

void RoundWatch::beginAnew(Step round) {
    m_newFrom.insert(round);
    if (m_next == round)
        reset();
}

void RoundWatch::nobodyBeginsAfter(Step round) {
    m_newFrom.erase(m_newFrom.upper_bound(round), m_newFrom.end());
}

} // namespace ringside
