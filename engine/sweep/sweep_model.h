// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_plan.h"

#include <map>

namespace ringside {

/// What the formulas say for the set-ups of a sweep and for the numbers of workers between them.
struct ModelCurve {
    struct Point {
        int workers = 0;
        double epochSeconds = 0; ///< of all samples, see engine/scenario/whole_epoch.h
        double samplesPerSecond = 0;
        /// By the equation of arXiv 1909.02061; 0 if there is none.
        double publishedEpochSeconds = 0, publishedSamplesPerSecond = 0;
        double modelEpochSeconds = 0; ///< what a run would record as model_epoch_s
    };
    std::vector<Point> points; ///< by workers
    bool simulated = false; ///< no formula covers some of the points
};
/// By the values of a grid point, without those of workers and kind of run. Empty for a sweep that
/// does not vary the workers. May simulate, so keep it off the GUI thread.
using SweepModel = std::map<std::vector<std::string>, ModelCurve>;
std::vector<std::string> modelKey(const SweepPlan&, const std::vector<std::string>& values);
SweepModel sweepModel(const SweepPlan&);

} // namespace ringside
