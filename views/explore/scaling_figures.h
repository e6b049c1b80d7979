// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/explore/scaling_curves.h"
#include "views/figure/figure.h"

#include <cstdint>

namespace ringside {

enum class ScalingQuantity : std::uint8_t {
    EpochTime,
    StepTime,
    Throughput,
    Efficiency,
    Traffic,
    Breakdown
};
/// In the order of ScalingQuantity.
QStringList scalingTitles();
/// With its unit.
QString scalingValueText(ScalingQuantity quantity, const Forecast& forecast);

/// Lines are predictions, hollow dots simulations, and solid dots runs. x is log2 of the worker
/// count. The curve on another network has no architecture. The breakdown is of the first curve.
Figure scalingFigure(ScalingQuantity quantity, const Scenario& scenario,
    const ScalingCurves& curves, const Measurements& measurements);
/// Dims all other architectures.
void highlightArchitecture(Figure& figure, ArchitectureKind kind);

/// The chart beside the advice. `before`: the scenario's curve when a slider was taken hold of,
/// named by its `network`.
Figure yourEpochFigure(const Scenario& scenario, ScalingCurves curves,
    const Measurements& measurements, const ScalingCurve* before = nullptr);

} // namespace ringside
