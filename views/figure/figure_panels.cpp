// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/figure/figure_panels.h"

#include "views/figure/figure_chart.h"
#include "views/figure/figure_frame.h"
#include "views/figure/figure_overlay.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>

namespace ringside {

namespace {

constexpr double panelTitlePitch = 1.2; ///< in heights of text

QFont panelTitleFont(const FigureChart& chart) {
    return chart.textFont(0, QFont::DemiBold);
}

QStringList panelTitleLines(const FigureChart& chart, const QString& title) {
    const auto [left, right] = chart.sideMargins();
    const double width
        = (chart.size().width() - left - right) / double(chart.figure().x.panels.size());
    return brokenLines(panelTitleFont(chart), title, width, QStringLiteral(" "));
}

} // namespace

double panelTitleHeight(const FigureChart& chart) {
    qsizetype lines = 0;
    for (const QString& title : chart.figure().x.panels)
        lines = std::max(lines, panelTitleLines(chart, title).size());
    return double(lines) * panelTitlePitch * chart.textPixels();
}

void paintPanels(QPainter& painter, const FigureChart& chart) {
    const FigureAxis& axis = chart.figure().x;
    if (axis.panels.isEmpty() || !chart.showsAxis(Qt::Horizontal))
        return;
    const QRectF area = chart.plotArea();
    const double pitch = panelTitlePitch * chart.textPixels();
    painter.setPen(QPen(chart.axisColour(), 0.8));
    for (const double tick : chart.ticks(Qt::Horizontal)) {
        const QPointF top(chart.toScene({tick, 0}).x(), area.bottom());
        painter.drawLine(top, top + QPointF(0, 0.3 * chart.textPixels()));
    }
    painter.setFont(panelTitleFont(chart));
    const QFontMetricsF metrics(painter.font());
    for (qsizetype panel = 0; panel < axis.panels.size(); ++panel) {
        const double begin = axis.low + double(panel) * axis.panelLength();
        const double left = chart.toScene({begin, 0}).x();
        const double centre = chart.toScene({begin + axis.panelLength() / 2, 0}).x();
        painter.setPen(QPen(chart.axisColour(), 0.8));
        if (panel > 0)
            painter.drawLine(QPointF(left, area.top()), QPointF(left, area.bottom()));
        painter.setPen(chart.theme().text);
        const QStringList lines = panelTitleLines(chart, axis.panels[panel]);
        double y = area.top() - (double(lines.size()) + 0.6) * pitch;
        for (const QString& line : lines)
            drawTextAt(painter, {centre - metrics.horizontalAdvance(line) / 2, y += pitch}, line);
    }
}

} // namespace ringside
