// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/charts/chart_catalog.h"

namespace ringside {

struct SetupAnswer;

/// Epochs finished against cluster time: the model's lines for the setup and its baseline, from the
/// last change of settings, and a point for each epoch of the run.
std::optional<Figure> progressOfSetups(RunResults&, const ChartChoice&);
/// The same for a recorded run, with the lines of its answer. `step` chooses the phase.
Figure progressOfRun(const RunStore&, const SetupAnswer&, std::optional<Step> step = {});
/// For a panel, whose tab and footer say the rest.
void compactProgress(Figure&);
/// Adds the cursor of a run in progress.
void fitProgress(Figure&, RunResults&, PanelSize);

} // namespace ringside
