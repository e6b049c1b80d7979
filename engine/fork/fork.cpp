// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/fork/fork.h"

#include "engine/compare/scenario_differences.h"
#include "engine/fork/fork_weights.h"
#include "engine/results/data_check.h"
#include "engine/results/run_journal.h"
#include "engine/scenario/adaptation/typed_edit.h"
#include "engine/scenario/planned_changes.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/strategies/optimizer.h"
#include "engine/trace/setting_changes.h"

#include <algorithm>
#include <filesystem>
#include <functional>
#include <set>

namespace ringside {

namespace {

/// Whether a fault lasts, and so still holds at a fork after it.
bool lasts(const PlannedFault& fault) {
    return fault.action == FaultAction::Slow || fault.action == FaultAction::Cut;
}

/// Whether `later` ends or replaces what `fault` does.
bool supersedes(const PlannedFault& later, const PlannedFault& fault) {
    if (later.node != fault.node || later.peer != fault.peer)
        return false;
    return fault.action == FaultAction::Slow ? later.action == FaultAction::Slow
                                             : later.action == FaultAction::Heal;
}

/// Faults at their place counted from the fork: what is over is left out, what lasts begins at
/// once.
std::vector<PlannedFault> faultsFrom(const std::vector<PlannedFault>& faults, Step round, Time at) {
    std::vector<PlannedFault> before, after;
    for (PlannedFault fault : faults) {
        const bool byStep = fault.step.has_value();
        const bool over = byStep ? *fault.step < round : *fault.clusterS < at.seconds();
        if (over)
            std::erase_if(before, [&](const auto& earlier) { return supersedes(fault, earlier); });
        if (byStep)
            fault.step = std::max<Step>(0, *fault.step - round);
        else
            fault.clusterS = std::max(0.0, *fault.clusterS - at.seconds());
        if (!over)
            after.push_back(fault);
        else if (lasts(fault) && !(fault.action == FaultAction::Slow && fault.factor == 1))
            before.push_back(fault);
    }
    before.insert(before.end(), after.begin(), after.end());
    return before;
}

/// Changes before the fork become initial settings, so that a fork's own settings replace them.
/// Later planned changes are timed from the fork.
Scenario withChangesFrom(Scenario parent, const ForkSource& source) {
    std::vector<ChangeEvent> before = source.changes;
    std::erase_if(before, [&](const ChangeEvent& change) {
        return change.at > source.at || change.action != ChangeAction::Set;
    });
    repeatChanges(parent, before);
    const auto isPast = [&](const PlannedChange& change) {
        return Time::fromSeconds(change.clusterS) <= source.at;
    };
    std::vector<PlannedChange> later = parent.changes;
    std::erase_if(later, isPast);
    std::erase_if(parent.changes, std::not_fn(isPast));
    parent = settingsOverTime(parent).back();
    for (PlannedChange& change : later)
        change.clusterS -= source.at.seconds();
    parent.changes = std::move(later);
    return parent;
}

void requireRound(const ForkSource& source, Step round) {
    if (round >= 0 && round <= source.rounds)
        return;
    throw ScenarioError("round",
        "must be from 0 to " + std::to_string(source.rounds) + ", the number of steps that "
            + std::filesystem::path(source.path).filename().string() + " contains, got "
            + std::to_string(round));
}

void requireSameTraining(const Scenario& parent, const Scenario& fork) {
    const auto refuse = [](const char* path, const char* why) {
        throw ScenarioError(path, std::string("cannot change in a fork: ") + why);
    };
    if (fork.model != parent.model)
        refuse("model", "training continues from the original run's weights");
    if (fork.data != parent.data)
        refuse("data", "training continues with the remaining samples of the original run's epoch");
    if (fork.seed != parent.seed)
        refuse("seed", "training must keep the original run's sample order");
}

/// Whether every replica gets the same samples in every step.
bool hasSameBatches(const Scenario& parent, const Scenario& fork) {
    return replicaCount(fork) == replicaCount(parent) && globalBatch(fork) == globalBatch(parent);
}

const char* fieldThatChangesBatches(const Scenario& parent, const Scenario& fork) {
    if (fork.cluster.workers != parent.cluster.workers)
        return "cluster.workers";
    if (fork.training.batch != parent.training.batch)
        return "training.batch";
    if (fork.training.accumulationSteps != parent.training.accumulationSteps)
        return "training.accumulation_steps";
    return fork.architecture.kind == parent.architecture.kind ? "architecture.data_parallel"
                                                              : "architecture.kind";
}

/// Steps of training before the fork, counted in its own: another global batch makes other steps,
/// and can begin only where an epoch ends.
Step firstStepOf(
    const Scenario& parent, const Scenario& fork, Step before, const ForkSource& source) {
    if (hasSameBatches(parent, fork))
        return before;
    const Step perEpoch = source.run.stepsPerEpoch;
    if (const Step into = before % perEpoch; into != 0 && !hasSampleEpochs(parent)) {
        const Step origin = source.run.fork ? source.run.fork->firstStep : 0;
        const Step earlier = before - into - origin, later = earlier + perEpoch;
        const bool isLater = later <= source.rounds;
        std::string places;
        if (earlier >= 0 && isLater)
            places = "s are " + std::to_string(earlier) + " and " + std::to_string(later);
        else if (earlier >= 0 || isLater)
            places = " is " + std::to_string(isLater ? later : earlier);
        throw ScenarioError(fieldThatChangesBatches(parent, fork),
            "can change only at an epoch boundary, because each sample is used once per epoch"
                + (places.empty() ? std::string() : "; the nearest such step" + places));
    }
    const Step own = stepsPerEpoch(fork, source.run.samples);
    if (own < 1)
        throw ScenarioError("training.batch",
            "the global batch (batch size times workers) exceeds the number of samples; use a "
            "smaller batch or fewer workers");
    return before / perEpoch * own;
}

void setLength(Scenario& fork, const ForkRequest& request, Step firstStep, std::int64_t samples) {
    if (request.steps) {
        if (*request.steps < 1)
            throw ScenarioError("steps", "must be 1 or more");
        fork.training.steps = firstStep + *request.steps;
    }
    if (totalSteps(fork, samples) <= firstStep)
        throw ScenarioError(
            "round", "the original scenario ends at this step; use --steps to train further");
}

/// Gradients that count as finished after this many rounds of the parent.
std::int64_t gradientsBefore(const ForkSource& source, Step round) {
    const auto& rounds = source.sampleRounds;
    const auto next = std::ranges::lower_bound(rounds, round, {}, &RoundRow::step);
    if (next != rounds.begin())
        return std::prev(next)->totalGradients;
    return (round + (source.run.fork ? source.run.fork->firstStep : 0))
        * source.scenario.cluster.workers;
}

/// Sets where in the training a fork after `round` rounds starts, and returns its scenario with the
/// final length.
Scenario positionFork(Scenario fork, const ForkSource& source, const ForkRequest& request,
    Step round, TrainingStart& start) {
    const Scenario& parent = source.scenario;
    const int workers = parent.cluster.workers;
    const std::int64_t gradients = gradientsBefore(source, round);
    start.step = firstStepOf(parent, fork, gradients / workers, source);
    if (hasSampleEpochs(fork) && hasSameBatches(parent, fork))
        start.extraGradients = gradients % workers;
    // training.steps counts rounds, of which the parent has done more than start.step.
    if (hasSampleEpochs(parent) && !isFederated(parent.architecture) && fork.training.steps)
        *fork.training.steps
            += start.step - round - (source.run.fork ? source.run.fork->firstStep : 0);
    setLength(fork, request, start.step, source.run.samples);
    return fork;
}

std::string changesText(const Scenario& parent, const Scenario& fork) {
    std::string text;
    for (const ScenarioDifference& difference : scenarioDifferences(parent, fork))
        text += (text.empty() ? "" : "\n") + difference.text();
    return text;
}

/// What was done to the parent before the fork, and does not come along: a fork begins with all its
/// workers.
std::string leftBehind(const ForkSource& source) {
    std::string text;
    std::set<Rank> dead;
    for (const ChangeEvent& change : source.changes) {
        if (change.at > source.at)
            continue;
        if (change.action == ChangeAction::Depart)
            dead.insert(change.node);
        else if (change.action == ChangeAction::Restart)
            dead.erase(change.node);
    }
    for (const Rank rank : dead)
        text
            += '\n' + nodeName(rank, source.scenario.cluster.workers) + ", which had died, rejoins";
    return text;
}

/// Adam and AdamW can continue with each other's state. SGD's momentum is of another kind.
void dropForeignOptimizerState(const Scenario& fork, RoundWeights& weights) {
    std::vector<float>& state = weights.start.velocity;
    if (state.empty() || optimizerSlots(fork.training) == 0
        || state.size() == serializedStateSize(fork.training, parameterCount(fork.model.layers)))
        return;
    state.clear();
    weights.source += "; the new optimizer starts with an empty state";
}

/// A cosine schedule always reaches 0 at the end of the run, so a new length changes the rate.
std::string scheduleChange(const Scenario& parent, const Scenario& fork, std::int64_t samples) {
    const auto isCosine = [](const Scenario& scenario) {
        return scenario.training.learningRateSchedule == LearningRateSchedule::Cosine;
    };
    const Step before = totalSteps(parent, samples), now = totalSteps(fork, samples);
    if (!isCosine(parent) || !isCosine(fork) || !hasSameBatches(parent, fork) || before == now)
        return {};
    return "\nthe cosine schedule ends at step " + std::to_string(now) + " instead of "
        + std::to_string(before);
}

} // namespace

Fork prepareFork(const ForkRequest& request, const std::function<bool()>& keepGoing) {
    const ForkSource source = readForkSource(request.record, request.round);
    requireRound(source, request.round);
    if (const std::string change = dataChangeSince(source.path, source.scenario.data);
        !change.empty())
        throw FileError("Cannot fork: " + change + ". Restore the data, or start a new run.");
    Scenario parent = source.scenario;
    parent.faults = faultsFrom(parent.faults, request.round, source.at);
    parent = withChangesFrom(std::move(parent), source);
    Fork fork;
    if (request.applySettings)
        fork.scenario = request.applySettings(parent);
    else
        fork.scenario
            = request.settings.empty() ? parent : withForkSettings(parent, {request.settings});
    requireSameTraining(parent, fork.scenario);
    // Refused before anything is computed, and again for the round whose weights there are.
    TrainingStart asked;
    positionFork(fork.scenario, source, request, request.round, asked);
    RoundWeights weights = weightsAt(source, request.round, keepGoing);
    fork.scenario = positionFork(fork.scenario, source, request, weights.round, weights.start);
    if (auto faults = validate(fork.scenario); !faults.empty())
        throw ScenarioError(std::move(faults));
    dropForeignOptimizerState(fork.scenario, weights);
    std::string changes = changesText(parent, fork.scenario)
        + scheduleChange(parent, fork.scenario, source.run.samples) + leftBehind(source);
    if (changes.starts_with('\n'))
        changes.erase(0, 1);
    fork.start.origin = {std::filesystem::absolute(request.record).string(), source.run.startedAt,
        weights.round, weights.start.step, sha256Of(weights.start.weights), weights.source,
        std::move(changes)};
    fork.start.training = std::make_shared<TrainingStart>(std::move(weights.start));
    if (fork.scenario.training.batch == parent.training.batch) {
        fork.batchSeconds = source.run.calibratedComputeS;
        fork.batchSource = source.run.calibrationSource + " ("
            + std::filesystem::path(request.record).filename().string() + ")";
    }
    return fork;
}

std::string forkText(const RunRow& run) {
    if (!run.fork)
        return {};
    std::string text = "forked from "
        + std::filesystem::path(run.fork->parentFile).filename().string() + " at step "
        + std::to_string(run.fork->round);
    std::string changes = run.fork->changes;
    for (std::size_t at = changes.find('\n'); at != std::string::npos; at = changes.find('\n', at))
        changes.replace(at, 1, "; ");
    return text + (changes.empty() ? " with the same settings" : ": " + changes);
}

} // namespace ringside
