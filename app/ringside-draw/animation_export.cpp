// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/exports.h"
#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/range_argument.h"
#include "app/ringside-draw/drawing.h"
#include "engine/base/error.h"
#include "views/export/stage_animation.h"
#include "views/figure/figure_style.h"

#include <QFileInfo>

#include <algorithm>

namespace ringside {

namespace {

constexpr Step mostRounds = 1000;

RoundRange filmFrom(const std::string& text) {
    const RoundRange range = roundsFrom(text);
    if (range.last - range.first >= mostRounds)
        throw ScenarioError("--rounds", "must span at most 1000 steps, got " + text);
    return range;
}

AnimationStyle styleFrom(const ChartOptions& options) {
    AnimationStyle style;
    style.dark = options.look == "dark";
    style.speed = options.speed.value_or(1);
    style.framesPerSecond = options.framesPerSecond.value_or(25);
    if (!(style.speed >= 0.01 && style.speed <= 100))
        throw ScenarioError("--speed", "must be 0.01 to 100");
    if (style.framesPerSecond < 1 || style.framesPerSecond > 60)
        throw ScenarioError("--fps", "must be 1 to 60 frames per second");
    if (!options.size)
        return style;
    const auto size = sizeFromText(QString::fromStdString(*options.size));
    const QSizeF pixels = size ? *size / 25.4 * 96 : QSizeF();
    for (const double side : {pixels.width(), pixels.height()})
        if (side < 160 || side > 3840)
            throw ScenarioError("--size",
                "must be 160 to 3840 pixels per side, such as 1280x720px, got " + *options.size);
    style.pixels = QSize(qRound(pixels.width() / 2) * 2, qRound(pixels.height() / 2) * 2);
    return style;
}

/// Adds the steps of a run that overlap the animation's cluster time, or else its last step.
void addRunBeside(StageAnimation& animation, const std::string& runFile) {
    RunReader reader(runFile, RowsRead::AllButMessages);
    std::vector<RoundRow> rows;
    readBatches(reader, [&](const RunBatch& batch) {
        rows.insert(rows.end(), batch.rounds.begin(), batch.rounds.end());
    });
    if (rows.empty())
        throw FileError(runFile + " has no complete step to animate.");
    const auto stepAt = [&](qsizetype frame) {
        return std::find_if(rows.begin(), rows.end() - 1,
            [at = animation.moment(frame)](const RoundRow& row) { return row.end > at; })
            ->step;
    };
    const Step first = stepAt(0), last = stepAt(animation.frames() - 1);
    if (last - first >= mostRounds)
        throw ScenarioError("--rounds", "spans more than 1000 steps of " + runFile);
    RoundReader roundReader(runFile, reader.scenario());
    std::vector<RoundSlice> rounds;
    for (Step step = first; step <= last; ++step)
        rounds.push_back(roundFromFile(roundReader, reader.scenario(), step));
    animation.addBeside(reader.scenario(), std::move(rounds), readAnnotator(runFile));
}

} // namespace

bool exportAnimation(const std::vector<std::string>& runFiles, const std::string& path,
    const ChartOptions& options) {
    constexpr std::size_t maxRuns = 4;
    if (runFiles.size() > maxRuns)
        throw ScenarioError("FILE", "An animation shows at most 4 runs side by side.");
    const std::string& runFile = runFiles.front();
    const QString target = QString::fromStdString(path);
    const QString ending = QFileInfo(target).suffix().toLower();
    if (ending != QStringLiteral("mp4") && ending != QStringLiteral("gif")
        && ending != QStringLiteral("png") && ending != QStringLiteral("pdf"))
        throw ScenarioError(
            "--to", "must end with .mp4, .gif, .png or .pdf for an animation, got " + path);
    const RoundRange range = filmFrom(options.rounds.value_or("1"));
    AnimationStyle style = styleFrom(options);
    style.stopsOnly = ending == QStringLiteral("pdf");
    style.timeline = options.timeline;
    Interruption interruption; // before the first thread
    const Drawing drawing;
    RunReader reader(runFile, RowsRead::AllButMessages);
    RoundReader roundReader(runFile, reader.scenario());
    std::vector<RoundSlice> rounds;
    for (Step step = range.first; step <= range.last; ++step)
        if (RoundSlice slice = roundFromFile(roundReader, reader.scenario(), step); !slice.empty())
            rounds.push_back(std::move(slice));
    if (Step(rounds.size()) != range.last - range.first + 1) {
        std::size_t count = 0;
        readBatches(reader, [&](const RunBatch& batch) { count += batch.rounds.size(); });
        throw ScenarioError("--rounds",
            "includes steps that are not in the run file, which has " + std::to_string(count)
                + " complete steps");
    }
    StageAnimation animation(reader.scenario(), std::move(rounds), readAnnotator(runFile), style);
    for (std::size_t i = 1; i < runFiles.size() && animation.frames() > 0; ++i)
        addRunBeside(animation, runFiles[i]);
    bool stopped = false; // a signal after the last frame comes too late to stop anything
    const QString fault = writeAnimation(animation, target, [&](qsizetype) {
        stopped = interruption.arrived();
        return !stopped;
    });
    if (stopped)
        return false;
    if (!fault.isEmpty())
        throw FileError(fault.toStdString());
    return true;
}

} // namespace ringside
