// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"
#include "views/scenario/forecast.h"

namespace ringside {

/// One point of an architecture's model curve, and the forecast that it shows.
struct ModelPoint {
    int workers = 0;
    QPointF position;
    Forecast forecast;
    QString note; ///< its tooltip; by default the epoch time
};

/// The dashed model curve, named after the source of its values. Points that are only approximate
/// form a second, dotted series, so that they cannot be mistaken for the model's.
/// Without a name, it has that of the architecture.
std::vector<FigureSeries> modelCurve(ArchitectureKind, const std::vector<ModelPoint>&, double width,
    bool withBand, const QString& curveName = {});

/// Adds legend entries for the simulated and approximate curves of a figure.
void explainModelCurves(Figure&);

} // namespace ringside
