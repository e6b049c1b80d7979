// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/phases.h"

#include <QStringList>

namespace ringside {

/// The setup bar's lists: architecture, workers, network and stragglers.
QStringList mainSettings(const Scenario& scenario);
/// The values of `after` that differ from `before`, most important first: "8 workers". Adjustments
/// that merely follow from another architecture are left out, except that of the model.
QStringList settingDifferences(const Scenario& before, const Scenario& after);

/// The faults that last throughout a phase: "W3 frozen".
QStringList disruptionTexts(const Phase& phase);
/// The same as settingDifferences() within one run, with the faults that begin or end.
QStringList phaseDifferences(const Phase& before, const Phase& after);

} // namespace ringside
