// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/step_window.h"
#include "engine/results/run_verdict.h"
#include "engine/trace/eager_accounts.h"
#include "engine/trace/waits.h"

#include <map>
#include <optional>
#include <vector>

namespace ringside {

/// Where the nodes' time went in a run or in one of its phases.
struct TimeTotals {
    std::vector<WaitSums> waits; ///< by rank
    std::vector<NodeAccount> accounts; ///< by rank
    /// By worker: its mean compute time relative to the median worker; 0 until that is known.
    std::vector<double> slowdowns;
    Time elapsed; ///< the time that these totals cover
};

struct PhaseSummary : TimeTotals {
    double steps = 0; ///< gradients per worker
    double stepSeconds = 0; ///< see PhaseTotals::stepSeconds()
    std::optional<double> epochSeconds; ///< see PhaseTimes::wholeEpochSeconds()
    RunVerdict verdict;
    std::int64_t contributions = 0, stale = 0, skipped = 0; ///< of eager-SGD
};

/// What all messages and states of a run add up to, so far. Times are cluster time. The accounts
/// are the nodes' own, or else counted from the events.
struct RunTotals : TimeTotals {
    std::vector<PhaseSummary> phases;
    /// [waiter][culprit] by rank, seconds; waits for no other node are left out.
    std::vector<std::vector<double>> waitedFor;
    /// [worker][place]: rounds in which the worker ended its compute as first, second, ...; equal
    /// times share the better place.
    std::vector<std::vector<std::int64_t>> places;
    std::int64_t arrivalRounds = 0; ///< rounds of which all workers have told
    /// Steps that ended in equal slices of cluster time, all workers together.
    std::vector<std::int64_t> stepsBySlice;
    double sliceSeconds = 0;
    std::map<std::int64_t, std::int64_t> staleUpdates; ///< of an asynchronous server, by staleness
    std::optional<EagerBook> eager; ///< eager kinds: quorums, streaks
    std::vector<DriftEvent> drift; ///< eager kinds that measure it: some 240 rounds
    std::optional<StepRange> steps; ///< that these totals cover; none = the whole run
};

} // namespace ringside
