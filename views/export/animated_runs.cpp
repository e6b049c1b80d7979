// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/export/animated_runs.h"

#include "engine/answer/run_answer.h"
#include "engine/base/error.h"
#include "engine/record/record.h"
#include "engine/record/round_reader.h"
#include "engine/record/rows.h"
#include "engine/scenario/workload.h"
#include "engine/setup/result_names.h"
#include "views/export/presented_look.h"
#include "views/export/stage_animation.h"
#include "views/portable/moment/frame_annotator.h"
#include "views/portable/moment/round_slice.h"
#include "views/portable/moment/typical_step.h"

#include <QCoreApplication>

#include <algorithm>
#include <memory>
#include <span>
#include <utility>
#include <vector>

namespace ringside {

namespace {

void readAnimatedRun(AnimatedRun& run, const SceneContext& context) {
    RunReader reader(run.file, RowsRead::AllButMessages);
    auto annotator = std::make_shared<FrameAnnotator>(reader.scenario(), context);
    std::vector<RoundRow> rounds;
    readBatches(reader, [&](const RunBatch& batch) {
        annotator->add(batch);
        rounds.insert(rounds.end(), batch.rounds.begin(), batch.rounds.end());
    });
    run.stepEnds.clear();
    for (const RoundRow& round : rounds)
        run.stepEnds.push_back(round.end);
    // The answer in the file is that of the last phase.
    const Time change = PhaseList(reader.scenario(), annotator->changes()).last().begin;
    const auto changed = std::ranges::lower_bound(rounds, change, {}, &RoundRow::begin);
    if (!rounds.empty())
        run.typicalStep = typicalOrLastStep(
            reader.scenario(), {changed == rounds.end() ? rounds.begin() : changed, rounds.end()});
    run.scenario = reader.scenario();
    run.annotator = std::move(annotator);
}

/// The file of a run in progress has no baseline yet.
SceneContext contextOfRun(const AnimatedRun& run) {
    if (!run.answer)
        return sceneContextOf(readBaseline(run.file));
    const SetupAnswer& answer = run.answer->answer;
    return {supports(answer.own.scenario, Capability::GpuCosts) ? std::optional(answer.own.scenario)
                                                                : std::nullopt,
        answer.baseline ? std::optional(answer.baseline->scenario) : std::nullopt};
}

void readAnimatedSlices(AnimatedRun& run, Step first, Step last) {
    RoundReader reader(run.file, run.scenario);
    for (Step step = first; step <= last; ++step)
        if (RoundSlice slice = roundFromFile(reader, run.scenario, step); !slice.empty())
            run.slices.push_back(std::move(slice));
}

/// The step in progress at a time of the shared clock, or else the last one.
Step animatedStepAt(const AnimatedRun& run, Time shared) {
    const std::vector<Time>& ends = run.stepEnds;
    return std::upper_bound(ends.begin(), ends.end() - 1, shared + run.origin) - ends.begin();
}

} // namespace

void readAnimatedRuns(std::vector<AnimatedRun>& runs) {
    if (std::ranges::all_of(runs, [](const AnimatedRun& run) { return run.annotator != nullptr; }))
        return;
    std::vector<Scenario> scenarios;
    scenarios.reserve(runs.size());
    for (const AnimatedRun& run : runs)
        scenarios.push_back(RunReader(run.file, RowsRead::AllButMessages).scenario());
    const QStringList names = runs.size() > 1 ? nameResults(scenarios).names : QStringList();
    for (std::size_t index = 0; index < runs.size(); ++index) {
        if (runs[index].name.isEmpty())
            runs[index].name = names.value(static_cast<qsizetype>(index));
        readAnimatedRun(runs[index],
            runs.size() == 1 ? contextOfRun(runs[index]) : sideBySideContext(scenarios, index));
    }
}

void readAnimatedSteps(std::vector<AnimatedRun>& runs, Step first, Step last) {
    constexpr Step maxSteps = 1000;
    readAnimatedRuns(runs);
    for (AnimatedRun& run : runs)
        run.slices.clear();
    AnimatedRun& leader = runs.front();
    readAnimatedSlices(leader, first, last);
    if (leader.slices.empty())
        return;
    for (AnimatedRun& run : std::span(runs).subspan(1)) {
        if (run.stepEnds.empty())
            throw FileError(phrase("%1 has no complete step to animate.", {run.file}));
        const Step from = animatedStepAt(run, leader.slices.front().round.begin - leader.origin);
        const Step to = animatedStepAt(
            run, leader.slices.back().round.end - leader.origin - Time::fromPicoseconds(1));
        if (to - from >= maxSteps)
            throw ScenarioError("--rounds", phrase("spans more than 1000 steps of %1", {run.file}));
        readAnimatedSlices(run, from, to);
    }
}

void readAnimatedResult(std::vector<AnimatedRun>& runs, bool presented) {
    AnimatedRun& last = runs.back();
    if (last.slices.empty())
        return;
    std::vector<std::string> files;
    QStringList names;
    for (const AnimatedRun& run : runs) {
        files.push_back(run.file);
        names << run.name;
    }
    const RoundRow &first = last.slices.front().round, &latest = last.slices.back().round;
    if (!last.answer || !last.answer->covers(latest.end)) {
        last.answer = readPhaseAnswer(files, latest.end);
        last.result.reset();
    }
    if (presented && first.end < last.answer->from)
        throw ScenarioError("--rounds",
            QCoreApplication::translate("AnimatedRuns",
                "The run changed within these steps, so they have no common result. Choose steps "
                "before or after the change.")
                .toStdString());
    if (presented && !last.result)
        last.result = std::make_shared<const PresentedResult>(
            readPresentedResult(files, names, last.answer->answer, latest.step));
}

std::shared_ptr<const PresentedLook> lookOf(
    const std::vector<AnimatedRun>& runs, const AnimationStyle& style) {
    const AnimatedRun& last = runs.back();
    if (!style.presented || !last.result)
        return nullptr;
    SceneContext context = last.annotator->context();
    context.picture = style.picture;
    return std::make_shared<const PresentedLook>(last.result, style.pixels, style.dark,
        runs.size() > 1, pictureShare(last.scenario, context));
}

StageAnimation animationOf(const std::vector<AnimatedRun>& runs, const AnimationStyle& style,
    std::shared_ptr<const PresentedLook> look) {
    const AnimatedRun& leader = runs.front();
    StageAnimation animation(leader.scenario, leader.slices, leader.annotator, style, leader.name);
    for (const AnimatedRun& run : std::span(runs).subspan(1))
        animation.addBeside(
            run.scenario, run.slices, run.annotator, run.name, run.origin - leader.origin);
    if (look)
        animation.present(std::move(look));
    else if (const std::optional<PhaseAnswer>& found = runs.back().answer)
        animation.setHeadline(standaloneHeadline(found->answer), found->from, found->until);
    return animation;
}

} // namespace ringside
