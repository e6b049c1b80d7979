// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

#include <QPainter>

namespace ringside {

class FigureChart;

/// Of the marks of a chart, in pixels.
double markerRadius(const FigureChart& chart);
/// Outline of a marker of the given radius around `centre`.
QPainterPath markerPath(Marker marker, QPointF centre, double radius);
/// Markers are open, unless the figure has hollow ones that they must differ from.
void paintMarker(QPainter& painter, const FigureChart& chart, const QPainterPath& marker,
    MarkerFilling filling, const QColor& colour);

/// A line with a cap at either end, which reaches `cap` to both sides. Nothing stands outside the
/// box; an end there has no cap, because the interval goes on.
void paintWhisker(
    QPainter& painter, const QPointF& from, const QPointF& to, const QRectF& box, double cap);
/// What Qt Charts does not draw of a figure's series: bands, then markers, then whiskers over all
/// of them, so that an interval shorter than its marker is seen, too.
void paintPoints(QPainter& painter, const FigureChart& chart);

} // namespace ringside
