// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

#include <QPainter>

namespace ringside {

class FigureChart;

/// Draws the spans and row headings of the chart's figure.
void paintSpans(QPainter&, const FigureChart&);
/// The tooltip of the span at a position; empty if there is none.
QString spanNote(const FigureChart&, const QPointF& position);
/// One row per span.
FigureTable spanTable(const Figure&);

} // namespace ringside
