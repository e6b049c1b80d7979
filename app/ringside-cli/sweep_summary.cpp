// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/sweep_summary.h"

#include "app/ringside-cli/messages.h"
#include "app/ringside-cli/missing_stragglers.h"
#include "app/ringside-cli/sweep_cells.h"
#include "app/ringside-cli/sweep_shaping.h"
#include "engine/advice/layout_text.h"
#include "engine/results/metric_table.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/workload.h"
#include "engine/sweep/paper_sweeps.h"
#include "engine/sweep/sweep_model.h"

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

std::string equationTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    TextTable table(
        joinedCells(axisPaths(plan),
            {"epoch (s)", "corrected", "published", "samples/s", "corrected", "published"}),
        plan.axes.size());
    const SweepModel model = sweepModel(plan);
    for (const SweepMean& mean : means) {
        const auto curve = model.find(modelKey(plan, mean.values));
        if (curve == model.end())
            continue;
        const int workers = scenarioAt(plan, mean.values).cluster.workers;
        for (const ModelCurve::Point& point : curve->second.points)
            if (point.workers == workers)
                table.add(joinedCells(mean.values,
                    {estimateText(mean, "whole_epoch_s", 1, 2), fixedText(point.epochSeconds, 2),
                        fixedText(point.publishedEpochSeconds, 2),
                        estimateText(mean, "samples_per_s", 1, 0),
                        fixedText(point.samplesPerSecond, 0),
                        fixedText(point.publishedSamplesPerSecond, 0)}));
    }
    return table.text() + equationKey;
}

std::string speedupTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    TextTable table(
        joinedCells(axisPaths(plan), {"speed-up", "reported", "speed-up per sample", "test loss"}),
        plan.axes.size());
    for (const SweepMean& mean : means)
        table.add(joinedCells(mean.values,
            {estimateText(mean, speedupColumn, 1, 2), reportedText(plan, mean),
                estimateText(mean, sampleSpeedupColumn, 1, 2),
                estimateText(mean, "test_loss", 1, 3)}));
    return table.text() + intervalKey(table.text())
        + "speed-up: over the first architecture.\n"
          "reported: arXiv 1908.04207, Figure 10, which counts steps rather than samples.\n";
}

std::string unappliedText(const SweepMean& mean) {
    const std::optional<double> share = notableUnapplied(mean);
    return share ? fixedText(100 * *share, 1) + " %" : "-";
}

/// The grid point's values, with "-" where a field has no effect. None if it repeats another point.
std::optional<std::vector<std::string>> distinctValues(
    const SweepPlan& plan, const SweepMean& mean) {
    std::vector<std::string> values = mean.values;
    for (std::size_t axis = 0; axis < values.size(); ++axis)
        if (isIdleAxis(plan, mean.values, axis)
            && std::exchange(values[axis], "-") != plan.axes[axis].values.front())
            return std::nullopt;
    return values;
}

std::string baselineTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    TextTable table(
        joinedCells(axisPaths(plan), {"full epoch (s)", "speed-up", "reported"}), plan.axes.size());
    for (const SweepMean& mean : means)
        if (const auto values = distinctValues(plan, mean))
            table.add(joinedCells(*values,
                {estimateText(mean, "whole_epoch_s", 1, 3), estimateText(mean, speedupColumn, 1, 2),
                    reportedText(plan, mean)}));
    return table.text()
        + "speed-up: over the first architecture. reported: arXiv 1908.04207, Table 2, on one "
          "network.\n";
}

std::string accuracyTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    TextTable table(joinedCells(axisPaths(plan),
                        {"test accuracy (%)", "speed-up", "reported", "never applied"}),
        plan.axes.size());
    for (const SweepMean& mean : means)
        table.add(joinedCells(mean.values,
            {estimateText(mean, "test_accuracy", 100, 1), estimateText(mean, speedupColumn, 1, 2),
                reportedText(plan, mean), unappliedText(mean)}));
    return table.text() + intervalKey(table.text())
        + "reported: arXiv 1908.04207, Figure 13, where solo loses 9 points and majority none.\n"
          "never applied: the share of all gradients.\n";
}

std::string driftTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    TextTable table(joinedCells(axisPaths(plan), {"staleness", "published bound", "safe bound"}),
        plan.axes.size());
    for (const SweepMean& mean : means)
        table.add(joinedCells(mean.values,
            {estimateText(mean, stalenessColumn, 1, 1), estimateText(mean, driftColumn, 1, 3),
                estimateText(mean, safeDriftColumn, 1, 3)}));
    return table.text()
        + "The bounds' columns give the largest drift of a run divided by that bound, which holds "
          "up to 1. They are empty where no bound applies.\n"
        + intervalKey(table.text());
}

/// A mean exists only if every run reached the target.
std::vector<std::string> targetCells(const SweepMean& mean) {
    if (mean.estimates.contains(targetRoundsColumn))
        return {estimateText(mean, targetRoundsColumn, 1, 1),
            estimateText(mean, targetTimeColumn, 1, 2)};
    return {std::to_string(mean.bySeed(targetRoundsColumn).size()) + " of "
            + std::to_string(mean.runs()) + " reached",
        ""};
}

std::string batchTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    TextTable table(
        joinedCells(axisPaths(plan), {"epoch (s)", "corrected", "published"}), plan.axes.size());
    for (const SweepMean& mean : means)
        table.add(joinedCells(mean.values,
            {estimateText(mean, "epoch_s", 1, 2), estimateText(mean, "corrected_epoch_s", 1, 2),
                estimateText(mean, "printed_epoch_s", 1, 2)}));
    return table.text() + equationKey;
}

std::string streakTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    TextTable table(
        joinedCells(axisPaths(plan), {"runs", "late streak", "staleness", "never applied"}),
        plan.axes.size());
    for (const SweepMean& mean : means)
        table.add(joinedCells(mean.values,
            {std::to_string(mean.runs()), estimateText(mean, lateStreakColumn, 1, 1),
                mean.estimates.contains(stalenessColumn) || !notableUnapplied(mean)
                    ? estimateText(mean, stalenessColumn, 1, 1)
                    : "unbounded",
                unappliedText(mean)}));
    return table.text()
        + "late streak: the most rounds in a row in which one worker had no fresh gradient.\n"
          "staleness: the most rounds by which one gradient was delayed.\n"
          "never applied: the share of all gradients.\n"
        + intervalKey(table.text());
}

} // namespace

std::string skippedLines(const SweepPlan& plan, const std::vector<SkippedPoint>& skipped) {
    std::string text;
    for (const SkippedPoint& point : skipped)
        text += "Skipped " + settingsText(plan, point.values) + ". "
            + (point.shaping.limit ? "Not measurable" : point.reason.path) + ": "
            + sentence(point.reason.sentence) + '\n';
    if (std::ranges::any_of(skipped, [](const SkippedPoint& point) { return !point.shaping.limit; })
        && std::ranges::count(plan.axes, "architecture.kind", &SweepAxis::path) > 0)
        text += "All points share one scenario. --architecture KIND adapts it to one of the "
                "architectures.\n";
    return text;
}

/// The columns that the workload has, with a line that explains them.
static std::string metricsTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    struct Column {
        const char *name, *head;
        double factor;
        int digits; ///< -1: as the size of the value requires
    };
    std::vector<Column> columns{{"step_s", "step (ms)", 1e3, 3},
        {"whole_epoch_s", "full epoch (s)", 1, 3}, {"samples_per_s", "samples/s", 1, -1},
        {"tokens_per_s", "tokens/s", 1, -1}, {"wait_s", "wait (s)", 1, 3},
        {"test_accuracy", "test accuracy", 1, 4}};
    std::erase_if(columns, [&](const Column& one) { return !hasSweepColumn(plan.base, one.name); });
    const bool marksMemory = std::ranges::any_of(means, &SweepMean::exceedsMemory);
    std::vector<std::string> heads = joinedCells(axisPaths(plan), {"runs"});
    std::ranges::transform(columns, std::back_inserter(heads), &Column::head);
    const bool marksUnapplied = std::ranges::any_of(
        means, [](const SweepMean& mean) { return notableUnapplied(mean).has_value(); });
    if (plan.target)
        heads.insert(heads.end(), {"rounds to target", "time to target (s)"});
    if (marksUnapplied)
        heads.emplace_back("never applied");
    if (marksMemory)
        heads.emplace_back("GPU memory");
    const auto isSplitTransformer = [&plan](const SweepMean& mean) {
        return supports(plan.base, Capability::GpuCosts)
            && splitsModel(scenarioAt(plan, mean.values).architecture.kind);
    };
    const bool namesLayouts = std::ranges::any_of(means, isSplitTransformer);
    if (namesLayouts)
        heads.emplace_back("data x pipeline x tensor");
    TextTable table(heads, plan.axes.size());
    for (const SweepMean& mean : means) {
        std::vector<std::string> cells = joinedCells(mean.values, {std::to_string(mean.runs())});
        for (const Column& column : columns)
            cells.push_back(estimateText(mean, column.name, column.factor, column.digits));
        if (plan.target)
            cells = joinedCells(std::move(cells), targetCells(mean));
        if (marksUnapplied)
            cells.push_back(unappliedText(mean));
        if (marksMemory)
            cells.emplace_back(mean.exceedsMemory ? "does not fit" : "");
        if (namesLayouts)
            cells.push_back(layoutName(gridOf(scenarioAt(plan, mean.values))));
        table.add(std::move(cells));
    }
    const char* const timeKey = supports(plan.base, Capability::Epochs)
        ? "full epoch: epoch time corrected for the dropped last batch, not for skipped gradients; "
        : supports(plan.base, Capability::Samples) ? ""
                                                   : "step: mean without the first step; ";
    return table.text() + intervalKey(table.text()) + timeKey
        + "wait: total wait time per worker.\n";
}

static std::string resultTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    if (plan.target)
        return metricsTable(plan, means) + (plan.shapesLinks ? shapedSweepTable(plan, means) : "");
    if (plan.shapesLinks && showsPublishedValues(plan))
        return shapedSweepTable(plan, means);
    if (showsPublishedEquations(plan) && !sweepModel(plan).empty())
        return equationTable(plan, means);
    if (plan.study == eagerPaperSweep)
        return speedupTable(plan, means);
    if (plan.study == batchPaperSweep)
        return batchTable(plan, means);
    if (plan.study == baselinePaperSweep)
        return baselineTable(plan, means);
    if (plan.study == accuracyPaperSweep)
        return accuracyTable(plan, means);
    if (plan.study == driftPaperSweep)
        return driftTable(plan, means);
    if (plan.study == streakPaperSweep)
        return streakTable(plan, means);
    std::string text = plan.shapesLinks ? shapedSweepTable(plan, means) : metricsTable(plan, means);
    std::vector<int> counts;
    counts.reserve(means.size());
    for (const SweepMean& mean : means)
        counts.push_back(scenarioAt(plan, mean.values).cluster.workers);
    if (!counts.empty() && plan.setups.empty())
        text += missingStragglerLine(plan.base, counts);
    if (const auto range = unequalSampleRange(means))
        text += "Unequal work: the scenarios processed between " + fixedText(range->first, 0)
            + " and " + fixedText(range->second, 0)
            + " samples per run (see samples_processed in sweep.csv).\n";
    if (const auto batches = unequalGlobalBatches(plan, means))
        text += "Different global batches: the architectures train with "
            + std::to_string(batches->first) + " and " + std::to_string(batches->second)
            + " samples per step.\n";
    return text;
}

std::string meansTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    return resultTable(plan, means)
        + (variesBatchAtFixedTime(plan)
                ? "Every batch size has the same compute time per batch. To scale it, omit "
                  "--no-adapt, or pass --adapt with a sweep file.\n"
                : "");
}

} // namespace ringside
