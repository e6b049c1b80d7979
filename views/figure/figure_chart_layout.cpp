// SPDX-License-Identifier: GPL-3.0-or-later
// The margins around the plot: all texts have their room before the plot takes the rest.
#include "views/figure/figure_chart.h"

#include "views/figure/figure_frame.h"
#include "views/figure/figure_marks.h"
#include "views/figure/figure_overlay.h"
#include "views/figure/figure_points.h"

#include <QFontMetricsF>
#include <QGraphicsLayout>
#include <QValueAxis>

#include <algorithm>
#include <cmath>

namespace ringside {

/// The least of 1, 2, 5, 10 ... steps at which the labels have room; the axis' whole length where
/// only its ends have.
double FigureChart::tickInterval(const FigureAxis& axis, bool upright, const QSizeF& area) const {
    if (!axis.names.isEmpty())
        return axis.step; // a name says nothing about its neighbours
    const double length = axis.high - axis.low - 2 * axis.room;
    const double steps = std::max(1.0, std::round(length / axis.step));
    const double room = upright ? area.height() / (1.8 * m_textPixels)
                                : area.width() / (labelWidth(axis) + 1.5 * m_textPixels);
    for (double decade = 1; decade < steps; decade *= 10)
        for (const double factor : {1.0, 2.0, 5.0})
            if (factor * decade < steps && steps / (factor * decade) <= room)
                return factor * decade * axis.step;
    return length;
}

void FigureChart::setTicks(QValueAxis* axis, const FigureAxis& figureAxis, const QSizeF& area) {
    axis->setTickAnchor(figureAxis.low + figureAxis.room);
    axis->setTickInterval(tickInterval(figureAxis, axis == m_y, area));
    axis->setTickType(QValueAxis::TicksDynamic);
}

double FigureChart::labelWidth(const FigureAxis& axis) const {
    const QFontMetricsF metrics{textFont()};
    double widest = 0;
    const double last = axis.high - axis.room + axis.step / 2;
    for (double value = axis.low + axis.room; value <= last; value += axis.step)
        widest = std::max(widest, metrics.horizontalAdvance(axis.labelAt(value)));
    return widest;
}

bool FigureChart::titlesAlongAxes() const {
    return m_standalone && !m_figure.isEmpty() && m_figure.matrix.rows.isEmpty();
}

bool FigureChart::titleBelowAxis() const {
    constexpr double most = 10; // heights of text
    return titlesAlongAxes()
        || QFontMetricsF(textFont()).horizontalAdvance(m_figure.x.title) > most * m_textPixels;
}

double FigureChart::leftMargin() const {
    const QStringList& rows
        = m_figure.matrix.rows.isEmpty() ? m_figure.bars.rows : m_figure.matrix.rows;
    if (!rows.isEmpty()) {
        const QFontMetricsF metrics{textFont()};
        double widest = 0;
        for (const QString& row : rows)
            widest = std::max(widest, metrics.horizontalAdvance(row));
        return widest + 1.6 * m_textPixels;
    }
    const double title
        = titlesAlongAxes() && !m_figure.y.title.isEmpty() ? axisTitleHeight * m_textPixels : 0;
    return std::max(labelWidth(m_figure.y) + 1.6 * m_textPixels + title,
        labelWidth(m_figure.x) / 2 + m_textPixels);
}

double FigureChart::rightMargin() const {
    if (!m_figure.matrix.rows.isEmpty())
        return m_textPixels;
    const QFontMetricsF metrics(textFont(1, QFont::DemiBold));
    const double title
        = titleBelowAxis() ? 0 : QFontMetricsF(textFont()).horizontalAdvance(m_figure.x.title);
    double widest = labelWidth(m_figure.x) / 2 + title - (title > 0 ? 0 : m_textPixels);
    for (const FigureSeries& series : m_figure.series)
        if (!m_figure.keyed)
            widest = std::max(widest, metrics.horizontalAdvance(series.endLabel));
    for (qsizetype row = 0; row < m_figure.bars.endTexts.size(); ++row) {
        double sum = m_figure.bars.spans.empty()
            ? 0
            : m_figure.x.high; // a short bar leaves room for its words within the plot
        for (const FigureBarPart& part : m_figure.bars.parts)
            sum += part.values.value(row, 0);
        const double room = 0.7 * size().width() * (1 - std::min(1.0, sum / m_figure.x.high));
        widest = std::max(widest,
            QFontMetricsF(textFont()).horizontalAdvance(m_figure.bars.endTexts[row]) - room);
    }
    return std::min(widest, size().width() * 0.34) + (m_figure.keyed ? 1.5 : 2) * m_textPixels;
}

double FigureChart::belowPlot() const {
    if (!m_figure.matrix.rows.isEmpty())
        return 3.6 * m_textPixels;
    const bool titled = titleBelowAxis() && !m_figure.x.title.isEmpty();
    return (2.2 + (titled ? axisTitleHeight : 0)) * m_textPixels;
}

double FigureChart::heightForRows(qsizetype most) const {
    const bool matrix = !m_figure.matrix.rows.isEmpty();
    const qsizetype rows = matrix ? m_figure.matrix.rows.size() : m_figure.bars.rows.size();
    if (rows == 0)
        return 0;
    const FigureFrame frame(*this);
    return frame.above() + belowPlot() + frame.below()
        + double(std::min(rows, most)) * rowPitch * m_textPixels;
}

void FigureChart::layOut() {
    setArea();
    m_overlay->refresh();
}

/// False where there is no room for a plot.
bool FigureChart::setArea() {
    const double line = m_textPixels;
    const FigureFrame frame(*this);
    const double top = frame.above() + markRows(*this) * markRowHeight * line;
    const double bottom = belowPlot() + frame.below();
    // Whole pixels: Qt Charts leaves out the grid's last line where rounding puts it outside.
    const QRectF area(std::ceil(leftMargin()), std::ceil(top),
        std::floor(size().width() - leftMargin() - rightMargin()),
        std::floor(size().height() - top - bottom));
    if (area.width() <= 10 || area.height() <= 10)
        return false;
    // Ticks first: set after the plot area they make Qt Charts keep the old one's axes.
    setTicks(m_x, m_figure.x, area.size());
    setTicks(m_y, m_figure.y, area.size());
    setPlotArea(area);
    // Axes are placed when the layout is next activated, which may be never for a plot area
    // that has not changed; until then curves and axes would disagree.
    layout()->invalidate();
    layout()->activate();
    return true;
}

bool FigureChart::showsAxis(Qt::Orientation along) const {
    return (along == Qt::Horizontal ? m_x : m_y)->isVisible();
}

QList<double> FigureChart::ticks(Qt::Orientation along) const {
    const bool across = along == Qt::Horizontal;
    const FigureAxis& axis = across ? m_figure.x : m_figure.y;
    const double interval = (across ? m_x : m_y)->tickInterval();
    const double first = axis.low + axis.room;
    const double last = axis.high - axis.room + 1e-9 * (axis.high - axis.low);
    QList<double> positions;
    for (int i = 0; interval > 0 && first + i * interval <= last; ++i)
        positions << first + i * interval;
    return positions;
}

} // namespace ringside
