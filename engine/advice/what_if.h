// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"
#include "engine/scenario/scenario.h"
#include "engine/trace/events.h"

#include <functional>
#include <optional>
#include <span>
#include <string>

namespace ringside {

/// "What if worker 3 were normal": the cluster as it is and with one node put right, both from the
/// simulator.

/// The scenario with what was changed by hand or by plan during a run: slowed workers stay slow,
/// changed settings stay changed. It has no more faults to come.
Scenario asItStands(const Scenario&, std::span<const ChangeEvent>);

/// The scenario on which advice and "what if" are based. Slowdowns and changes keep their planned
/// times, and other faults are left out.
Scenario comparableScenario(Scenario scenario);

/// The estimate for such a scenario: simulated if that is affordable, so that a run shows the same
/// time. Throws as throwingSimulator().
EpochEstimate simulatedEstimate(
    const Scenario&, double measuredSeconds, const std::function<bool()>& keepGoing = {});

/// Mean seconds of an epoch of all samples.
struct WhatIf {
    double epochSeconds = 0;
    double normalEpochSeconds = 0;
    Step steps = 0; ///< that were simulated, each time
    bool different = false; ///< false: nothing of its own slows that node down
    EpochEstimate estimate; ///< of the unchanged scenario
    /// The share of an epoch that would be saved; negative when it would take longer.
    double saved() const { return epochSeconds > 0 ? 1 - normalEpochSeconds / epochSeconds : 0; }
};

/// Changes a scenario of which `steps` steps have random draws.
using WhatIfEdit = std::function<Scenario(const Scenario&, Step steps)>;
/// The simulatedEstimate() of comparableScenario() without and with the edit.
/// `earlier`, the answer for another edit, saves simulating the unchanged scenario again.
WhatIf whatIfEdited(const Scenario&, const WhatIfEdit&, double measuredSeconds,
    const std::function<bool()>& keepGoing = {}, const WhatIf* earlier = nullptr);
/// The same for withNormalNodes() of one node.
WhatIf whatIfNormal(const Scenario&, Rank, double measuredSeconds,
    const std::function<bool()>& keepGoing = {}, const WhatIf* earlier = nullptr);

} // namespace ringside
