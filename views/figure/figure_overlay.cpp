// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/figure/figure_overlay.h"

#include "views/figure/figure_bars.h"
#include "views/figure/figure_chart.h"
#include "views/figure/figure_end_labels.h"
#include "views/figure/figure_frame.h"
#include "views/figure/figure_marks.h"
#include "views/figure/figure_point_labels.h"
#include "views/figure/figure_points.h"
#include "views/figure/figure_spans.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace ringside {

void drawTextAt(QPainter& painter, QPointF leftCentre, const QString& text) {
    const QFontMetricsF metrics(painter.font());
    painter.drawText(QPointF(leftCentre.x(), leftCentre.y() + metrics.capHeight() / 2), text);
}

FigureOverlay::FigureOverlay(FigureChart* chart)
    : QGraphicsItem(chart)
    , m_chart(chart) {
    setZValue(100);
    setAcceptedMouseButtons(Qt::NoButton);
}

QRectF FigureOverlay::boundingRect() const {
    return QRectF(QPointF(), m_chart->size());
}

void FigureOverlay::refresh() {
    prepareGeometryChange();
    update();
}

void FigureOverlay::paint(QPainter* painter, const QStyleOptionGraphicsItem*, QWidget*) {
    painter->setRenderHint(QPainter::Antialiasing);
    paintMarkLines(*painter, *m_chart);
    paintPoints(*painter, *m_chart);
    paintBars(*painter, *m_chart);
    paintSpans(*painter, *m_chart);
    paintMatrix(*painter, *m_chart);
    paintPointLabels(*painter, *m_chart);
    paintEndLabels(*painter, *m_chart);
    paintMarkWords(*painter, *m_chart);
    paintTicks(*painter);
    paintAxisTitles(*painter);
    FigureFrame(*m_chart).paint(*painter);
    paintEmptyText(*painter);
}

/// Qt Charts would write dots in the place of numbers that it takes for too wide.
void FigureOverlay::paintTicks(QPainter& painter) const {
    const Figure& figure = m_chart->figure();
    const QRectF area = m_chart->plotArea();
    const double line = m_chart->textPixels();
    painter.setFont(m_chart->textFont());
    painter.setPen(m_chart->axisColour());
    const QFontMetricsF metrics(painter.font());
    double nextFree = -1e9; // names may be too long for all to be written
    if (m_chart->showsAxis(Qt::Horizontal))
        for (const double tick : m_chart->ticks(Qt::Horizontal)) {
            const QString label = figure.x.labelAt(tick);
            const double width = metrics.horizontalAdvance(label);
            const double left = m_chart->toScene(QPointF(tick, 0)).x() - width / 2;
            if (left < nextFree)
                continue;
            drawTextAt(painter, QPointF(left, area.bottom() + 1.2 * line), label);
            nextFree = left + width + 0.4 * line;
        }
    if (m_chart->showsAxis(Qt::Vertical))
        for (const double tick : m_chart->ticks(Qt::Vertical)) {
            const QString label = figure.y.labelAt(tick);
            const double y = m_chart->toScene(QPointF(0, tick)).y();
            drawTextAt(painter,
                QPointF(area.left() - metrics.horizontalAdvance(label) - 0.7 * line, y), label);
        }
}

void FigureOverlay::paintAxisTitles(QPainter& painter) const {
    const QRectF area = m_chart->plotArea();
    const double line = m_chart->textPixels();
    const FigureAxis &x = m_chart->figure().x, &y = m_chart->figure().y;
    if (!m_chart->figure().matrix.rows.isEmpty())
        return;
    painter.setFont(m_chart->textFont());
    painter.setPen(m_chart->axisColour());
    if (!m_chart->titleBelowAxis()) {
        drawTextAt(painter,
            QPointF(
                area.right() + m_chart->labelWidth(x) / 2 + 0.6 * line, area.bottom() + 1.2 * line),
            x.title);
        return;
    }
    const QFontMetricsF metrics(painter.font());
    const auto half
        = [&metrics](const QString& text) { return metrics.horizontalAdvance(text) / 2; };
    drawTextAt(
        painter, QPointF(area.center().x() - half(x.title), area.bottom() + 2.7 * line), x.title);
    if (!m_chart->titlesAlongAxes() || !m_chart->showsAxis(Qt::Vertical))
        return;
    painter.save();
    // Beside the middle of the plot; one that is longer goes on below it, not into the title.
    const double begin
        = std::max(area.center().y() + half(y.title), area.top() - 0.5 * line + 2 * half(y.title));
    painter.translate(area.left() - m_chart->labelWidth(y) - 1.7 * line, begin);
    painter.rotate(-90);
    drawTextAt(painter, QPointF(), y.title);
    painter.restore();
}

void FigureOverlay::paintEmptyText(QPainter& painter) const {
    const Figure& figure = m_chart->figure();
    if (!figure.isEmpty())
        return;
    painter.setFont(m_chart->textFont(1));
    painter.setPen(m_chart->theme().secondary);
    const int flags = int(Qt::AlignCenter) | Qt::TextWordWrap;
    const QRectF words = painter.boundingRect(m_chart->plotArea(), flags, figure.emptyText);
    if (!m_chart->transparent()) // no grid line through words
        painter.fillRect(words.adjusted(-6, -2, 6, 2), m_chart->theme().panel);
    painter.drawText(m_chart->plotArea(), flags, figure.emptyText);
}

} // namespace ringside
