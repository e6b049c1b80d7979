// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

#include <QPainter>

namespace ringside {

class FigureChart;

/// A legend entry as it is drawn.
struct LegendItem {
    FigureLegend entry;
    QColor colour;
    QPen pen = Qt::NoPen;
    std::optional<ArchitectureKind> architecture; ///< of a named series
    double symbolWidth = 0; ///< with the gap before the text
    QRectF rect; ///< in the chart's pixels
};

/// The named series, then the entries that explain styles. Their rectangles have only a size.
std::vector<LegendItem> legendItems(const FigureChart& chart);
void paintLegend(QPainter& painter, const FigureChart& chart);

} // namespace ringside
