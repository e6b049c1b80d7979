// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/export/export_table.h"
#include "engine/prediction/epoch_estimate.h"
#include "engine/prediction/estimator.h"
#include "engine/record/schema.h"
#include "engine/results/metric_table.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "engine/sweep/sweep_table.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

/// The columns after the run, the repeat and the varied fields.
const std::vector<std::string>& resultColumns() {
    static const std::vector<std::string> all = [] {
        std::vector<std::string> columns{"outcome", "reason", "kind", "architecture", "seed",
            "record", "weights_sha256", "memory_verdict", "model_source", disturbanceColumn};
        for (const Metric& metric : metricTable())
            if ((metric.outputs & InSweeps) && metric.scope != MetricScope::Sweep)
                columns.emplace_back(metric.id);
        return columns;
    }();
    return all;
}

/// A run on shaped links has few steps, so its rates are those after start-up.
void excludeStartUp(RunMetrics& metrics, const RunRow& run) {
    if (run.shapedEpochS <= 0 || metrics.wholeEpochSeconds <= 0)
        return;
    const double ratio = run.shapedEpochS / metrics.wholeEpochSeconds;
    metrics.wholeEpochSeconds = run.shapedEpochS;
    metrics.epochSeconds *= ratio;
    metrics.stepSeconds *= ratio;
    metrics.samplesPerSecond /= ratio;
}

/// The cells that do not come from the table of results, by column.
std::map<std::string, std::string> textCells(const SweepPoint& point, const RunResult& result) {
    const Scenario& scenario = point.scenario;
    const RunRow& run = result.run;
    std::map<std::string, std::string> cells{
        {"outcome", std::string(outcomeIds[static_cast<std::size_t>(result.end.outcome)])},
        {"reason", reasonOf(result)},
        {"kind", std::string(runKindIds[static_cast<std::size_t>(run.kind)])},
        {"architecture",
            scenario.python ? "python:" + scenario.python->fileName
                            : std::string(wordOf(scenario.architecture.kind))},
        {"seed", std::to_string(scenario.seed)}, {"weights_sha256", result.end.weightsSha256},
        {"record", point.file}, {"memory_verdict", std::string(memoryVerdictId(scenario))}};
    if (run.hasShapedLinks() && run.disturbance != Disturbance::None)
        cells[disturbanceColumn] = disturbanceIds[static_cast<std::size_t>(run.disturbance)];
    return cells;
}

} // namespace

std::string metricCell(const Metric& metric, const MetricSource& source) {
    const std::optional<double> value = metric.valueOf(source);
    return !value                 ? ""
        : metric.traits & IsCount ? std::to_string(std::llround(*value))
                                  : decimal(*value);
}

std::vector<std::string> sweepColumns(const SweepPlan& plan) {
    std::vector<std::string> columns{"run", "repeat"};
    for (const SweepAxis& axis : plan.axes)
        columns.push_back(axis.path);
    columns.insert(columns.end(), resultColumns().begin(), resultColumns().end());
    return columns;
}

std::vector<std::string> sweepRow(
    const SweepPlan& plan, const SweepPoint& point, const RunResult& result) {
    MetricSource source = metricSource(result);
    excludeStartUp(source.metrics, result.run);
    if (plan.target)
        source.reachedTarget = whenReached(result, *plan.target);
    std::map<std::string, std::string> cells = textCells(point, result);
    const auto input = modelInputOfRun(result.scenario, result.run, result.host);
    if (const auto model = input && supports(point.scenario, Capability::Epochs)
            ? estimateWithChanges(*input, result.changes, source.metrics.epochs)
            : std::nullopt) {
        cells["model_source"] = estimateSourceId(model->source);
        source.modelEpochSeconds = model->epoch.epochSeconds;
        source.correctedEpochSeconds = model->formula.corrected.epochSeconds;
        if (model->formula.printed)
            source.publishedEpochSeconds = model->formula.printed->epochSeconds;
    }
    for (const Metric& metric : metricTable())
        if (metric.outputs & InSweeps)
            cells[std::string(metric.id)] = metricCell(metric, source);
    if (result.run.kind == RunKind::Simulated)
        cells.erase("wall_s");
    if (result.end.cluster <= Time{})
        cells.erase("samples_per_s");

    std::vector<std::string> row{std::to_string(point.number), std::to_string(point.repeat)};
    row.insert(row.end(), point.values.begin(), point.values.end());
    for (const std::string& column : resultColumns())
        row.push_back(std::move(cells[column]));
    return row;
}

} // namespace ringside
