// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/run_metrics.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/whole_epoch.h"

#include <algorithm>

namespace ringside {

namespace {

std::int64_t gradientsOf(const RunResult& result) {
    return finishedGradients(result.appliedGradients, result.accounts, result.changes,
        result.ended ? std::optional(result.end) : std::nullopt);
}

Step completedSteps(const RunResult& result, std::int64_t gradients) {
    if (!result.stepEnds.empty())
        return std::ssize(result.stepEnds);
    const bool finished = result.ended && result.end.outcome == Outcome::Finished;
    if (finished && !hasSampleEpochs(result.scenario))
        return result.run.steps;
    if (result.eager)
        return result.eager->rounds();
    return isEager(result.scenario.architecture.kind) && result.lastRound
        ? result.lastRound->step + 1
        : gradients / std::max(1, result.scenario.cluster.workers);
}

/// A synchronous run that ended early has spent time on a step that it did not complete.
const RoundRow* lastRoundOfCutRun(const RunResult& result) {
    const bool finished = result.ended && result.end.outcome == Outcome::Finished;
    return !finished && result.lastRound && isSynchronous(result.scenario.architecture.kind)
        ? &*result.lastRound
        : nullptr;
}

double meanStepSeconds(const RunResult& result, Step steps) {
    if (const std::vector<Time>& ends = result.stepEnds; !ends.empty())
        return scriptStepSeconds(ends.front(), ends.back(), ends.size());
    if (const RoundRow* last = lastRoundOfCutRun(result))
        return last->end.seconds() / static_cast<double>(last->step + 1);
    return steps > 0 ? result.end.cluster.seconds() / static_cast<double>(steps) : 0;
}

double epochSecondsOf(const RunResult& result, const RunMetrics& metrics) {
    const Scenario& scenario = result.scenario;
    if (result.ended && result.end.outcome == Outcome::Finished)
        return epochSecondsOfRun(
            scenario, result.run, result.end, result.epochs, metrics.gradients);
    if (const double seconds = epochSeconds(scenario, result.run, result.onlyPhase); seconds > 0)
        return seconds;
    const double steps = static_cast<double>(metrics.gradients) / scenario.cluster.workers;
    return static_cast<double>(result.run.stepsPerEpoch)
        * (hasSampleEpochs(scenario) && steps > 0 ? result.end.cluster.seconds() / steps
                                                  : metrics.stepSeconds);
}

} // namespace

double scriptStepSeconds(Time firstEnd, Time lastEnd, std::size_t steps) {
    return steps > 1 ? (lastEnd - firstEnd).seconds() / static_cast<double>(steps - 1)
                     : firstEnd.seconds();
}

RunMetrics runMetrics(const RunResult& result) {
    const Scenario& scenario = result.scenario;
    RunMetrics metrics;
    metrics.gradients = gradientsOf(result);
    if (result.eager) // a worker can die after contributing a gradient and before reporting it
        metrics.gradients = std::max(metrics.gradients, result.eager->ledger().produced);
    metrics.samples = samplesOfGradients(scenario, metrics.gradients);
    metrics.steps = completedSteps(result, metrics.gradients);
    metrics.samplesPerSecond = samplesPerSecond(scenario, metrics.gradients, result.end.cluster);
    metrics.stepSeconds = meanStepSeconds(result, metrics.steps);
    if (const std::optional<TransformerSettings>& model = scenario.model.transformer;
        model && metrics.stepSeconds > 0)
        metrics.tokensPerSecond
            = static_cast<double>(globalBatch(scenario)) * model->sequence / metrics.stepSeconds;
    metrics.epochSeconds = epochSecondsOf(result, metrics);
    metrics.wholeEpochSeconds
        = metrics.epochSeconds * wholeEpochFactor(scenario, result.run.samples);
    if (metrics.epochSeconds > 0)
        metrics.epochs = result.end.cluster.seconds() / metrics.epochSeconds;
    return metrics;
}

double bytesPerStep(const RunResult& result, const NodeAccount& account, Step steps) {
    if (const std::optional<SteadyStateTotals>& steady = result.steadyState)
        return steady->bytesSent(account) / static_cast<double>(steady->steps());
    return account.bytesSent.value / static_cast<double>(std::max<Step>(1, steps));
}

std::string incompleteTotalsReason(const RunResult& result) {
    if (!result.ended)
        return "The run file is incomplete: totals cover only the recorded part of the run.";
    if (const ScriptTrace* script = scriptOf(result.scenario); script && script->isTruncated)
        return "The script was too long for a run file: totals cover only its first steps.";
    const bool stepsMissing = result.end.outcome == Outcome::Finished
        && isSynchronous(result.scenario.architecture.kind)
        && result.appliedGradients < result.run.steps * result.scenario.cluster.workers;
    const bool rowsMissing = stepsMissing || gradientsOf(result) > result.appliedGradients
        || std::ranges::any_of(
            result.accounts, [](const NodeAccount& account) { return account.droppedEvents > 0; })
        || std::ranges::any_of(result.notes, [](const NoteRow& note) {
               return note.topic == Topic::RowsLost || note.topic == Topic::Thinned
                   || note.topic == Topic::Summarised || note.topic == Topic::NotRecorded;
           });
    if (rowsMissing)
        return "The run file is incomplete: some rows were not recorded, so wait times and "
               "gradient counts may be inexact.";
    // Only an emulated fault lets a node report before its process ends.
    const bool diedUnannounced
        = std::ranges::any_of(result.changes, [&](const ChangeEvent& change) {
              return change.action == ChangeAction::Depart && change.ending != Ending::Unready
                  && (change.ending != Ending::Fault || result.run.kind == RunKind::Measured);
          });
    return diedUnannounced ? "A process ended before it reported its last events, so its totals "
                             "may be too low."
                           : "";
}

} // namespace ringside
