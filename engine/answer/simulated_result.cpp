// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/simulated_result.h"

#include "engine/answer/win_hint.h"
#include "engine/prediction/estimator.h"
#include "engine/results/simulation_cost.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/random_timing.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/simulated/simulate.h"

#include <algorithm>

namespace ringside {

std::optional<ModelInput> simulationInput(Scenario scenario) {
    if (!hasStatedTimes(scenario) || !supports(scenario, Capability::BuiltInMessages)
        || !scenario.faults.empty() || !scenario.changes.empty()
        || (supports(scenario, Capability::Training) && !heardSampleCount(scenario))
        || stepsPerEpoch(scenario, assumedSampleCount(scenario)) < 1)
        return std::nullopt;
    scenario.name.clear(); // so that equal setups share a cached simulation
    scenario.notes.clear();
    scenario.architecture.onDeath = OnDeath::Stop;
    return modelInput(scenario, 0);
}

SetupResult timeOfEstimate(const Scenario& scenario, const EpochEstimate& estimate) {
    return {isTimedPerStep(scenario) ? estimate.stepSeconds : estimate.wholeEpochSeconds(),
        estimate.source == EstimateSource::Approximation};
}

Scenario withAffordableLength(Scenario scenario, std::int64_t samples, bool quick) {
    const double transfers = quick ? 2e4 : 6e5;
    const Step wanted = totalSteps(scenario, samples);
    const Step affordable = std::max<Step>(2, Step(transfers / transfersPerStep(scenario)));
    const Step epoch = std::max<Step>(1, stepsPerEpoch(scenario, samples));
    const Step epochs = std::min(affordable / epoch, quick ? 1 : wanted);
    if (epochs == 0 && wanted > affordable) {
        scenario.training.steps = affordable;
    } else if (epochs > 0 && wanted > epochs * epoch && (quick || wanted > affordable)) {
        scenario.training.steps.reset();
        scenario.training.epochs = int(epochs);
    }
    return scenario;
}

/// Only servers and eager-SGD have anything to observe.
static std::optional<RunVerdict> observedVerdict(
    const ModelInput& input, const std::function<bool()>& keepGoing) {
    const ArchitectureKind kind = input.scenario.architecture.kind;
    if (!isQuickToSimulate(input.scenario) || !(hasServers(kind) || isEager(kind)))
        return std::nullopt;
    return simulate(withAffordableLength(input.scenario, input.samples),
        {.causes = false,
            .verdict = [](const Scenario&, const RunRow&) { return std::nullopt; },
            .keepGoing = keepGoing,
            .samples = input.samples})
        .verdict;
}

std::optional<StepBreakdown> breakdownOf(const ModelInput& input, const AnswerEstimator& estimate) {
    const auto timer = [&](const Scenario& changed) {
        const ModelInput variant = modelInput(changed, input.samples, 0);
        const EpochEstimate formula = formulaEstimate(variant);
        const bool isExact = formula.source == EstimateSource::Formula && !hasRandomTiming(changed);
        return isExact ? formula.stepSeconds : estimate(variant).stepSeconds;
    };
    return stepBreakdown(input.scenario, input.samples, estimate(input).stepSeconds, timer);
}

SimulatedAnswer simulateAnswer(const AnswerInputs& inputs, const AnswerEstimator& estimate,
    const std::function<bool()>& keepGoing,
    const std::function<void(const SimulatedAnswer&)>& onProgress) {
    const std::optional<ModelInput>&own = inputs.own, &other = inputs.baseline;
    SimulatedAnswer found;
    const auto report = [&] {
        if (onProgress)
            onProgress(found);
    };
    if (own)
        found.own = timeOfEstimate(own->scenario, estimate(*own));
    if (other)
        found.other = timeOfEstimate(other->scenario, estimate(*other));
    report();
    if (!own || memoryExcess(own->scenario))
        return found;
    found.ownStep = breakdownOf(*own, estimate);
    if (other && !memoryExcess(other->scenario) && haveSameWorkload(own->scenario, other->scenario))
        found.otherStep = breakdownOf(*other, estimate);
    report();
    if (other && inputs.setup)
        found.hint = winHint(*inputs.setup, estimate);
    if (inputs.needsVerdict)
        found.verdict = observedVerdict(*own, keepGoing);
    report();
    return found;
}

AnswerEstimator directAnswerEstimator() {
    return [simulator = limitedSimulator(directSimulator(), budget::table)](
               const ModelInput& input) { return estimateEpoch(input, {answerEffort, simulator}); };
}

AnswerFacts simulatedFacts(const ComparedSetup& setup, bool withVerdict) {
    const std::optional<ModelInput> own = simulationInput(setup.scenario);
    const SimulatedAnswer found = simulateAnswer(
        {own, own && setup.baseline ? simulationInput(setup.baseline->scenario) : std::nullopt,
            setup, withVerdict},
        directAnswerEstimator());
    return {setup.scenario, setup.baseline, setup.note, found.own, found.other, found.verdict, {},
        found.ownStep, found.otherStep, found.hint};
}

} // namespace ringside
