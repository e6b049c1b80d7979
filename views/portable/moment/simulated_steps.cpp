// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/simulated_steps.h"

#include "engine/results/simulation_cost.h"
#include "engine/scenario/partition/chunk_map.h"
#include "engine/simulated/simulate.h"

#include <algorithm>

namespace ringside {

namespace {

/// Files that a scenario names may have changed since its run, so they are not read.
bool canTrainAgain(const Scenario& scenario) {
    return hasChunkValues(scenario) && scenario.data.path.empty();
}

} // namespace

WantedSimulations wantedSimulations(
    const Scenario& scenario, const RunValues& values, const SceneContext& context) {
    WantedSimulations wanted;
    if (values.isUntrained() && canTrainAgain(scenario)
        && (showsValues(scenario, context) || !hasBothPictures(scenario, context)))
        wanted.own = scenario;
    if (showsBaselineTable(scenario, context))
        wanted.baseline = context.baseline;
    return wanted;
}

std::shared_ptr<const SimulatedSteps> simulatedSteps(const std::optional<Scenario>& scenario,
    Step steps, double maxOperations, const std::function<bool()>& keepGoing) {
    constexpr Step untrainedSteps = 8;
    if (!scenario)
        return nullptr;
    const auto result
        = std::make_shared<SimulatedSteps>(steps, RunStore(), FrameAnnotator(*scenario));
    const double perStep = 6.0 * double(parameterCount(scenario->model.layers))
        * scenario->training.batch * scenario->training.accumulationSteps
        * scenario->cluster.workers;
    const auto affordable = canTrainAgain(*scenario) ? Step(maxOperations / perStep) : 0;
    result->store.begin(*scenario);
    try {
        const RunBatch rows = simulateFirstSteps(*scenario,
            std::min(
                {steps, affordable > 0 ? affordable : untrainedSteps, bearableSteps(*scenario)}),
            affordable > 0, keepGoing);
        result->store.append(rows);
        result->annotator.add(rows);
    } catch (const Error&) {
        return result; // the table then has no numbers, or the baseline's stays empty
    }
    return result;
}

SceneContext withSimulatedSteps(SceneContext context, const Scenario& scenario,
    const RunValues& values, Step steps, double maxOperations) {
    const WantedSimulations wanted = wantedSimulations(scenario, values, context);
    context.ownSteps = simulatedSteps(wanted.own, steps, maxOperations);
    context.baselineSteps = simulatedSteps(wanted.baseline, steps, maxOperations);
    return context;
}

/// The gradients of eager-SGD depend on its times, which another version may simulate differently.
const ChunkValues* valuesOfStep(
    const RoundRow& round, const RunValues& values, const SceneContext& context) {
    if (!context.ownSteps)
        return values.of(round.step);
    const RunStore& store = context.ownSteps->store;
    const std::optional<std::size_t> index = store.indexOf(round.step);
    const bool isSameRound = index
        && (!isEager(store.scenario().architecture.kind)
            || store.rounds()[*index].end == round.end);
    return isSameRound ? context.ownSteps->annotator.values().of(round.step) : nullptr;
}

} // namespace ringside
