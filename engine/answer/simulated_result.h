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
/// From a run of that length. None if even one step is too large.
std::optional<RunVerdict> simulatedVerdict(
    const ModelInput&, const std::function<bool()>& keepGoing = {});

/// All that the GUI knows before a run, computed on this thread. Results that only a run can tell
/// stay empty.
AnswerFacts simulatedFacts(const ComparedSetup&, bool withVerdict = true);

} // namespace ringside
