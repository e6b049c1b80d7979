// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/sweep_shaping.h"

#include "app/ringside-cli/messages.h"
#include "app/ringside-cli/sweep_cells.h"
#include "engine/prediction/epoch_estimate.h"
#include "engine/scenario/quantity_text.h"
#include "engine/shaping/link_check.h"
#include "engine/sweep/paper_sweeps.h"
#include "engine/sweep/sweep_time.h"
#include "engine/words/disturbance_words.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

/// A predicted time of a whole epoch, and how much longer the measured one is.
std::vector<std::string> predictionCells(const SweepMean& mean, const std::string& column) {
    const double measured = mean.meanOf("whole_epoch_s");
    const double predicted = mean.meanOf(column)
        * (column == shapedModelColumn ? 1 : measured / mean.meanOf("epoch_s"));
    if (std::isnan(predicted) || predicted <= 0 || !mean.estimates.contains(shapedModelColumn))
        return {"-", "-"};
    const long percent = std::lround(100 * deviationFromModel(measured, predicted));
    return {fixedText(predicted, 3), (percent > 0 ? "+" : "") + std::to_string(percent) + " %"};
}

std::vector<std::string> epochCells(const SweepPlan& plan, const SweepMean& mean) {
    std::vector<std::string> cells{estimateText(mean, "whole_epoch_s", 1, 3)};
    if (const auto [low, high] = mean.rangeOf("whole_epoch_s"); plan.repeats > 1)
        cells.push_back(fixedText(low, 3) + " to " + fixedText(high, 3));
    return cells;
}

std::vector<std::string> shapedHeads(const SweepPlan& plan) {
    if (showsPublishedEquations(plan))
        return {"corrected", "error", "published", "error"};
    if (showsReportedSpeedups(plan))
        return {"model", "error", "speed-up", "model", "reported"};
    return {"model", "error"};
}

std::vector<std::string> shapedCells(const SweepPlan& plan, const SweepMean& mean) {
    if (showsPublishedEquations(plan))
        return joinedCells(
            predictionCells(mean, "corrected_epoch_s"), predictionCells(mean, "printed_epoch_s"));
    if (showsReportedSpeedups(plan))
        return joinedCells(predictionCells(mean, shapedModelColumn),
            {estimateText(mean, speedupColumn, 1, 2), estimateText(mean, modelSpeedupColumn, 1, 2),
                reportedText(plan, mean)});
    return predictionCells(mean, shapedModelColumn);
}

std::string shapedKey(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    std::string text
        = "full epoch: measured on shaped links after start-up, divided by the slowdown.\n";
    text += showsPublishedEquations(plan) ? equationKey : "model: the same steps, simulated.\n";
    text += "error: the measured time relative to the prediction on its left.\n";
    if (showsReportedSpeedups(plan))
        text += "speed-up: over the first architecture. reported: arXiv 1908.04207.\n";
    if (plan.repeats > 1)
        text += "range: the fastest and the slowest run.\n";
    if (std::ranges::any_of(means, &SweepMean::includesStartUp))
        text += "note: runs without a prediction were too short or were paused, and their times "
                "include start-up.\n";
    if (std::ranges::any_of(means, &SweepMean::hadBusyHost))
        text += "note: the computer was busy. Close other programs and measure again.\n";
    return text;
}

} // namespace

void announceShapedSweep(const SweepPlan& plan, const std::vector<SweepPoint>& points,
    const std::optional<std::string>& folder) {
    std::map<int, std::vector<std::string>> rows;
    if (folder)
        rows = rowsBeforeResuming(*folder, plan);
    std::erase_if(rows, [&plan](const auto& row) { return !disturbedPoints(plan, {row}).empty(); });
    double seconds = 0;
    for (const SweepPoint& point : points)
        seconds += rows.contains(point.number) ? 0 : roughWallSeconds(point);
    if (seconds == 0)
        return;
    if (const std::optional<ShapingUnavailable> reason = whyShapingIsUnavailable())
        throw ShapingUnavailable(*reason);
    const bool hasWholeEpochs = !points.front().scenario.training.steps;
    say("note: the runs take about "
        + timeText(seconds < 120 ? std::ceil(seconds) : 60 * std::round(seconds / 60))
        + " on shaped links. Keep the computer idle."
        + (hasWholeEpochs && rows.empty()
                ? " A few steps are enough to measure a time: --set steps=20."
                : ""));
}

std::string shapedSweepTable(const SweepPlan& plan, const std::vector<SweepMean>& means) {
    TextTable table(
        joinedCells(joinedCells(axisPaths(plan),
                        plan.repeats > 1 ? std::vector<std::string>{"full epoch (s)", "range"}
                                         : std::vector<std::string>{"full epoch (s)"}),
            joinedCells(shapedHeads(plan), {"slowdown", "busy"})),
        plan.axes.size());
    for (const SweepMean& mean : means)
        table.add(joinedCells(joinedCells(mean.values, epochCells(plan, mean)),
            joinedCells(shapedCells(plan, mean),
                {fixedText(mean.meanOf(slowdownColumn), 0), mean.hadBusyHost() ? "yes" : "no"})));
    return table.text() + intervalKey(table.text()) + shapedKey(plan, means);
}

std::string disturbedLines(
    const SweepPlan& plan, const std::map<int, std::vector<std::string>>& rows) {
    std::string text;
    for (const auto& [reason, points] : disturbedPoints(plan, rows))
        for (const std::vector<std::string>& values : points) {
            std::string name;
            for (std::size_t axis = 0; axis < values.size(); ++axis)
                name += (axis == 0 ? " with " : ", ") + plan.axes[axis].path + '=' + values[axis];
            text += "left out: a run" + name + ", because " + disturbanceText(reason).toStdString()
                + ". --resume measures it again.\n";
        }
    return text;
}

} // namespace ringside
