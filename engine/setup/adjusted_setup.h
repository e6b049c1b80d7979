// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/remedies.h"
#include "engine/scenario/adaptation/adaptation.h"
#include "engine/scenario/adaptation/scenario_request.h"

#include <QStringList>

namespace ringside {

struct AdjustedSetup {
    Setup setup;
    Adaptation adaptation;
    ArchitectureKind requestedKind = ArchitectureKind::Ring;
    bool exceedsData = false; ///< the global batch does, so `setup` assumes more samples
    bool isValid = true;

    /// Measured machines enter What if as an emulated scenario, so they do not count.
    bool isOneComputer() const { return !adaptation.scenario.cluster.emulate; }
};

/// The request as adapted, in a form that can always be predicted. `batchSeconds` is the time of a
/// batch of its scenario().
AdjustedSetup adjustedSetup(const ScenarioRequest&, double batchSeconds);

/// The warnings and a remaining error, and last the adjustments, for the user. With `brief`, these
/// are only named.
QStringList adjustmentNotes(const AdjustedSetup&, bool brief);

/// The scenario as a timing study, whose data set is enlarged if it does not hold one global batch.
Scenario asTimingStudy(const Setup& setup);
/// Whether the data set holds less than one global batch, so that there is no epoch.
bool exceedsData(const Scenario& scenario);

} // namespace ringside
