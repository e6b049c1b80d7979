// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/what_if.h"

#include "engine/advice/normal_nodes.h"
#include "engine/data/dataset.h"
#include "engine/prediction/estimator.h"
#include "engine/results/script_costs.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/simulated/simulate.h"
#include "engine/trace/phases.h"

#include <algorithm>

namespace ringside {

Scenario asItStands(const Scenario& scenario, std::span<const ChangeEvent> changes) {
    return PhaseList(scenario, changes).last().scenario;
}

Scenario comparableScenario(Scenario scenario) {
    std::erase_if(scenario.faults,
        [](const PlannedFault& fault) { return fault.action != FaultAction::Slow; });
    return scenario;
}

EpochEstimate simulatedEstimate(
    const Scenario& scenario, double measuredSeconds, const std::function<bool()>& keepGoing) {
    if (const ScriptTrace* script = scriptOf(scenario)) { // its whole run counts as one epoch
        EpochEstimate replay{.source = EstimateSource::Simulation};
        replay.stepSeconds = scriptStepSeconds(scenario, keepGoing);
        replay.runSteps = replay.simulatedSteps = replay.drawnSteps = script->steps();
        replay.epoch.epochSeconds = replay.stepSeconds * static_cast<double>(replay.runSteps);
        return replay;
    }
    requireSimulatedTimes(scenario, measuredSeconds);
    const std::int64_t samples = trainingSamples(scenario);
    requireOneStep(scenario, samples);
    return estimateEpoch(modelInput(scenario, samples, measuredSeconds),
        {Effort::Simulation, throwingSimulator(keepGoing)});
}

WhatIf whatIfEdited(const Scenario& scenario, const WhatIfEdit& edit, double measuredSeconds,
    const std::function<bool()>& keepGoing, const WhatIf* earlier) {
    const Scenario now = comparableScenario(scenario);
    const EpochEstimate before
        = earlier ? earlier->estimate : simulatedEstimate(now, measuredSeconds, keepGoing);
    const Scenario normal = edit(now, std::max<Step>(1, before.drawnSteps));
    WhatIf answer{before.wholeEpochSeconds(), before.wholeEpochSeconds(), before.simulatedSteps,
        !(normal == now), before};
    if (answer.different)
        answer.normalEpochSeconds
            = simulatedEstimate(normal, measuredSeconds, keepGoing).wholeEpochSeconds();
    return answer;
}

WhatIf whatIfNormal(const Scenario& scenario, Rank node, double measuredSeconds,
    const std::function<bool()>& keepGoing, const WhatIf* earlier) {
    const auto edit = [&](const Scenario& now, Step steps) {
        return withNormalNodes(now, {node}, measuredSeconds, steps);
    };
    return whatIfEdited(scenario, edit, measuredSeconds, keepGoing, earlier);
}

} // namespace ringside
