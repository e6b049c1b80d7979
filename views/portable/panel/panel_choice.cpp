// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/panel/panel_choice.h"

#include "engine/answer/run_baseline.h"
#include "engine/answer/short_simulation.h"
#include "engine/answer/simulated_result.h"
#include "engine/results/simulation_cost.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/workload.h"
#include "views/portable/moment/run_store.h"

namespace ringside {

StepBarInput affordableBarInput(const ModelInput& input) {
    constexpr double maxTransfersPerStep = 6e4;
    if (transfersPerStep(input.scenario) <= maxTransfersPerStep)
        return {input, std::nullopt};
    return {input, shortSimulation(input.scenario).scenario};
}

bool prefersBars(const Scenario& baseline, const Scenario& setup) {
    const auto prefersRows = [](const Scenario& scenario) {
        return isEager(scenario.architecture.kind) || !slowerWorkers(scenario).empty();
    };
    return !prefersRows(baseline) && !prefersRows(setup);
}

std::optional<StepBars> barsOfAnswer(const SetupAnswer& answer, const RunStore& store,
    const Phase& phase, const std::function<bool()>& keepGoing) {
    const std::optional<RunRow>& run = store.run();
    if (!answer.factor || !answer.baseline || !answer.isReproduced() || phase.isDisrupted()
        || (run && run->kind == RunKind::Measured)
        || !prefersBars(answer.baseline->scenario, answer.own.scenario))
        return std::nullopt;
    const std::optional<ModelInput> own = simulationInput(answer.own.scenario),
                                    other = simulationInput(answer.baseline->scenario);
    if (!own || !other)
        return std::nullopt;
    StepBars bars
        = simulateStepBars({affordableBarInput(*other), affordableBarInput(*own)}, keepGoing);
    takeHeadline(bars, answer, own->samples);
    return bars;
}

std::vector<double> baselineWaitsOfAnswer(
    const SetupAnswer& answer, const Phase& phase, const std::function<bool()>& keepGoing) {
    const std::optional<ModelInput> input = answer.baseline && answer.isReproduced()
            && smallerStepText(answer.own.scenario, phase.scenario).isEmpty()
        ? waitsBaselineInput(phase, answer.baseline->scenario)
        : std::nullopt;
    return input ? waitsPerSample(*input, keepGoing) : std::vector<double>();
}

bool showsWaitRows(const SetupAnswer& answer, const WaitRows& waits) {
    return answer.own.fits && waits.elapsed > 0
        && (!supports(answer.own.scenario, Capability::GpuCosts) || waits.isNotable());
}

} // namespace ringside
