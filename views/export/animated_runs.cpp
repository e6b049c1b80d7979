// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/export/animated_runs.h"

#include "engine/base/error.h"
#include "engine/record/record.h"
#include "engine/record/round_reader.h"
#include "engine/record/rows.h"
#include "views/export/stage_animation.h"
#include "views/portable/moment/frame_annotator.h"
#include "views/portable/moment/round_slice.h"
#include "views/portable/moment/typical_step.h"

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
    run.typicalStep = rounds.empty() ? 0 : typicalOrLastStep(reader.scenario(), rounds);
    run.scenario = reader.scenario();
    run.annotator = std::move(annotator);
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
    for (std::size_t index = 0; index < runs.size(); ++index)
        readAnimatedRun(runs[index],
            runs.size() == 1 ? sceneContextOf(readBaseline(runs[index].file))
                             : sideBySideContext(scenarios, index));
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
            throw FileError(run.file + " has no complete step to animate.");
        const Step from = animatedStepAt(run, leader.slices.front().round.begin - leader.origin);
        const Step to = animatedStepAt(
            run, leader.slices.back().round.end - leader.origin - Time::fromPicoseconds(1));
        if (to - from >= maxSteps)
            throw ScenarioError("--rounds", "spans more than 1000 steps of " + run.file);
        readAnimatedSlices(run, from, to);
    }
}

StageAnimation animationOf(const std::vector<AnimatedRun>& runs, const AnimationStyle& style) {
    const AnimatedRun& leader = runs.front();
    StageAnimation animation(leader.scenario, leader.slices, leader.annotator, style, leader.name);
    for (const AnimatedRun& run : std::span(runs).subspan(1))
        animation.addBeside(
            run.scenario, run.slices, run.annotator, run.name, run.origin - leader.origin);
    return animation;
}

} // namespace ringside
