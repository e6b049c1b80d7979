// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-cli/exports.h"
#include "app/ringside-cli/interruption.h"
#include "app/ringside-cli/messages.h"
#include "app/ringside-cli/progress_bar.h"
#include "app/ringside-cli/range_argument.h"
#include "app/ringside-draw/drawing.h"
#include "engine/base/error.h"
#include "views/export/animated_runs.h"
#include "views/export/stage_animation.h"
#include "views/figure/figure_caption.h"
#include "views/figure/figure_style.h"

#include <QDeadlineTimer>
#include <QFileInfo>
#include <algorithm>

namespace ringside {

namespace {

constexpr Step mostRounds = 1000;

StepRange filmFrom(const std::string& text) {
    const StepRange range = roundsFrom(text);
    if (range.last - range.first >= mostRounds)
        throw ScenarioError("--rounds", "must span at most 1000 steps, got " + text);
    return range;
}

AnimationStyle styleFrom(const ChartOptions& options) {
    AnimationStyle style;
    style.dark = options.look == "dark";
    if (options.look && !style.dark && options.look != "paper")
        say("warning: --look " + *options.look + " has no effect on animation; use paper or dark.");
    style.speed = options.speed.value_or(1);
    style.framesPerSecond = options.framesPerSecond.value_or(25);
    if (!(style.speed >= 0.01 && style.speed <= 100))
        throw ScenarioError("--speed", "must be 0.01 to 100");
    if (style.framesPerSecond < 1 || style.framesPerSecond > 60)
        throw ScenarioError("--fps", "must be 1 to 60 frames per second");
    if (options.picture && options.picture != "network" && options.picture != "values")
        throw ScenarioError("--picture", "must be network or values, got " + *options.picture);
    if (options.picture)
        style.picture = options.picture == "values" ? Picture::Values : Picture::Network;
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

} // namespace

bool exportAnimation(const std::vector<std::string>& runFiles, const std::string& path,
    const ChartOptions& options) {
    constexpr std::size_t maxRuns = 4;
    if (runFiles.size() > maxRuns)
        throw ScenarioError("FILE", "An animation shows at most 4 runs side by side.");
    const QString target = QString::fromStdString(path);
    const QString ending = QFileInfo(target).suffix().toLower();
    if (ending != QStringLiteral("mp4") && ending != QStringLiteral("gif")
        && ending != QStringLiteral("png") && ending != QStringLiteral("pdf"))
        throw ScenarioError(
            "--to", "must end with .mp4, .gif, .png or .pdf for an animation, got " + path);
    StepRange range = filmFrom(options.rounds.value_or("1"));
    AnimationStyle style = styleFrom(options);
    style.stopsOnly = ending == QStringLiteral("pdf");
    style.timeline = options.timeline;
    style.presented = options.presented || options.price;
    Interruption interruption; // before the first thread
    const Drawing drawing;
    useLanguage(options.language);
    std::vector<AnimatedRun> runs;
    runs.reserve(runFiles.size());
    const QStringList names = namesFromText(QString::fromStdString(options.names.value_or("")));
    if (names.size() > std::ssize(runFiles))
        throw ScenarioError("--names", "has more names than there are runs.");
    for (const std::string& file : runFiles)
        runs.push_back({.file = file, .name = names.value(std::ssize(runs))});
    readAnimatedRuns(runs);
    if (options.picture && std::ranges::none_of(runs, [](const AnimatedRun& run) {
            return hasBothPictures(run.scenario, run.annotator->context());
        }))
        say("warning: --picture has no effect, because this run has only one picture.");
    if (!options.rounds && runs.size() == 1) // several runs start together only in their first
        range.first = range.last = runs.front().typicalStep;
    readAnimatedSteps(runs, range.first, range.last);
    if (std::ssize(runs.front().slices) != range.last - range.first + 1)
        throw ScenarioError("--rounds",
            "includes steps that are not in the run file, which has "
                + std::to_string(runs.front().stepEnds.size()) + " complete steps");
    if (options.price)
        runs.back().answer = readPricedAnswer(runFiles, [&] { return !interruption.arrived(); });
    readAnimatedResult(runs, style.presented);
    const StageAnimation animation = animationOf(runs, style, lookOf(runs, style));
    ProgressBar progress(progressStyle(options.progress));
    QDeadlineTimer nextReport(0);
    bool stopped = false; // a signal after the last frame comes too late to stop anything
    const QString fault = writeAnimation(animation, target, [&](qsizetype done) {
        if (nextReport.hasExpired() || done == animation.frames()) {
            progress.show(
                "frame " + std::to_string(done) + " of " + std::to_string(animation.frames()));
            nextReport.setRemainingTime(std::chrono::seconds(1));
        }
        stopped = interruption.arrived();
        return !stopped;
    });
    progress.clear();
    if (stopped)
        return false;
    if (!fault.isEmpty())
        throw FileError(fault.toStdString());
    return true;
}

} // namespace ringside
