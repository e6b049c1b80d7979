// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/what_if.h"

#include "engine/advice/normal_nodes.h"
#include "engine/advice/planned_epoch.h"
#include "engine/simulated/epoch_time.h"
#include "engine/trace/phases.h"

namespace ringside {

Scenario asItStands(const Scenario& scenario, std::span<const ChangeEvent> changes) {
    return PhaseList(scenario, changes).last().scenario;
}

WhatIf whatIfEdited(const Scenario& scenario, const WhatIfEdit& edit, double measuredSeconds,
    const std::function<bool()>& keepGoing, const WhatIf* earlier) {
    const Scenario now = comparableScenario(scenario);
    const EpochTime before = earlier ? EpochTime{earlier->epochSeconds, earlier->steps}
                                     : simulatedMeanEpoch(now, measuredSeconds, keepGoing);
    const Scenario normal = edit(now, before.steps);
    WhatIf answer{before.seconds, before.seconds, before.steps, !(normal == now)};
    if (answer.different)
        answer.normalEpochSeconds = simulatedMeanEpoch(normal, measuredSeconds, keepGoing).seconds;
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
