// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/setup/adjusted_setup.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/allreduce_table.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/transformer/transformer_validation.h"
#include "engine/scenario/workload.h"
#include "engine/setup/layout_table.h"
#include "engine/setup/setting_text.h"
#include "engine/setup/setup_summary.h"
#include "engine/words/error_text.h"
#include "engine/words/number_text.h"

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
    return AdjustmentText::tr("Layout (data × pipeline × tensor): %1 × %2 × %3.")
        .arg(grid.replicas)
        .arg(grid.stages)
        .arg(grid.tensorRanks);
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

bool exceedsData(const Scenario& scenario) {
    return supports(scenario, Capability::Samples)
        && stepsPerEpoch(scenario, assumedSampleCount(scenario)) < 1;
}

AdjustedSetup adjustedSetup(const ScenarioRequest& request, double batchSeconds) {
    const Scenario& asked = request.scenario();
    ArchitectureKind kind = request.architecture();
    AdjustedSetup result{.requestedKind = kind};
    if (splitsModel(kind) && asked.cluster.gradientBytes)
        kind = ArchitectureKind::Ring;
    if (supports(asked, Capability::GpuCosts) && !supportsTransformers(kind))
        kind = asked.architecture.kind;
    Adaptation& adaptation = result.adaptation = request.withArchitecture(kind).adapted();
    // Predictions do not depend on the length of a run.
    std::erase(adaptation.notes, AdaptationReason::TooFewSteps);
    std::erase_if(adaptation.adjustments,
        [](const Adjustment& adjustment) { return adjustment.path == "training.steps"; });
    result.setup = {adaptation.scenario, batchSeconds * adaptation.batchFactor};
    Scenario& scenario = result.setup.scenario;
    result.exceedsData = exceedsData(scenario);
    if (result.exceedsData || !supports(scenario, Capability::Training)
        || scenario.cluster.gradientBytes)
        scenario = asTimingStudy(result.setup);
    result.isValid = adaptation.errors.empty() || validate(scenario).empty();
    return result;
}

QStringList adjustmentNotes(const AdjustedSetup& adjusted, bool brief) {
    const Scenario& scenario = adjusted.setup.scenario;
    const Adaptation& adaptation = adjusted.adaptation;
    QStringList notes;
    const auto add = [&notes](const QStringList& more) {
        for (const QString& note : more)
            if (!note.isEmpty() && std::ranges::count(notes, note) == 0)
                notes << note;
    };
    if (!adjusted.isValid)
        notes << errorText(validate(scenario).front());
    if (adjusted.requestedKind != scenario.architecture.kind)
        notes << (supports(scenario, Capability::GpuCosts)
                ? AdjustmentText::tr("A transformer needs ring allreduce, sharding, pipeline or "
                                     "tensor parallelism. Its own architecture is shown instead.")
                : AdjustmentText::tr("Pipeline and tensor parallelism need the model's layers, not "
                                     "just a gradient size. Ring allreduce is shown instead."));
    if (adjusted.exceedsData && supports(scenario, Capability::Epochs))
        notes << AdjustmentText::tr("The global batch (%1 × %2) exceeds the %3 samples, so there "
                                    "is no epoch.")
                     .arg(countText(globalBatch(scenario) / scenario.training.batch),
                         countText(scenario.training.batch),
                         countText(assumedSampleCount(adaptation.scenario)));
    add({memoryWarningText(scenario)});
    add(tableWarnings(scenario));
    add(adaptationNoteTexts(adaptation));
    if (splitsModel(scenario.architecture.kind))
        notes << layoutNote(scenario);
    if (!brief) {
        add(adjustmentTexts(adaptation));
        return notes;
    }
    // The controls show most adjusted values.
    QStringList hidden;
    for (const Adjustment& adjustment : adaptation.adjustments)
        if (adjustment.path == "cluster.workers"
            || adjustment.path.starts_with("training.learning_rate"))
            hidden << settingText(adjustment.path, scenario, NameStyle::Brief);
    if (!hidden.isEmpty())
        notes << AdjustmentText::tr("Adjusted: %1.").arg(hidden.join(QStringLiteral("; ")));
    return notes;
}

} // namespace ringside
