// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/run_verdict.h"
#include "engine/results/step_estimator.h"
#include "engine/results/wait_attribution.h"

namespace ringside {

/// Where a run took place and how it was set up, apart from its scenario.
struct RunContext {
    RunRow run;
    int hostCores = 0;
    std::vector<MachineRow> machines; ///< none: all nodes ran on the host
    StepEstimator estimator; ///< required for verdicts
};

/// The machine with the most processes per core, if it has fewer cores than processes.
std::optional<SharedCores> sharedCores(const RunContext&, int nodes);

/// Whether the causes that WaitCauses traces are the true ones: the phase is emulated,
/// no fault delays a worker, and no worker is slower than the others.
bool tracedCausesHold(const Phase&, RunKind);

/// The time per step that a verdict divides among its causes.
double phaseStepSeconds(const Scenario&, const PhaseTotals&, const RunRow&);

/// Finds the causes of waiting and the verdict of one phase, by removing each cause from it.
class PhaseAnalysis {
public:
    /// Keeps references to all arguments. Without `counterfactuals`, nothing is simulated.
    PhaseAnalysis(const Phase&, const PhaseTotals&, const RunContext&,
        Counterfactuals* counterfactuals, bool isReproduced = true);

    /// `tracing`: how the phase's own waits were traced.
    AttributedWaits waits(PhaseTracker::Tracing tracing) const;
    RunVerdict verdict() const;

private:
    const Counterfactual* simulated(
        const Scenario&, PhaseTracker::Tracing = PhaseTracker::Tracing::None) const;
    AttributedWaits waitsByCause(PhaseTracker::Tracing) const;
    /// By worker: at most how much longer than in `normal` it waits in a server's queue.
    std::vector<Time> extraQueueing(const Counterfactual& normal) const;

    bool usesMeasuredTimes() const;
    double normalBatchSeconds() const;
    std::vector<Rank> slowerOnAverage() const;
    double stepSeconds() const;
    std::optional<double> stepSecondsOf(const Scenario&) const;
    /// The estimate for the phase minus that for the variant, per step.
    std::optional<double> savingOf(const Scenario& variant) const;
    std::optional<double> ownEstimate() const;
    bool findEagerSaving(RunVerdict&) const;
    bool findLargestCost(RunVerdict&) const;
    bool findScriptCost(RunVerdict&) const;
    void noteSlowLinks(RunVerdict&, double seconds) const;
    void noteLargestStage(RunVerdict&) const;
    void noteBusyCores(RunVerdict&) const;
    void noteAwaitedWorker(RunVerdict&) const;

    const Phase& m_phase;
    const PhaseTotals& m_totals;
    const RunContext& m_context;
    Counterfactuals* m_counterfactuals;
    bool m_isReproduced;
    std::vector<double> m_computeSeconds; ///< by worker, per gradient
    std::vector<double> m_batchSeconds; ///< the same for one batch of the whole model
    Scenario m_scenario; ///< of the phase, with measured compute times stated
    Scenario m_normal; ///< the same without stragglers
};

} // namespace ringside
