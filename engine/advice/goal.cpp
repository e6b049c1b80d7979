// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/advice.h"

#include "engine/advice/what_if.h"
#include "engine/base/side_by_side.h"
#include "engine/node/node.h"
#include "engine/prediction/budgets.h"
#include "engine/results/training_target.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/workload.h"
#include "engine/simulated/simulate.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

constexpr int fewestEpochs = 6, mostEpochs = 12; ///< of the training that sets the goal

/// Multiplications of all gradients: forward, and twice as many backward.
double workOf(const Scenario& scenario, int epochs) {
    return 3.0 * static_cast<double>(parameterCount(scenario.model.layers)) * epochs
        * static_cast<double>(assumedSampleCount(scenario));
}

/// `until`: ends with the test that has this accuracy.
std::vector<EvaluationRow> trained(
    const Setup& setup, int epochs, const KeepGoing& keepGoing, std::optional<double> until = {}) {
    Scenario scenario = setup.scenario;
    scenario.training.steps.reset();
    scenario.training.epochs = epochs;
    scenario.training.evaluateEveryEpochs = 1;
    scenario.training.evaluateEverySteps.reset();
    SimulateOptions options;
    options.train = true;
    options.causes = false;
    options.measuredSeconds = setup.measuredSeconds;
    options.keepGoing = keepGoing;
    options.untilAccuracy = until;
    const RunResult result = simulate(scenario, options);
    if (keepGoing && !keepGoing())
        throw RunStopped();
    return result.evaluations; // of one that failed, what it had learnt
}

std::optional<Goal> reached(const std::vector<EvaluationRow>& evaluations, double accuracy) {
    const EvaluationRow* row = firstWithAccuracy(evaluations, accuracy);
    if (!row)
        return std::nullopt;
    return Goal{accuracy, row->epoch, row->at.seconds(),
        row == evaluations.data() ? 0 : std::prev(row)->at.seconds()};
}

/// What the training reaches in the end, down to a whole twentieth: single pictures more or less
/// then decide little.
double goalAccuracy(const std::vector<EvaluationRow>& evaluations) {
    double best = 0;
    for (const EvaluationRow& row : evaluations)
        best = std::max(best, row.testAccuracy);
    return std::floor(best * 20) / 20;
}

ArchitectureKind kindOf(const Advised& row) {
    return row.setup.scenario.architecture.kind;
}

/// See Advised::hopeless.
bool isHopeless(const Advised& row, const Advice& advice) {
    if (row.remedy != Remedy::Architecture || isSynchronous(kindOf(row)))
        return false;
    const bool today = isSynchronous(advice.setup.scenario.architecture.kind)
        && advice.epochSeconds <= row.epochSeconds;
    return today || std::ranges::any_of(advice.rows, [&](const Advised& other) {
        return other.remedy == Remedy::Architecture && isSynchronous(kindOf(other))
            && other.epochSeconds <= row.epochSeconds;
    });
}

/// Synchronous architectures of which none learns as the set-up does learn alike among themselves.
bool isOneOfSeveral(const Advised& row) {
    return row.remedy == Remedy::Architecture && isSynchronous(kindOf(row));
}

/// The cluster time of the first epochs of a run.
double secondsOfEpochs(const Setup& setup, int epochs, const KeepGoing& keepGoing) {
    if (epochs < 1)
        return 0;
    Scenario scenario = setup.scenario;
    scenario.training.steps.reset();
    scenario.training.epochs = epochs;
    return epochs
        * simulatedEstimate(scenario, setup.measuredSeconds, keepGoing).epoch.epochSeconds;
}

/// After as many epochs, which take as long as the row says. With planned events, epochs differ.
Goal paced(const Goal& goal, double epochSeconds, const Advised& row, const Advice& advice,
    const KeepGoing& keepGoing) {
    if (!advice.setup.scenario.faults.empty() || !advice.setup.scenario.changes.empty())
        return {goal.accuracy, goal.epochs, secondsOfEpochs(row.setup, goal.epochs, keepGoing),
            secondsOfEpochs(row.setup, goal.epochs - 1, keepGoing)};
    const double factor = row.epochSeconds / epochSeconds;
    return {goal.accuracy, goal.epochs, goal.seconds * factor, goal.lowSeconds * factor};
}

std::optional<Goal> trainedGoal(const Advised& row, const Goal& today, const KeepGoing& keepGoing) {
    return reached(trained(row.setup, 3 * today.epochs, keepGoing, today.accuracy), today.accuracy);
}

/// One that learns as another row does need not train.
std::optional<Goal> goalOf(const Advised& row, const Advice& advice, const KeepGoing& keepGoing) {
    if (!row.goalFromOneSeed)
        return paced(*advice.goal, advice.epochSeconds, row, advice, keepGoing);
    if (row.hopeless)
        return std::nullopt;
    for (const Advised& other : advice.rows)
        if (isOneOfSeveral(row) && isOneOfSeveral(other) && !other.learnsAlike && other.goal)
            return paced(*other.goal, other.epochSeconds, row, advice, keepGoing);
    return trainedGoal(row, *advice.goal, keepGoing);
}

/// Rows that must train whatever the others reach; of those that learn alike the first.
std::vector<Advised*> rowsToTrain(Advice& advice) {
    std::vector<Advised*> rows;
    bool several = false;
    for (Advised& row : advice.rows)
        if (row.goalFromOneSeed && !row.hopeless
            && !(isOneOfSeveral(row) && std::exchange(several, true)))
            rows.push_back(&row);
    return rows;
}

} // namespace

void addGoal(Advice& advice, const KeepGoing& keepGoing) {
    constexpr double mostWork = 5e9; // multiplications: a second or two
    const Scenario& scenario = advice.setup.scenario;
    const int epochs = std::clamp(scenario.training.epochs, fewestEpochs, mostEpochs);
    if (!supports(scenario, Capability::Training) || isRegression(scenario)
        || workOf(scenario, epochs) > mostWork
        || epochs * static_cast<double>(stepsPerEpoch(scenario, assumedSampleCount(scenario)))
                * transfersPerStep(scenario)
            > budget::training)
        return;
    const auto evaluations = trained(advice.setup, epochs, keepGoing);
    const auto goal = reached(evaluations, goalAccuracy(evaluations));
    if (!goal || goal->accuracy <= 0)
        return;
    advice.goal = goal;
    // In these architectures, any change of timing changes the weights.
    const bool timingAffectsTraining
        = isEager(scenario.architecture.kind) || updatesOnArrival(scenario.architecture.kind);
    for (Advised& row : advice.rows) {
        row.hopeless = isHopeless(row, advice);
        row.goalFromOneSeed = !row.learnsAlike || timingAffectsTraining;
    }
    const std::vector<Advised*> first = rowsToTrain(advice);
    sideBySide(
        first.size(),
        [&](std::size_t place) { return trainedGoal(*first[place], *goal, keepGoing); },
        [&](std::size_t place, const std::optional<Goal>& found) { first[place]->goal = found; });
    for (Advised& row : advice.rows)
        if (std::ranges::find(first, &row) == first.end())
            row.goal = goalOf(row, advice, keepGoing);
    rankBy(advice, Ranking::GoalTime);
}

} // namespace ringside
