// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_choice.h"

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

/// Rounds in the order in which they are asked for, each once.
class RoundQueue {
public:
    explicit RoundQueue(std::size_t count)
        : m_taken(count) { }

    void add(std::size_t first, std::size_t length) {
        for (std::size_t round = first; round < first + length && round < m_taken.size(); ++round)
            if (!m_taken[round]) {
                m_taken[round] = true;
                m_rounds.push_back(round);
            }
    }
    bool isWhole() const { return m_rounds.size() == m_taken.size(); }
    std::vector<std::size_t> take() { return std::move(m_rounds); }

private:
    std::vector<bool> m_taken;
    std::vector<std::size_t> m_rounds;
};

} // namespace

std::vector<std::size_t> mostTellingFirst(const RoundChoice& choice) {
    RoundQueue queue(choice.count);
    queue.add(0, 3);
    queue.add(choice.count - std::min<std::size_t>(choice.count, 2), 2);
    for (const std::size_t round : choice.wanted)
        queue.add(round - std::min<std::size_t>(round, 1), 3);
    for (const std::size_t round : choice.slowest)
        queue.add(round, 2);
    for (std::size_t part = 2; !queue.isWhole(); part *= 2)
        for (std::size_t k = 1; k < part; k += 2)
            queue.add(choice.count * k / part, 2);
    return queue.take();
}

} // namespace ringside
