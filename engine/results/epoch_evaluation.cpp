// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/epoch_evaluation.h"

#include <algorithm>

namespace ringside {

const EvaluationRow* evaluationOfEpoch(Epoch number, const Scenario& scenario,
    std::span<const EpochRow> epochs, std::span<const EvaluationRow> evaluations) {
    const auto first = std::ranges::lower_bound(evaluations, number, {}, &EvaluationRow::epoch);
    if (number < 1 || first == evaluations.end() || first->epoch != number)
        return nullptr;
    const auto epoch = std::ranges::lower_bound(epochs, number - 1, {}, &EpochRow::epoch);
    if (epoch == epochs.end() || epoch->epoch != number - 1) // a fork began within it
        return first->partialEpoch == 0 ? &*first : nullptr;
    // partialEpoch is reliable only with evaluateEverySteps, and eager-SGD's epochs end a few
    // samples late.
    const TrainingSettings& training = scenario.training;
    const bool isAtEnd = number % training.evaluateEveryEpochs == 0 || first->at <= epoch->end
        || (training.evaluateEverySteps && first->partialEpoch == 0);
    return isAtEnd ? &*first : nullptr;
}

} // namespace ringside
