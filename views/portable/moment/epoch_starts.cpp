// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/epoch_starts.h"

#include <algorithm>

namespace ringside {

std::vector<std::size_t> epochStarts(
    std::span<const RoundRow> rounds, std::span<const EpochRow> epochs) {
    std::vector<std::size_t> starts{0};
    for (const EpochRow& epoch : epochs) {
        auto next = std::ranges::upper_bound(rounds, epoch.end, {}, &RoundRow::end);
        // An asynchronous server's epoch ends within a round, which still belongs to that epoch.
        if (next != rounds.end() && (next == rounds.begin() || std::prev(next)->end < epoch.end))
            ++next;
        if (next != rounds.end())
            starts.push_back(std::size_t(next - rounds.begin()));
    }
    return starts;
}

} // namespace ringside
