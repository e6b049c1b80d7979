// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/trace/events.h"

#include <algorithm>
#include <span>
#include <vector>

namespace ringside {

/// The account of the worker with the (lower) median compute time. Breakdowns of an epoch describe
/// this worker, as the formulas do: a mean would count part of a straggler's delay as computation.
inline NodeAccount medianWorker(std::span<const NodeAccount> accounts, int workers) {
    std::vector<NodeAccount> sorted(accounts.begin(), accounts.end());
    std::erase_if(sorted, [workers](const NodeAccount& one) { return one.node >= workers; });
    std::ranges::stable_sort(sorted, {}, &NodeAccount::compute);
    return sorted.empty() ? NodeAccount{} : sorted[(sorted.size() - 1) / 2];
}

} // namespace ringside
