// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/steady_state_totals.h"

#include "engine/results/wait_attribution.h"

#include <algorithm>
#include <numeric>
#include <utility>

namespace ringside {

SteadyStateTotals::SteadyStateTotals(int workers, const std::vector<RoundRow>& rounds)
    : m_begin(rounds.front().end)
    , m_end(rounds.back().end)
    , m_steps(std::ssize(rounds) - 1)
    , m_latest(static_cast<std::size_t>(workers))
    , m_accounts(m_latest.size())
    , m_waits(m_latest.size())
    , m_otherBytes(m_latest.size()) { }

void SteadyStateTotals::add(const StateEvent& event) {
    const auto rank = static_cast<std::size_t>(event.node);
    const StateEvent before = std::exchange(m_latest[rank], event);
    const Time duration
        = std::clamp(event.at, m_begin, m_end) - std::clamp(before.at, m_begin, m_end);
    if (before.state == NodeState::Compute)
        m_accounts[rank].compute += duration;
    else if (before.state == NodeState::Send)
        m_accounts[rank].exposedCommunication += duration;
}

void SteadyStateTotals::add(const WaitInterval& wait) {
    m_waits[static_cast<std::size_t>(wait.node)][static_cast<std::size_t>(wait.cause)]
        += std::clamp(wait.end, m_begin, m_end) - std::clamp(wait.begin, m_begin, m_end);
}

void SteadyStateTotals::add(const MessageEvent& message) {
    if (message.step < 1 || message.step > m_steps)
        m_otherBytes[static_cast<std::size_t>(message.from)] += message.bytes.value;
}

double SteadyStateTotals::bytesSent(const NodeAccount& wholeRun) const {
    return wholeRun.bytesSent.value - m_otherBytes[static_cast<std::size_t>(wholeRun.node)];
}

void SteadyStateTotals::useCausesOf(const std::vector<WaitSums>& wholeRun) {
    for (std::size_t rank = 0; rank < m_waits.size(); ++rank) {
        WaitSums& waits = m_waits[rank];
        std::ranges::copy(
            dividedAs(std::accumulate(waits.begin(), waits.end(), Time{}), wholeRun[rank]),
            waits.begin());
    }
}

} // namespace ringside
