// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/setup_answer.h"
#include "engine/prediction/budgets.h"
#include "engine/prediction/epoch_estimate.h"

#include <functional>
#include <optional>

namespace ringside {

// The time and the cause of an emulated setup, which are known before its run has made a step.

/// The effort of the estimate in a headline, so that it equals the time of the finished run.
inline constexpr Effort answerEffort = Effort::Simulation;

/// Estimates with that effort. Callers ask for the same input repeatedly, so it has a cache.
using AnswerEstimator = std::function<EpochEstimate(const ModelInput&)>;
/// For one thread.
AnswerEstimator directAnswerEstimator();

/// None if only a run can tell the time.
std::optional<ModelInput> simulationInput(Scenario);
/// Per epoch, or per step if isTimedPerStep().
SetupResult timeOfEstimate(const Scenario&, const EpochEstimate&);

/// The scenario with as many steps as take about a second to simulate. A `quick` one has at most an
/// epoch, and can follow a slider.
Scenario withAffordableLength(Scenario, std::int64_t samples, bool quick = false);

/// What is simulated for an answer.
struct AnswerInputs {
    std::optional<ModelInput> own, baseline; ///< see simulationInput()
    std::optional<ComparedSetup> setup; ///< if the user can change it; see winHint()
    bool needsVerdict = true;
    bool operator==(const AnswerInputs&) const = default;
};

/// What the simulations have found so far.
struct SimulatedAnswer {
    SetupResult own, other;
    std::optional<StepBreakdown> ownStep, otherStep;
    std::optional<RunVerdict> verdict; ///< only what a breakdown lacks, such as stale gradients
    WinHint hint;
};

/// The breakdown of the step that `estimate` gives.
std::optional<StepBreakdown> breakdownOf(const ModelInput&, const AnswerEstimator& estimate);
/// Finds the times, then their causes, and then the rest. `onProgress` gets each stage.
SimulatedAnswer simulateAnswer(const AnswerInputs&, const AnswerEstimator&,
    const std::function<bool()>& keepGoing = {},
    const std::function<void(const SimulatedAnswer&)>& onProgress = {});

/// All that the GUI knows before a run, computed on this thread. Results that only a run can tell
/// stay empty.
AnswerFacts simulatedFacts(const ComparedSetup&, bool withVerdict = true);

} // namespace ringside
