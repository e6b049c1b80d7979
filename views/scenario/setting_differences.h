// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/phases.h"

#include <QStringList>

namespace ringside {

/// What can change during a run: the network and the stragglers, and any jitter, loss and quorum.
QStringList liveSettings(const Scenario& scenario);
/// The architecture and the workers, followed by those.
QStringList mainSettings(const Scenario& scenario);
/// The values of `after` that differ from `before`, most important first: "8 workers". Adjustments
/// that merely follow from another architecture are left out, except that of the model.
QStringList settingDifferences(const Scenario& before, const Scenario& after);

/// The faults that last throughout a phase: "W3 frozen".
QStringList disruptionTexts(const Phase& phase);
/// The same as settingDifferences() within one run, with the faults that begin or end.
QStringList phaseDifferences(const Phase& before, const Phase& after);

} // namespace ringside
