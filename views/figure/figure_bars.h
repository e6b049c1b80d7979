// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"
#include "views/portable/theme/theme.h"

#include <QPainter>

namespace ringside {

class FigureChart;

/// `hue` is the architecture's.
QColor barColour(BarFill fill, const Theme& theme, const QColor& hue);
/// Draws one piece of a bar, and returns its colour.
QColor paintBarPiece(QPainter& painter, const QRectF& box, BarFill fill, const FigureChart& chart);
/// Paints one step of a stepped area, with no seam to the next step.
void paintAreaStep(QPainter& painter, const QRectF& box, BarFill fill, const FigureChart& chart);

/// The bars of the chart's figure: labelled pieces, marks, row names and end texts.
void paintBars(QPainter& painter, const FigureChart& chart);
/// The matrix of the chart's figure: shaded cells with their numbers, heads, and the two titles.
void paintMatrix(QPainter& painter, const FigureChart& chart);
/// "12.3", "0.041": three digits that count.
QString shortNumber(double value, int digits = 3);
/// The margin right of a matrix that is too large for numbers in its cells; otherwise 0.
double colourScaleWidth(const FigureChart& chart);

} // namespace ringside
