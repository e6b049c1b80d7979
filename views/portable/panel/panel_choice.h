// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/panel/wait_rows.h"
#include "views/portable/scene/step_bars.h"

namespace ringside {

/// The cluster itself, or a smaller one if that is too large.
StepBarInput affordableBarInput(const ModelInput&);
/// The rows of workers say more than the bars about eager-SGD and about stragglers.
bool prefersBars(const Scenario& baseline, const Scenario& setup);

// The panel of a recorded run. `phase` is the one that the answer is about.

/// None where the Run tab begins with the rows. It simulates, and so blocks.
std::optional<StepBars> barsOfAnswer(const SetupAnswer&, const RunStore&, const Phase& phase,
    const std::function<bool()>& keepGoing = {});
/// For WaitRows::of(). It simulates too.
std::vector<double> baselineWaitsOfAnswer(
    const SetupAnswer&, const Phase& phase, const std::function<bool()>& keepGoing = {});
/// Whether rows without bars are worth showing. A transformer's workers hardly ever wait.
bool showsWaitRows(const SetupAnswer&, const WaitRows&);

} // namespace ringside
