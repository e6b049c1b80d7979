// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

#include <QPainter>

namespace ringside {

class FigureChart;

/// The upright bar of a point, in pixels. Series with a point at the same x stand side by side, in
/// the order of the legend.
QRectF columnRect(const FigureChart& chart, const FigureSeries& series, qsizetype point);
/// A bar, or its symbol in the legend. The filling tells kinds of runs apart, as that of a marker.
void paintColumn(QPainter& painter, const QRectF& box, const QColor& colour, MarkerFilling filling);

} // namespace ringside
