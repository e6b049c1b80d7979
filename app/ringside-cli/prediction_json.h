// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/explain/calibration.h"
#include "engine/prediction/epoch_estimate.h"

namespace ringside {

/// The formulas for the scenario's steps, and the model's estimate of an epoch.
struct PredictedRow : theory::Prediction {
    EpochEstimate model;
    bool overlaps = false;
};

/// Predictions as JSON text (rows, constants); with `terms` also the equations' terms. Of
/// `constants` those are written that are the same in all rows.
std::string predictionText(const std::vector<PredictedRow>& rows,
    const theory::Constants& constants, const Calibration& computeTime, bool terms);

} // namespace ringside
