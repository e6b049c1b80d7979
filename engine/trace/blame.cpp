// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/trace/blame.h"

#include <algorithm>

namespace ringside {

void BlameMatrix::add(const WaitInterval& wait) {
    const Time length = wait.end - wait.begin;
    entryOf(wait).waited += length;
    m_total += length;
}

Blame& BlameMatrix::entryOf(const WaitInterval& wait) {
    const Rank culprit = wait.blamed();
    const auto waiter = static_cast<std::size_t>(wait.node);
    if (waiter >= m_latest.size())
        m_latest.resize(waiter + 1, 0);
    if (std::size_t& place = m_latest[waiter]; place < m_entries.size()) {
        const Blame& latest = m_entries[place];
        if (latest.waiter == wait.node && latest.culprit == culprit && latest.cause == wait.cause)
            return m_entries[place];
    }
    const auto [found, isNew]
        = m_places.try_emplace({wait.node, culprit, wait.cause}, m_entries.size());
    if (isNew)
        m_entries.push_back({wait.node, culprit, wait.cause, {}});
    m_latest[waiter] = found->second;
    return m_entries[found->second];
}

std::vector<Blame> BlameMatrix::entries() const {
    std::vector<Blame> entries = m_entries;
    std::ranges::sort(entries, {}, [](const Blame& entry) {
        return std::tuple(Time{} - entry.waited, entry.waiter, entry.culprit, entry.cause);
    });
    return entries;
}

Time BlameMatrix::chargedTo(Rank culprit) const {
    Time sum;
    for (const Blame& entry : m_entries)
        sum += entry.culprit == culprit ? entry.waited : Time{};
    return sum;
}

Time BlameMatrix::chargedTo(Rank culprit, WaitCause cause) const {
    Time sum;
    for (const Blame& entry : m_entries)
        sum += entry.culprit == culprit && entry.cause == cause ? entry.waited : Time{};
    return sum;
}

} // namespace ringside
