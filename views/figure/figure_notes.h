// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <QPointF>
#include <QString>

#include <optional>

namespace ringside {

struct ChartPoint {
    std::optional<ArchitectureKind> architecture; ///< of its series
    double x = 0;
    int variant = 0;
};

class FigureChart;

/// What a chart says about the point, bar, cell or mark at a position in its pixels; empty when
/// nothing is there.
QString noteAt(const FigureChart& chart, const QPointF& position);

/// The measured dot (a point with whiskers, or without a line) under a position, if there is one.
struct FigureDot {
    ArchitectureKind architecture = ArchitectureKind::Ring;
    double x = 0; ///< position on the x axis
    int variant = 0; ///< of its series
};
std::optional<FigureDot> measuredDotAt(const FigureChart& chart, const QPointF& position);

/// The data point under the pointer, if any.
std::optional<ChartPoint> pointAt(const FigureChart& chart, const QPointF& position);

} // namespace ringside
