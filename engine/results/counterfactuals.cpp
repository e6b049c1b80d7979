// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/counterfactuals.h"

#include "engine/results/simulation_cost.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/sim/simulation.h"

#include <algorithm>

namespace ringside {

namespace {

/// Constant times reach their steady state long before this; random ones get all they can.
constexpr Step stepsOfConstantTimes = 128;

Step counterfactualSteps(const Scenario& scenario, Step runSteps) {
    const Step period = localStepCount(scenario.architecture);
    Step steps = bearableSteps(scenario);
    if (!computeTimesVary(scenario))
        steps = std::min(steps, stepsOfConstantTimes);
    return std::clamp<Step>(runSteps, 1, std::max<Step>(2, steps / period) * period);
}

Counterfactual simulatedCounterfactual(const Scenario& scenario, const RunRow& run,
    PhaseTracker::Tracing tracing, const std::function<bool()>& keepGoing) {
    PhaseTracker tracker(scenario, tracing);
    Simulation simulation(
        scenario, planOf(scenario, run.samples, run.calibratedComputeS), nullptr, tracker);
    simulation.run(keepGoing);
    EndRow end;
    end.cluster = simulation.end();
    tracker.finish(end, simulation.accounts());
    return Counterfactual(tracker.totals(0));
}

} // namespace

double Counterfactual::steadyStepSeconds() const {
    return m_totals.steadyStepSeconds > 0 ? m_totals.steadyStepSeconds : m_totals.stepSeconds();
}

double Counterfactual::blockedSeconds(Rank node, const PhaseTotals& phase) const {
    const auto rank = static_cast<std::size_t>(node);
    const bool isWorker = rank < m_totals.gradients.size();
    const double simulated = isWorker ? m_totals.gradients[rank] : m_totals.meanGradients();
    const double wanted = isWorker ? phase.gradients[rank] : phase.meanGradients();
    const NodeAccount& account = m_totals.accounts[rank];
    const double period
        = isWorker && m_totals.periods[rank] > 0 ? m_totals.periods[rank] : steadyStepSeconds();
    const double perGradient = std::max(
        0.0, period - (account.compute + account.update).seconds() / std::max(simulated, 1.0));
    if (!phase.isWholeRun)
        return wanted * perGradient;
    return (account.wait + account.exposedCommunication).seconds()
        + (wanted - simulated) * perGradient;
}

const Counterfactual* Counterfactuals::of(
    const Scenario& variant, const RunRow& run, PhaseTracker::Tracing tracing, Step maxSteps) {
    Scenario scenario = variant;
    if (!scriptOf(scenario)) { // a script is always replayed whole
        const Step steps = counterfactualSteps(
            scenario, maxSteps > 0 ? std::min(maxSteps, run.steps) : run.steps);
        // An eager run that ends after a number of samples needs more rounds than `run.steps`.
        if (steps < run.steps || run.fork || !hasSampleEpochs(scenario))
            scenario.training.steps = steps;
    }
    const auto known = std::ranges::find_if(m_entries,
        [&](const Entry& entry) { return entry.tracing >= tracing && entry.scenario == scenario; });
    if (known != m_entries.end())
        return known->result ? &*known->result : nullptr;
    Entry& entry = m_entries.emplace_back(Entry{std::move(scenario), tracing, std::nullopt});
    if (m_keepGoing && !m_keepGoing())
        return nullptr;
    try {
        return &entry.result.emplace(
            simulatedCounterfactual(entry.scenario, run, tracing, m_keepGoing));
    } catch (const Error&) {
        return nullptr;
    }
}

} // namespace ringside
