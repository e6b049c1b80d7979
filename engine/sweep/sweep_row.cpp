// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/export/export_table.h"
#include "engine/prediction/epoch_estimate.h"
#include "engine/prediction/estimator.h"
#include "engine/record/deprecated_names.h"
#include "engine/record/schema.h"
#include "engine/results/metric_table.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/sweep/sweep_migration.h"
#include "engine/sweep/sweep_table.h"
#include "engine/trace/drift.h"
#include "engine/trace/waits.h"

#include <algorithm>
#include <array>

namespace ringside {

namespace {

/// The columns after point, repeat and the varied fields, in their order.
const std::vector<std::string> resultColumns{"outcome", "reason", "kind", "architecture", "workers",
    "servers", "batch", "seed", "steps", "step_s", "epoch_s", "whole_epoch_s", "samples_per_s",
    "cluster_s", "wall_s", "compute_s", "exposed_communication_s", "wait_s", "wait_straggler_s",
    "wait_link_s", "wait_hub_s", "wait_barrier_s", "wait_unexplained_s", "bytes_step_worker",
    "train_loss", "test_loss", "test_accuracy", "corrected_epoch_s", "printed_epoch_s",
    "weights_sha256", "record", "samples_processed", "model_epoch_s", "model_source"};

/// Sums over the workers of a run.
struct WorkerSums {
    double compute = 0, exposed = 0, wait = 0;
    double bytes = 0; ///< per step
    std::array<double, waitCauseCount> causes{};
};

WorkerSums sumsOf(const RunResult& result, Step steps) {
    WorkerSums sums;
    for (const NodeAccount& account : result.accounts) {
        if (account.node >= result.scenario.cluster.workers)
            continue;
        sums.compute += account.compute.seconds();
        sums.exposed += account.exposedCommunication.seconds();
        sums.wait += account.wait.seconds();
        sums.bytes += bytesPerStep(result, account, steps);
        const auto rank = static_cast<std::size_t>(account.node);
        for (std::size_t cause = 0; rank < result.waits.size() && cause < sums.causes.size();
             ++cause)
            sums.causes[cause] += result.waits[rank][cause].seconds();
    }
    return sums;
}

std::string metricCell(Metric metric, const RunResult& result, const RunMetrics& metrics) {
    const std::optional<double> value = metricValue(metric, result.scenario, metrics);
    return !value                   ? ""
        : metric == Metric::Samples ? std::to_string(metrics.samples)
                                    : decimal(*value);
}

void addTimes(std::vector<std::string>& row, const RunResult& result, const RunMetrics& metrics) {
    const WorkerSums sums = sumsOf(result, metrics.steps);
    const double cluster = result.end.cluster.seconds();
    const int workers = result.scenario.cluster.workers;
    for (const Metric metric :
        {Metric::StepTime, Metric::EpochTime, Metric::WholeEpochTime, Metric::SampleRate})
        row.push_back(
            cluster > 0 || metric != Metric::SampleRate ? metricCell(metric, result, metrics) : "");
    row.push_back(decimal(cluster));
    row.push_back(result.run.kind != RunKind::Simulated ? decimal(result.end.wallS) : "");
    for (const double seconds : {sums.compute, sums.exposed, sums.wait})
        row.push_back(decimal(seconds / workers));
    for (std::size_t cause = 0; cause < sums.causes.size(); ++cause)
        if (WaitCause(cause) != WaitCause::Bubble && WaitCause(cause) != WaitCause::Compute)
            row.push_back(decimal(sums.causes[cause] / workers));
    row.push_back(decimal(sums.bytes / workers));
}

void addQuality(std::vector<std::string>& row, const RunResult& result) {
    if (result.evaluations.empty())
        return row.resize(row.size() + 3);
    const EvaluationRow& last = result.evaluations.back();
    for (const double value : {last.trainLoss, last.testLoss, last.testAccuracy})
        row.push_back(decimal(value));
}

void addLateRounds(std::vector<std::string>& row, const RunResult& result) {
    if (!result.eager)
        return row.resize(row.size() + 2);
    std::int64_t longest = 0;
    for (Rank worker = 0; worker < result.scenario.cluster.workers; ++worker)
        longest = std::max(longest, result.eager->longestLateStreak(worker));
    row.push_back(std::to_string(longest));
    const std::optional<std::int32_t> delay = result.eager->delayBound();
    row.push_back(delay ? std::to_string(*delay) : "");
}

void addEagerResults(std::vector<std::string>& row, const RunResult& result) {
    if (!result.eager)
        return row.resize(row.size() + 3);
    row.push_back(decimal(result.eager->ledger().neverAppliedShare()));
    const DriftBounds bounds = driftBounds(result.scenario, *result.eager);
    const bool applies = !result.drift.empty() && driftGap(*result.eager) == DriftGap::None;
    for (const double bound : {bounds.printed(), bounds.safe()})
        row.push_back(applies && bound > 0 ? decimal(largestDrift(result.drift) / bound) : "");
}

void addTarget(std::vector<std::string>& row, const SweepPlan& plan, const RunResult& result) {
    const std::optional<TargetReached> reached
        = plan.target ? whenReached(result, *plan.target) : std::nullopt;
    row.push_back(reached ? std::to_string(reached->rounds) : "");
    row.push_back(reached ? decimal(reached->at.seconds()) : "");
}

/// A run on shaped links has few steps, so its rates are those after start-up.
RunMetrics rowMetrics(const RunResult& result) {
    RunMetrics metrics = runMetrics(result);
    if (result.run.shapedEpochS > 0 && metrics.wholeEpochSeconds > 0) {
        const double ratio = result.run.shapedEpochS / metrics.wholeEpochSeconds;
        metrics.wholeEpochSeconds = result.run.shapedEpochS;
        metrics.epochSeconds *= ratio;
        metrics.stepSeconds *= ratio;
        metrics.samplesPerSecond /= ratio;
    }
    return metrics;
}

void addShaping(std::vector<std::string>& row, const RunRow& run) {
    if (!run.hasShapedLinks())
        return row.resize(row.size() + 4);
    row.push_back(decimal(run.shapingSlowdown));
    row.push_back(run.shapedEpochS > 0 ? decimal(run.shapedModelEpochS) : "");
    row.emplace_back(run.hostBusy ? "1" : "0");
    row.emplace_back(run.disturbance == Disturbance::None
            ? ""
            : disturbanceIds[static_cast<std::size_t>(run.disturbance)]);
}

} // namespace

std::vector<std::string> sweepColumns(const SweepPlan& plan) {
    std::vector<std::string> columns{"run", "repeat"};
    for (const SweepAxis& axis : plan.axes)
        columns.push_back(axis.path);
    columns.insert(columns.end(), resultColumns.begin(), resultColumns.end());
    for (const DeprecatedCell& cell : deprecatedRunCells({}))
        columns.emplace_back(cell.column);
    columns.emplace_back("wait_bubble_s"); // last, so that no earlier column moves
    columns.insert(columns.end(),
        {"wait_compute_s", lateStreakColumn, stalenessColumn, "tokens_per_s", "memory_verdict",
            neverAppliedColumn, driftColumn, safeDriftColumn, targetRoundsColumn, targetTimeColumn,
            slowdownColumn, shapedModelColumn, hostBusyColumn, disturbanceColumn});
    return columns;
}

std::vector<std::string> sweepRow(
    const SweepPlan& plan, const SweepPoint& point, const RunResult& result) {
    const Scenario& scenario = point.scenario;
    const RunMetrics metrics = rowMetrics(result);
    std::vector<std::string> row{std::to_string(point.number), std::to_string(point.repeat)};
    row.insert(row.end(), point.values.begin(), point.values.end());
    row.emplace_back(outcomeIds[static_cast<std::size_t>(result.end.outcome)]);
    row.push_back(reasonOf(result));
    row.emplace_back(runKindIds[static_cast<std::size_t>(result.run.kind)]);
    row.push_back(scenario.python ? "python:" + scenario.python->fileName
                                  : std::string(wordOf(scenario.architecture.kind)));
    for (const std::int64_t number : {std::int64_t(scenario.cluster.workers),
             std::int64_t(serverCount(scenario)), std::int64_t(scenario.training.batch)})
        row.push_back(std::to_string(number));
    if (!supports(scenario, Capability::Samples))
        row.back().clear();
    row.push_back(std::to_string(scenario.seed));
    row.push_back(std::to_string(metrics.steps));
    addTimes(row, result, metrics);
    addQuality(row, result);
    const auto input = modelInputOfRun(result.scenario, result.run, result.host);
    const auto model = input && supports(scenario, Capability::Epochs)
        ? estimateWithChanges(*input, result.changes, metrics.epochs)
        : std::nullopt;
    row.push_back(model ? decimal(model->formula.corrected.epochSeconds) : "");
    row.push_back(
        model && model->formula.printed ? decimal(model->formula.printed->epochSeconds) : "");
    row.push_back(result.end.weightsSha256);
    row.push_back(point.file);
    row.push_back(metricCell(Metric::Samples, result, metrics));
    row.push_back(model ? decimal(model->epoch.epochSeconds) : "");
    row.emplace_back(model ? estimateSourceId(model->source) : "");
    for (const DeprecatedCell& cell : deprecatedRunCells(result.v1Timing))
        row.push_back(deprecatedCellText(cell));
    for (const WaitCause cause : {WaitCause::Bubble, WaitCause::Compute})
        row.push_back(decimal(sumsOf(result, metrics.steps).causes[static_cast<std::size_t>(cause)]
            / scenario.cluster.workers));
    addLateRounds(row, result);
    row.push_back(metricCell(Metric::TokenRate, result, metrics));
    row.emplace_back(memoryVerdictId(scenario));
    addEagerResults(row, result);
    addTarget(row, plan, result);
    addShaping(row, result.run);
    return row;
}

} // namespace ringside
