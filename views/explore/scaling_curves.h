// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/presets/cluster_links.h"
#include "views/scenario/forecast.h"

#include <vector>

namespace ringside {

struct ScalingPoint {
    int workers = 0;
    Forecast forecast;
    bool exceedsData = false; ///< the global batch does, so there is a step but no epoch
    std::optional<Forecast> simulated; ///< a check of the formula
};

/// The predictions for one architecture on one network. Impossible worker counts are omitted.
struct ScalingCurve {
    ArchitectureKind kind = ArchitectureKind::Ring;
    QString network; ///< empty for that of the scenario
    std::vector<ScalingPoint> points;

    /// Null if there is none.
    const ScalingPoint* at(int workers) const;
};
using ScalingCurves = std::vector<ScalingCurve>;

constexpr int maxCurveWorkers = 1024;

/// At powers of two up to `maxWorkers`, rounded down to whole nodes or racks, and at the scenario's
/// own worker count. Points that no formula covers are simulated in the background.
ScalingCurves scalingCurves(const Modelled& model, const std::vector<ArchitectureKind>& kinds,
    int maxWorkers = maxCurveWorkers);
/// The scenario's architecture on another network.
ScalingCurve scalingCurveOn(const LinkPreset& network, Modelled model);

/// Adds the simulations that have finished, and requests the others: up to 64 workers and at the
/// scenario's worker count. Returns whether any is pending.
bool addSimulations(ScalingCurves& curves, const Scenario& scenario);

/// Names the curve with the highest throughput at this worker count; empty if none has a point
/// there.
QString fastestSentence(const ScalingCurves& curves, int workers);
/// Which network is faster at the scenario's worker count, and by how much.
QString networkSentence(const Forecast& own, const Forecast& other);
/// What the curves of pipeline and tensor parallelism vary.
QString splitScalingText(const Scenario& scenario);

} // namespace ringside
