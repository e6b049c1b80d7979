// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/charts/epoch_curves.h"

namespace ringside {

inline constexpr int maxMeasuredWorkers = 8;

/// The runs on shaped links that test the curves of a setup.
struct MeasurePlan {
    /// The setup itself comes first, so a stored measurement knows it. Then the fewest workers.
    std::vector<Scenario> runs;
    double wallSeconds = 0; ///< expected
    /// Why there are no runs, or else which curves lack some and why.
    QString omissions;
    bool isUnavailable = false; ///< this system has no shaped links
    QString commands = {}; ///< that would provide them
};

/// Takes 2, 4, 6 and 8 workers and the setup's own count, or fewer counts if the runs would
/// take over a minute. It simulates each run, so call it in the background.
MeasurePlan measurePlan(const Scenario& setup, const EpochCurves&);

/// The plan, or none if this system forbids shaped links. It sets up a link to find out.
MeasurePlan checkedOnThisSystem(MeasurePlan);

} // namespace ringside
