// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/trace/eager_accounts.h"
#include "engine/trace/waits.h"

#include <optional>
#include <vector>

namespace ringside {

/// What all messages and states of a run add up to, so far. Times are cluster time.
struct RunTotals {
    /// Waits by cause, one a rank.
    std::vector<WaitSums> waits;
    std::vector<NodeAccount> accounts; ///< as the nodes told them; else counted from the events
    /// [waiter][culprit] by rank, seconds; waits for no other node are left out.
    std::vector<std::vector<double>> waitedFor;
    /// By worker, in seconds: the straggler waits of all other workers that it caused.
    std::vector<double> stragglerSeconds;
    /// By worker: its mean compute time relative to the median worker; 0 until that is known.
    std::vector<double> slowdowns;
    Time elapsed; ///< the part of the run that these totals cover
    /// [worker][place]: rounds in which the worker ended its compute as first, second, ...; equal
    /// times share the better place.
    std::vector<std::vector<std::int64_t>> places;
    std::int64_t arrivalRounds = 0; ///< rounds of which all workers have told
    /// Steps that ended in equal slices of cluster time, all workers together.
    std::vector<std::int64_t> stepsBySlice;
    double sliceSeconds = 0;
    std::optional<EagerBook> eager; ///< eager kinds: quorums, streaks
    std::vector<DriftEvent> drift; ///< eager kinds that measure it: some 240 rounds
};

} // namespace ringside
