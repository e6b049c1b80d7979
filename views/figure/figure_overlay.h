// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

#include <QGraphicsItem>

namespace ringside {

class FigureChart;
struct Theme;

/// Points, whiskers, bars, cells, legend and all texts of a FigureChart.
class FigureOverlay : public QGraphicsItem {
public:
    explicit FigureOverlay(FigureChart* chart);
    QRectF boundingRect() const override;
    void paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*) override;
    void refresh();

private:
    void paintXTicks(QPainter& painter) const;
    void paintYAxis(QPainter& painter) const;
    void paintXTitleAndNote(QPainter& painter) const;
    void paintHeadline(QPainter& painter) const;
    void paintEmptyText(QPainter& painter) const;

    FigureChart* m_chart;
};

/// Left-aligned text whose x-height stands around the given height.
void drawTextAt(QPainter& painter, QPointF leftCentre, const QString& text);

} // namespace ringside
