// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/prediction/run_estimate.h"

#include "engine/results/simulation_cost.h"
#include "engine/trace/phases.h"
#include "engine/trace/setting_changes.h"

#include <algorithm>

namespace ringside {

namespace {

bool simulatorFollowsPlan(const ModelInput& input) {
    const Scenario& scenario = input.scenario;
    return isQuickToSimulate(scenario)
        && totalSteps(scenario, input.samples) <= bearableSteps(scenario);
}

/// Adds the part of a run that `phase` predicts; `weight` is its fraction of the epochs.
void addPhaseEstimate(EpochEstimate& mean, const EpochEstimate& phase, double weight) {
    using theory::Corrected;
    for (const auto part : {&Corrected::computeSeconds, &Corrected::communicationSeconds,
             &Corrected::latencySeconds, &Corrected::waitSeconds, &Corrected::epochSeconds})
        mean.epoch.*part += weight * phase.epoch.*part;
    mean.stepSeconds += weight * phase.stepSeconds;
    // Rates are averaged over time; the caller divides by the mean epoch.
    mean.samplesPerSecond += weight * phase.epoch.epochSeconds * phase.samplesPerSecond;
    mean.scalingEfficiency += weight * phase.epoch.epochSeconds * phase.scalingEfficiency;
    mean.wholeFactor = phase.wholeFactor;
    if (phase.source > mean.source) {
        mean.source = phase.source;
        mean.formulaLimit = phase.formulaLimit;
    }
}

} // namespace

std::optional<EpochEstimate> estimateWithChanges(
    const ModelInput& input, std::span<const ChangeEvent> changes, double epochs) {
    const bool byHand = changedByHand(input.scenario, changes);
    const PhaseList phases(input.scenario, changes);
    const bool hasPlans = !input.scenario.faults.empty() || !input.scenario.changes.empty();
    if (!byHand && (!hasPlans || simulatorFollowsPlan(input)))
        return estimateEpoch(input);
    EpochEstimate mean;
    double left = 1; // of the epochs
    for (std::size_t index = 0; index < phases.size() && left > 0; ++index) {
        if (phases[index].isDisrupted())
            return std::nullopt;
        const EpochEstimate phase
            = estimateEpoch({phases[index].scenario, input.samples, input.computeSeconds});
        const double seconds = (phases.endOf(index) - phases[index].begin).seconds();
        const double weight = index + 1 == phases.size() || epochs <= 0
            ? left
            : std::min(left, seconds / phase.epoch.epochSeconds / epochs);
        addPhaseEstimate(mean, phase, weight);
        left -= weight;
    }
    mean.samplesPerSecond /= mean.epoch.epochSeconds;
    mean.scalingEfficiency /= mean.epoch.epochSeconds;
    mean.formula.corrected = mean.epoch;
    return mean;
}

Scenario withChangesPlanned(const Scenario& scenario, std::span<const ChangeEvent> changes) {
    Scenario planned = scenario;
    repeatChanges(planned, changes);
    for (const ChangeEvent& change : changes)
        if (change.action == ChangeAction::Slow && changedByHand(scenario, std::span(&change, 1)))
            planned.faults.push_back({.clusterS = change.at.seconds(),
                .node = nodeName(change.node, scenario.cluster.workers),
                .action = FaultAction::Slow,
                .factor = change.factor});
    return planned;
}

} // namespace ringside
