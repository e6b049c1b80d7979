// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure_legend.h"

namespace ringside {

/// Rectangles that cover the lines, markers, intervals and upright bars of a chart, in pixels.
std::vector<QRectF> dataRects(const FigureChart& chart);
/// Moves the items into a part of the plot without data: a corner if possible, in as few columns
/// as possible. Returns false if there is no such part.
bool placeLegendInPlot(std::vector<LegendItem>& items, const FigureChart& chart, QRectF plot);
/// Arranges the items in rows from the top left of `space`, and returns the height they take. If
/// they do not all fit, the last one says how many are missing.
double placeLegendInRows(std::vector<LegendItem>& items, const FigureChart& chart, QRectF space);

} // namespace ringside
