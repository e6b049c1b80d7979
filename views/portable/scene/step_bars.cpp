// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/step_bars.h"

#include "engine/answer/setup_answer.h"
#include "engine/answer/what_if_result.h"
#include "engine/results/simulation_cost.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/random_timing.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/workload.h"
#include "engine/words/catalog_words.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

namespace ringside {

namespace {

constexpr std::int64_t maxShownSteps = 8;

/// Steps that differ from each other need many for their mean.
Step stepsToSimulate(const Scenario& scenario) {
    constexpr double transferBudget = 2e5, irregularSteps = 400, regularSteps = 24;
    const ArchitectureKind kind = scenario.architecture.kind;
    const bool isIrregular = hasRandomTiming(scenario) || isEager(kind) || updatesOnArrival(kind)
        || familyOf(kind) == Family::Gossip;
    return static_cast<Step>(std::min(
        isIrregular ? irregularSteps : regularSteps, transferBudget / transfersPerStep(scenario)));
}

/// A transformer's headline compares tokens, so its sequences may differ in length.
std::int64_t workPerStep(const Scenario& scenario) {
    return supports(scenario, Capability::GpuCosts) ? std::llround(comparedValue(scenario, 1))
                                                    : globalBatch(scenario);
}

} // namespace

StepBars simulateStepBars(
    const std::array<StepBarInput, 2>& sides, const std::function<bool()>& keepGoing) {
    std::int64_t common = 1, largest = 1, smallest = std::numeric_limits<std::int64_t>::max();
    bool hasEvents = true;
    for (const StepBarInput& side : sides) {
        const Scenario& scenario = side.input.scenario;
        const std::int64_t work = workPerStep(scenario);
        common = std::lcm(common, work * localStepCount(scenario.architecture));
        largest = std::max(largest, work);
        smallest = std::min(smallest, work);
        hasEvents = hasEvents && !side.reduced && !hasRandomTiming(scenario);
    }
    const bool hasWholeSteps = common / smallest <= maxShownSteps;
    StepBars bars;
    for (std::size_t index = 0; index < bars.size(); ++index) {
        const StepBarInput& side = sides[index];
        StepBar& bar = bars[index];
        bar.scenario = side.input.scenario;
        bar.steps = static_cast<double>(hasWholeSteps ? common : largest)
            / static_cast<double>(workPerStep(bar.scenario));
        const Scenario simulated = side.reduced.value_or(bar.scenario);
        bar.pattern = simulateStepPattern(simulated,
            {.samples = side.input.samples,
                .shownSteps = hasEvents && hasWholeSteps ? std::llround(bar.steps) : 0,
                .simulatedSteps = stepsToSimulate(simulated),
                .keepGoing = keepGoing});
    }
    return bars;
}

void takeHeadline(StepBars& bars, const SetupAnswer& answer, std::int64_t samples) {
    const std::array sides{answer.baseline.value_or(AnswerSide()), answer.own};
    for (std::size_t index = 0; index < bars.size(); ++index) {
        StepBar& bar = bars[index];
        const AnswerSide& side = sides[index];
        bar.seconds = bar.steps
            * (side.epochSeconds
                    ? *side.epochSeconds * static_cast<double>(globalBatch(bar.scenario))
                        / static_cast<double>(samples)
                    : side.stepSeconds.value_or(0));
        bar.hops = 0;
        bar.hasQueue = false;
        for (const Reason& reason : answer.reasons) {
            const double own = index == 0 ? reason.baseline : reason.own,
                         other = index == 0 ? reason.own : reason.baseline;
            if (reason.mechanism == Mechanism::Hops)
                bar.hops = static_cast<int>(std::lround(own * bar.steps));
            else if (reason.mechanism == Mechanism::LinkBytes
                || reason.mechanism == Mechanism::TakingTurns)
                bar.hasQueue = own > other && hasServers(bar.scenario.architecture.kind);
        }
    }
    bars[1].isPrice = answer.deciding.isMemory && bars[1].seconds > 1.01 * bars[0].seconds;
    bars[0].name = capital(sides[0].name);
    bars[1].name = capital(baselineName(bars[1].scenario, bars[0].scenario));
}

} // namespace ringside
