// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QPainter;

namespace ringside {

class FigureChart;

/// Pixels that the names of the curves take right of the plot; 0 if the legend has them.
double endLabelWidth(const FigureChart&);
/// Writes each name beside the end of its curve. Names that would overlap move apart.
void paintEndLabels(QPainter&, const FigureChart&);

} // namespace ringside
