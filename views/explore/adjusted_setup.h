// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/remedies.h"

#include <QStringList>

namespace ringside {

struct AdjustedSetup {
    Setup setup;
    QStringList notes; ///< each adjustment, warning and remaining error, for the user
};

/// The closest scenario to the requested one that can be predicted.
AdjustedSetup adjustedSetup(const Setup& requested);

/// The scenario as a timing study, whose data set is enlarged if it does not hold one global batch.
Scenario asTimingStudy(const Setup& setup);
/// A timing study of a few steps.
Scenario animatedScenario(const Setup& setup);

} // namespace ringside
