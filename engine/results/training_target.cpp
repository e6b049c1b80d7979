// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/training_target.h"
#include "engine/trace/drift.h"

#include <algorithm>
#include <cmath>

namespace ringside {

const EvaluationRow* firstWithAccuracy(std::span<const EvaluationRow> rows, double accuracy) {
    const auto found = std::ranges::find_if(
        rows, [accuracy](const EvaluationRow& row) { return row.testAccuracy >= accuracy; });
    return found == rows.end() ? nullptr : &*found;
}

bool isGuessing(const Scenario& scenario, double accuracy) {
    constexpr double margin = 0.02; // test sets are only roughly balanced
    const double guessing = 1.0 / std::max(2, scenario.model.layers.back());
    return accuracy <= guessing + std::min(margin, guessing / 5);
}

Step stepsTrained(const EvaluationRow& row, const RunRow& run) {
    return std::llround(row.epochsTrained() * static_cast<double>(run.stepsPerEpoch));
}

void requireMeasured(const TrainingTarget& target, const Scenario& scenario) {
    if (target.kind == TrainingTarget::Kind::TestAccuracy && isRegression(scenario))
        throw ScenarioError("target.test_accuracy", phrase("does not apply to a regression"));
    if (target.kind == TrainingTarget::Kind::SquaredGradientNorm && !measuresDrift(scenario))
        throw ScenarioError("target.squared_gradient_norm",
            phrase("is measured only for eager-SGD with plain SGD, divisor=workers and one step "
                   "per round; a full quorum gives synchronous SGD"));
}

std::optional<TargetReached> whenReached(const RunResult& result, const TrainingTarget& target) {
    const std::vector<EagerRound>& rounds = result.eagerRounds;
    if (target.kind == TrainingTarget::Kind::SquaredGradientNorm) {
        const std::optional<Step> count
            = result.eager ? result.eager->roundsToSquaredNorm(target.value) : std::nullopt;
        if (!count || *count > std::ssize(rounds))
            return std::nullopt;
        return TargetReached{
            *count, *count > 0 ? rounds[static_cast<std::size_t>(*count - 1)].delivered : Time{}};
    }
    const EvaluationRow* row = firstWithAccuracy(result.evaluations, target.value);
    if (!row)
        return std::nullopt;
    if (result.eager) // the evaluated worker may have the result before the last one does
        return TargetReached{
            std::ranges::count_if(
                rounds, [row](const EagerRound& round) { return round.trigger < row->at; }),
            row->at};
    const bool isLast
        = row == &result.evaluations.back() && result.end.outcome == Outcome::Finished;
    return TargetReached{isLast ? result.run.steps : stepsTrained(*row, result.run), row->at};
}

void evaluateBySteps(Scenario& scenario) {
    constexpr Step evaluationsPerEpoch = 5, assumedSamples = 5000;
    const Step epoch = stepsPerEpoch(scenario, knownSampleCount(scenario).value_or(assumedSamples));
    if (!scenario.training.evaluateEverySteps)
        scenario.training.evaluateEverySteps
            = static_cast<int>(std::max<Step>(1, epoch / evaluationsPerEpoch));
}

} // namespace ringside
