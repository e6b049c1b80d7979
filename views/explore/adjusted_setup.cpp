// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/adjusted_setup.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/allreduce_table.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/transformer/transformer_validation.h"
#include "engine/scenario/workload.h"
#include "views/portable/scenario/layout_table.h"
#include "views/portable/scenario/setup_summary.h"
#include "views/portable/words/fault_text.h"
#include "views/portable/words/number_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

struct AdjustmentText {
    Q_DECLARE_TR_FUNCTIONS(AdjustedSetup)
};

QString layoutNote(const Scenario& scenario) {
    const ParallelGrid grid = gridOf(scenario);
    return AdjustmentText::tr("Layout (data × pipeline × tensor): %1 × %2 × %3. Micro-batches: %4. "
                              "Global batch: %5.")
        .arg(grid.replicas)
        .arg(grid.stages)
        .arg(grid.tensorRanks)
        .arg(grid.microbatches)
        .arg(countText(globalBatch(scenario)));
}

QStringList tableWarnings(const Scenario& scenario) {
    const std::optional<AllreduceTable>& table = scenario.cluster.allreduceTable;
    if (!table)
        return {};
    const AllreduceTableLimits limits = allreduceTableLimits(scenario);
    if (limits.unused)
        return {AdjustmentText::tr("The measured allreduce times have no effect: they apply only "
                                   "to uncompressed ring allreduces.")};
    QStringList notes{
        AdjustmentText::tr("Allreduce times measured with %1 workers replace the network settings.")
            .arg(table->workers)};
    if (limits.otherWorkerCount)
        notes << AdjustmentText::tr("Times for other worker counts are scaled and can be far off.");
    if (limits.bytesBelow)
        notes << AdjustmentText::tr(
            "An allreduce of %1 is below the table and takes its first time.")
                     .arg(bytesText(*limits.bytesBelow));
    if (limits.bytesAbove)
        notes << AdjustmentText::tr(
            "An allreduce of %1 is above the table, so its time is extrapolated.")
                     .arg(bytesText(*limits.bytesAbove));
    return notes;
}

} // namespace

Scenario asTimingStudy(const Setup& setup) {
    constexpr std::int64_t assumedSteps = 10;
    Scenario scenario = setup.scenario;
    const std::int64_t samples = assumedSampleCount(scenario), perStep = globalBatch(scenario);
    scenario.data = {.samples = samples < perStep ? assumedSteps * perStep : samples};
    scenario.cluster.emulate = true;
    if (scenario.cluster.compute.kind == ComputeKind::Measured)
        scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = setup.measuredSeconds};
    return scenario;
}

Scenario animatedScenario(const Setup& setup) {
    Scenario scenario = asTimingStudy(setup);
    clearPlans(scenario);
    const bool local = hasLocalSteps(scenario.architecture.kind);
    scenario.training.steps = local                ? 2 * scenario.architecture.period
        : supports(scenario, Capability::GpuCosts) ? 2
                                                   : 5;
    return scenario;
}

AdjustedSetup adjustedSetup(const Setup& requested, ArchitectureKind kind, PathSet edited) {
    AdjustedSetup result;
    if (splitsModel(kind) && requested.scenario.cluster.gradientBytes) {
        result.notes << AdjustmentText::tr(
            "Pipeline and tensor parallelism need the model's layers, not just a "
            "gradient size. Ring allreduce is shown instead.");
        kind = ArchitectureKind::Ring;
    }
    if (supports(requested.scenario, Capability::GpuCosts) && !supportsTransformers(kind)) {
        result.notes << AdjustmentText::tr(
            "A transformer needs ring allreduce, sharding, pipeline or tensor parallelism. Its own "
            "architecture is shown instead.");
        kind = requested.scenario.architecture.kind;
    }
    if (!supports(
            requested.scenario, Capability::Training)) // its nodes have a control of their own
        edited.insert("cluster.racks");
    Adaptation adaptation
        = adapt(requested.scenario, kind, {.preferred = {edited.begin(), edited.end()}});
    // Predictions do not depend on the length of a run.
    std::erase(adaptation.notes, AdaptationReason::TooFewSteps);
    std::erase_if(adaptation.adjustments,
        [](const Adjustment& adjustment) { return adjustment.path == "training.steps"; });
    result.notes << adaptationNoteTexts(adaptation) << adjustmentTexts(adaptation);
    result.setup = {adaptation.scenario, requested.measuredSeconds * adaptation.batchFactor};
    Scenario& scenario = result.setup.scenario;
    if (splitsModel(scenario.architecture.kind))
        result.notes << layoutNote(scenario);
    const std::int64_t samples = assumedSampleCount(scenario);
    const bool tooFewSamples = stepsPerEpoch(scenario, samples) < 1;
    if (tooFewSamples || !supports(scenario, Capability::Training)
        || scenario.cluster.gradientBytes)
        scenario = asTimingStudy(result.setup);
    if (tooFewSamples)
        result.notes << AdjustmentText::tr("The global batch (%1 × %2) exceeds the %3 samples, so "
                                           "epoch times assume a data set of %4 samples.")
                            .arg(countText(globalBatch(scenario) / scenario.training.batch),
                                countText(scenario.training.batch), countText(samples),
                                countText(assumedSampleCount(scenario)));
    if (const QString warning = memoryWarningText(scenario); !warning.isEmpty())
        result.notes << warning;
    result.notes << tableWarnings(scenario);
    if (const std::vector<Fault> errors = validate(scenario); !errors.empty())
        result.notes << faultText(errors.front());
    return result;
}

} // namespace ringside
