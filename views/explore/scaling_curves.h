// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/remedies.h"
#include "engine/prediction/epoch_estimate.h"
#include "engine/scenario/cluster_links.h"
#include "views/figure/figure.h"

#include <array>
#include <cstdint>
#include <vector>

namespace ringside {

struct ScalingPoint {
    int workers = 0;
    EpochEstimate estimate;
    bool pending = false; ///< the formula's value, until BackgroundEstimates::changed()
};

/// A scenario on one network, from 1 to 1,024 workers.
struct ScalingCurve {
    QString network;
    ModelInput input; ///< at the selected worker count
    ScalingPoint selected;
    std::vector<ScalingPoint> points;
};
using NetworkComparison = std::array<ScalingCurve, 2>;

/// The scenario on its own network and on `other`. Points that no formula covers are simulated in
/// the background, if that is affordable.
NetworkComparison compareNetworks(const Setup& setup, const LinkPreset& other);

/// Which network is faster at the selected worker count, and by how much.
QString comparisonSentence(const NetworkComparison& curves);

enum class ScalingQuantity : std::uint8_t { StepTime, Throughput, Efficiency };
inline constexpr std::array scalingQuantities{
    ScalingQuantity::StepTime, ScalingQuantity::Throughput, ScalingQuantity::Efficiency};

QString scalingTitle(ScalingQuantity quantity);
QString scalingValueText(ScalingQuantity quantity, const EpochEstimate& estimate);
/// x is log2 of the worker count.
Figure scalingFigure(ScalingQuantity quantity, const NetworkComparison& curves);

} // namespace ringside
