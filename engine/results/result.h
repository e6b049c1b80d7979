// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/model_tables.h"
#include "engine/record/record.h"
#include "engine/results/phase_times.h"
#include "engine/results/run_verdict.h"
#include "engine/results/steady_state_totals.h"
#include "engine/results/step_estimator.h"
#include "engine/trace/blame.h"
#include "engine/trace/eager_accounts.h"

#include <nlohmann/json_fwd.hpp>

#include <functional>
#include <string>

namespace ringside {

/// All that a run's result says, gathered from its rows; one schema for measured and simulated runs
/// (contract: Result).
struct RunResult {
    Scenario scenario;
    HostRow host;
    RunRow run;
    EndRow end;
    bool ended = true; ///< false: the record has no end row; its outcome is then "unfinished"
    std::vector<EpochRow> epochs;
    std::vector<Time> stepEnds; ///< of a PyTorch script: when all ranks had finished each step
    std::optional<RoundRow> lastRound; ///< the latest that all workers completed
    std::optional<SteadyStateTotals> steadyState; ///< of such a script, only from run files
    std::vector<EvaluationRow> evaluations;
    std::vector<UpdateEvent> updates; ///< ps-async, in the order in which they were told
    std::vector<NodeAccount> accounts; ///< by rank
    std::vector<NoteRow> notes; ///< for reading; not part of the JSON
    std::vector<MachineRow> machines; ///< none: the run was on one
    std::vector<MachineLinkRow> machineLinks; ///< without emulation
    BlameMatrix blame; ///< who waited for whom; only from run files, and not in the JSON
    std::vector<ChangeEvent> changes; ///< faults and live changes; not part of the JSON
    std::optional<EagerBook> eager; ///< eager kinds: ledger, streaks, quorums
    std::vector<EagerRound> eagerRounds;
    std::vector<DriftEvent> drift; ///< eager kinds that measure it
    std::vector<WaitSums> waits; ///< by rank; may be empty: no causes known
    std::vector<Time> receivingWaits; ///< see PhaseTracker::receivingWaits(); not in the JSON
    StepTime onlyPhase; ///< of a run file with a single phase
    std::optional<RunVerdict> verdict; ///< of the last phase
    /// What of the communication was hidden behind computing (engine/trace/overlap.h); nullopt
    /// without overlap. For reading; not part of the JSON.
    std::optional<double> overlapEfficiency;
    /// Planned faults and changes that did not come before the run ended.
    std::vector<Remark> missedFaults;
    std::int64_t appliedGradients = 0; ///< synchronous kinds: in their own round
    RecordedData data;
};

/// Reads a whole record. An unfinished one gives what it has: `ended` false, with the reason, up
/// to its last event; accounts that its nodes did not tell are counted from the events. Throws
/// FileError. The result has a verdict only with an estimator. `onBatch` is called for each
/// batch of rows, and may throw to stop.
RunResult resultFromRecord(
    const std::string& path, const StepEstimator& = {}, const std::function<void()>& onBatch = {});
/// Why the run ended, in English; empty: it came to its end.
std::string reasonOf(const RunResult&);
/// The result in the words and order of the contract; numbers that are not finite are null.
/// `updates` are there for ps-async alone, sorted by time; `rounds` for the eager kinds alone.
nlohmann::ordered_json resultToJson(const RunResult&);

/// What a reader of a chart must know of where a run's numbers come from, in English: "measured",
/// "emulated" or "simulated, forked at round 40".
std::string stampText(const RunRow&);

} // namespace ringside
