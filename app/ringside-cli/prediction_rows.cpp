// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/prediction_rows.h"

#include "app/ringside-cli/messages.h"
#include "engine/data/dataset.h"
#include "engine/prediction/estimator.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/transformer/transformer_memory.h"

#include <algorithm>

namespace ringside {

namespace {

PredictedRow predictedRow(const Scenario& variant, std::int64_t samples,
    const Calibration& calibration, const EstimateOptions& options) {
    requireOneStep(variant, samples);
    const ModelInput input
        = modelInput(withHostLink(variant, calibration), samples, calibration.seconds);
    const EpochEstimate estimate = estimateEpoch(input, options);
    PredictedRow row{estimate.formula, estimate};
    row.calculation = calculationOf(input, estimate);
    row.overlaps = variant.architecture.overlap != Overlap::None;
    row.globalBatch = globalBatch(variant);
    row.scenario = variant;
    if (const std::optional<MemoryExcess> excess = memoryExcess(variant))
        row.notes.push_back("Out of memory: " + memoryExcessText(*excess));
    if (const ParallelGrid grid = gridOf(variant); splitsModel(row.architecture))
        row.notes.push_back("Layout with " + std::to_string(row.workers) + " workers: d = "
            + std::to_string(grid.replicas) + ", p = " + std::to_string(grid.stages) + ", t = "
            + std::to_string(grid.tensorRanks) + ", m = " + std::to_string(grid.microbatches)
            + "; global batch " + std::to_string(row.globalBatch) + '.');
    if (!row.model.formulaLimit.empty())
        row.notes.insert(row.notes.begin(), std::string(row.model.formulaLimit));
    return row;
}

/// Words the obstacle without the architecture and worker count, so that rows can share it.
Fault sharedReason(const Scenario& scenario, ArchitectureKind kind, const Fault& obstacle) {
    const bool hasNodes = scenario.cluster.gpusPerNode.has_value();
    if (splitsModel(kind) && scenario.cluster.gradientBytes)
        return {
            "cluster.gradient_bytes", "gives only the model's size, but a split needs its layers"};
    if (obstacle.path != "cluster.workers" && obstacle.path != "cluster.racks"
        && obstacle.path != "cluster.gpus_per_node")
        return obstacle;
    const std::string path = hasNodes ? "cluster.gpus_per_node" : "cluster.racks";
    if (!spansRacks(kind))
        return {path,
            "only " + idsWithFeature(SpansRacks) + " support "
                + (hasNodes ? "several multi-GPU nodes; pass --gpus-per-node 1"
                            : "racks; pass --set racks=1")
                + ", or --architecture KIND"};
    return {path,
        hasNodes ? "the workers must fill whole nodes of "
                + std::to_string(*scenario.cluster.gpusPerNode) + " GPUs"
                 : "the workers must be a multiple of the " + std::to_string(scenario.cluster.racks)
                + " racks"};
}

void addStepsWithoutOverlap(std::vector<PredictedRow>& rows, std::int64_t samples,
    const Calibration& calibration, const EstimateOptions& options) {
    const auto overlapping = std::ranges::count_if(rows, &PredictedRow::overlaps);
    if (overlapping == 0 || overlapping == std::ssize(rows))
        return;
    for (PredictedRow& row : rows) {
        Scenario plain = row.scenario;
        plain.architecture.overlap = Overlap::None;
        row.stepSecondsWithoutOverlap = row.overlaps
            ? predictedRow(plain, samples, calibration, options).model.stepSeconds
            : row.model.stepSeconds;
    }
}

void addOnce(std::vector<std::string>& list, std::string item) {
    if (std::ranges::count(list, item) == 0)
        list.push_back(std::move(item));
}

} // namespace

PredictedRows predictedRows(const Scenario& scenario, const std::vector<ArchitectureKind>& kinds,
    const std::vector<int>& counts, std::int64_t samples, const Calibration& calibration) {
    const EstimateOptions options{.simulator = limitedSimulator(directSimulator(), budget::table)};
    PredictedRows result;
    for (const ArchitectureKind kind : kinds)
        for (const int workers : counts) {
            Fault obstacle;
            if (const auto variant
                = scalingVariant(scenario, kind, workers, AdaptationScope::Options, &obstacle))
                result.rows.push_back(predictedRow(*variant, samples, calibration, options));
            else
                result.omitted.push_back({kind, workers, sharedReason(scenario, kind, obstacle)});
        }
    addStepsWithoutOverlap(result.rows, samples, calibration, options);
    if (!result.rows.empty())
        return result;
    const OmittedRow& first = result.omitted.front();
    throw ScenarioError(first.reason.path,
        first.reason.sentence + " (" + std::string(architecture(first.kind).id) + " with "
            + std::to_string(first.workers) + " workers)");
}

std::string omissionLines(const std::vector<OmittedRow>& omitted) {
    struct Omission {
        Fault reason;
        std::vector<std::string> kinds, counts;
    };
    std::vector<Omission> groups;
    for (const OmittedRow& row : omitted) {
        auto group = std::ranges::find(groups, row.reason, &Omission::reason);
        if (group == groups.end())
            group = groups.insert(groups.end(), {row.reason, {}, {}});
        addOnce(group->kinds, std::string(architecture(row.kind).id));
        addOnce(group->counts, std::to_string(row.workers));
    }
    const auto joined = [](const std::vector<std::string>& items) {
        std::string text;
        for (const std::string& item : items)
            text += (text.empty() ? "" : ", ") + item;
        return text;
    };
    std::string text;
    for (const Omission& group : groups)
        text += "Omitted: " + joined(group.kinds) + " (workers: " + joined(group.counts) + ").\n  "
            + group.reason.path + ": " + sentence(group.reason.sentence) + '\n';
    return text;
}

} // namespace ringside
