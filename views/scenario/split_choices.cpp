// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/scenario/split_choices.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/parallel_grid.h"
#include "engine/scenario/scenario_json.h"
#include "engine/scenario/settings.h"
#include "engine/scenario/split_validation.h"
#include "engine/scenario/words.h"
#include "engine/scenario/workloads.h"
#include "views/moment/split_text.h"
#include "views/scenario/editor_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <tuple>

namespace ringside {

namespace {

struct SplitChoicesText {
    Q_DECLARE_TR_FUNCTIONS(SplitChoices)
};

auto splitNumbers(const ArchitectureSettings& a) {
    return std::tie(
        a.dataParallel, a.tensorParallel, a.microbatches, a.virtualStages, a.stageLayers);
}

/// The nearest valid split with the fewest replicas.
Scenario withFewestReplicas(Scenario scenario) {
    scenario.architecture.dataParallel = 1;
    return withNearestValidSplit(std::move(scenario));
}

/// The interleaved schedule needs a multiple of the stages as micro-batches, which many batch sizes
/// do not allow. Rounds the batch instead of giving up stages or the schedule.
Scenario withInterleavableBatch(Scenario scenario) {
    constexpr int divisibleUpTo16 = 720720;
    Scenario unconstrained = scenario;
    unconstrained.training.batch = divisibleUpTo16;
    const ParallelGrid wanted = gridOf(withNearestValidSplit(unconstrained));
    const ParallelGrid possible = gridOf(withNearestValidSplit(scenario));
    if (possible.stages == wanted.stages && possible.schedule == wanted.schedule)
        return scenario;
    const int count = wanted.microbatches;
    scenario.training.batch = std::max(1, (scenario.training.batch + count / 2) / count) * count;
    return scenario;
}

} // namespace

std::vector<int> deepLayers(const Scenario& scenario) {
    std::vector<int> widths(9, 64);
    widths.front() = scenario.model.layers.front();
    widths.back() = scenario.model.layers.back();
    return widths;
}

Scenario withChosenKind(const Scenario& scenario, ArchitectureKind kind) {
    if (!splitsModel(kind) || kind == scenario.architecture.kind)
        return withKind(scenario, kind);
    Scenario own = scenario;
    if (isTimingStudy(scenario)) {
        own = scenarioFromJson(builtInScenarios().front().text);
        own.cluster.workers = std::min(scenario.cluster.workers, 8);
    }
    if (!splitsModel(scenario.architecture.kind))
        own.architecture.dataParallel = 1;
    Scenario deep = own;
    deep.model.layers = deepLayers(own);
    deep.architecture.units = {};
    deep.architecture.layerTimes.listed.clear();
    own = withKind(own, kind);
    deep = withKind(deep, kind);
    constexpr std::size_t minLayers = 4;
    const bool shallow
        = own.model.layers.size() <= minLayers || replicaCount(own) == own.cluster.workers;
    return shallow && replicaCount(deep) < deep.cluster.workers ? deep : own;
}

Scenario withFittedSplit(const Scenario& before, Scenario after) {
    if (!splitsModel(after.architecture.kind)
        || splitNumbers(before.architecture) != splitNumbers(after.architecture))
        return after;
    if (after.model.layers.size() != before.model.layers.size())
        after.architecture.layerTimes.listed.clear();
    // Replicas that an earlier fit had to add go away again when they are no longer needed.
    const bool resized = after.cluster.workers != before.cluster.workers
        || after.model.layers != before.model.layers
        || after.architecture.schedule != before.architecture.schedule;
    const bool forced = resized && splitsModel(before.architecture.kind)
        && replicaCount(withFewestReplicas(before)) == replicaCount(before);
    Scenario fit = after;
    if (forced || (resized && replicaCount(withNearestValidSplit(after)) == after.cluster.workers))
        fit.architecture.dataParallel = 1;
    if (gridOf(fit).schedule == PipelineSchedule::Interleaved)
        fit = withInterleavableBatch(std::move(fit));
    fit = withNearestValidSplit(std::move(fit));
    return hasValidSplit(fit) ? fit : after;
}

QString splitNotice(const Scenario& before, const Scenario& after) {
    if (!splitsModel(after.architecture.kind) || !hasValidSplit(after))
        return {};
    const QString split = splitText(gridOf(after));
    const bool chosen = before.architecture.kind != after.architecture.kind;
    if (chosen && isTimingStudy(before))
        return SplitChoicesText::tr("A timing study has no layers to split, so this is the default "
                                    "scenario with the model %1 (%2).")
            .arg(layersText(after.model.layers), split);
    if (chosen && before.model.layers != after.model.layers)
        return SplitChoicesText::tr("The model had too few layers to split. It is now %1 (%2).")
            .arg(layersText(after.model.layers), split);
    const bool otherEdit = chosen || before.cluster.workers != after.cluster.workers
        || before.model.layers != after.model.layers
        || before.training.batch != after.training.batch
        || before.architecture.schedule != after.architecture.schedule;
    const bool rounded = before.training.batch != after.training.batch
        && (before.cluster.workers != after.cluster.workers
            || before.architecture.schedule != after.architecture.schedule);
    return rounded
            || (otherEdit && splitNumbers(before.architecture) != splitNumbers(after.architecture))
        ? SplitChoicesText::tr("The split was adjusted to fit: %1, batch %2.")
              .arg(split)
              .arg(after.training.batch)
        : QString();
}

std::vector<Choice> scheduleChoices() {
    using enum PipelineSchedule;
    std::vector<Choice> all;
    for (const PipelineSchedule schedule : {GPipe, OneFOneB, Interleaved, ZeroBubbleH1})
        all.push_back({QCoreApplication::translate(
                           "ScenarioField", choiceText("architecture.schedule", textOf(schedule))),
            [schedule](Scenario& scenario) { scenario.architecture.schedule = schedule; }});
    return all;
}

std::vector<Choice> microbatchChoices(const Scenario& scenario) {
    constexpr int maxListed = 32;
    const int own = scenario.architecture.microbatches;
    std::vector<Choice> all;
    Scenario changed = scenario;
    for (int count = 1; count <= std::max(maxListed, own); ++count) {
        changed.architecture.microbatches = count;
        if (count == own || (count <= maxListed && hasValidSplit(changed)))
            all.push_back({QString::number(count),
                [count](Scenario& chosen) { chosen.architecture.microbatches = count; }});
    }
    return all;
}

} // namespace ringside
