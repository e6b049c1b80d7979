// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

class QPainter;

namespace ringside {

class FigureChart;

/// Pixels above the plot for the titles of its panels (FigureAxis::panels); 0 without panels.
double panelTitleHeight(const FigureChart&);
/// Draws the titles, and a line between two panels.
void paintPanels(QPainter&, const FigureChart&);

} // namespace ringside
