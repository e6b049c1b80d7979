// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/run_analysis.h"

#include "engine/scenario/code/script_trace.h"

#include <algorithm>

namespace ringside {

namespace {

/// Shorter phases are not simulated, unless they are the last, so that many changes stay cheap.
constexpr double fewestSimulatedSteps = 4;

/// Tracing keeps a step's messages in memory, whose number grows with the square of the workers.
PhaseTracker::Tracing tracingFor(const Scenario& scenario, RunAnalysis::Depth depth) {
    using Tracing = PhaseTracker::Tracing;
    if (depth == RunAnalysis::Depth::Culprits || (scenario.python && !scriptOf(scenario)))
        return Tracing::CausesAndCulprits; // the verdict on Python code says who was waited for
    if (depth == RunAnalysis::Depth::Verdict || hasOnlyLinkWaits(scenario))
        return Tracing::None;
    const bool hasPlans = !scenario.faults.empty() || !scenario.changes.empty();
    return hasPlans || tracedCausesHold({{}, scenario, {}}, RunKind::Simulated) ? Tracing::Causes
                                                                                : Tracing::None;
}

} // namespace

RunAnalysis::RunAnalysis(
    const Scenario& scenario, Depth depth, RunContext context, std::function<bool()> keepGoing)
    : m_tracing(tracingFor(scenario, depth))
    , m_tracker(scenario, m_tracing)
    , m_context(std::move(context))
    , m_counterfactuals(std::move(keepGoing)) { }

void RunAnalysis::add(const RunBatch& batch) {
    if (batch.run)
        m_context.run = *batch.run;
    std::ranges::copy(batch.machines, std::back_inserter(m_context.machines));
    for (const ChangeEvent& change : batch.changes)
        m_tracker.change(change);
    for (const MessageEvent& message : batch.messages)
        m_tracker.message(message);
    for (const StateEvent& state : batch.states)
        m_tracker.state(state);
    for (const StepEvent& step : batch.steps)
        m_tracker.step(step);
    for (const ContributionEvent& contribution : batch.contributions)
        m_tracker.contribution(contribution);
    for (const UpdateEvent& update : batch.updates)
        m_tracker.update(update);
    if (!batch.accounts.empty())
        m_accounts = batch.accounts;
    if (batch.end)
        m_end = batch.end;
    if (m_end && !batch.more)
        m_tracker.finish(*m_end, m_accounts);
    else
        m_tracker.settle(false);
}

PhaseAnalysis RunAnalysis::analysis(std::size_t phase, const PhaseTotals& totals) const {
    const bool simulates
        = phase + 1 == phases().size() || totals.meanGradients() >= fewestSimulatedSteps;
    return {phases()[phase], totals, m_context, simulates ? &m_counterfactuals : nullptr};
}

AttributedWaits RunAnalysis::waits(std::size_t phase) const {
    return analysis(phase, totals(phase)).waits(m_tracing);
}

AttributedWaits RunAnalysis::waitsOfRun() const {
    AttributedWaits all = waits(0);
    for (std::size_t phase = 1; phase < phases().size(); ++phase)
        all.add(waits(phase));
    return all;
}

RunVerdict RunAnalysis::verdict(std::size_t phase) const {
    RunVerdict found = analysis(phase, totals(phase)).verdict();
    if (phases().size() > 1)
        found.since = phases()[phase].begin;
    return found;
}

} // namespace ringside
