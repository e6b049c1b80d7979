// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/figure/figure_fit.h"

#include <algorithm>
#include <cmath>

#include <QPolygonF>

namespace ringside {

namespace {

/// The largest x and y of all points, intervals, bands and marks.
QPointF dataLimit(const Figure& figure) {
    double right = figure.x.low, top = figure.y.low;
    for (const FigureSeries& series : figure.series)
        for (qsizetype i = 0; i < series.points.size(); ++i) {
            const QPointF& point = series.points[i];
            right = std::max(right, point.x() + series.halfWidths.value(i, 0));
            top = std::max(
                {top, point.y() + series.halfIntervals.value(i, 0), series.bandHigh.value(i, top)});
        }
    for (const FigureMark& mark : figure.marks)
        right = std::max(right, mark.x);
    return {right, top};
}

/// Keeps at least two ticks.
void endAxisAt(FigureAxis& axis, double limit) {
    if (limit >= axis.low + axis.room + axis.step)
        axis.high = std::min(axis.high, limit + axis.room);
}

/// Keeps the titles and the unit of the ticks.
void setRange(FigureAxis& axis, double low, double high, int ticks) {
    const FigureAxis fitted = niceAxis(low, high, ticks);
    axis.low = fitted.low;
    axis.high = fitted.high;
    axis.step = fitted.step;
    axis.format = fitted.format + axis.format.mid(axis.format.indexOf(u'f') + 1);
}

} // namespace

void cropSeries(FigureSeries& series, double low, double high) {
    if (series.marker == Marker::None && series.line != Qt::SolidLine) {
        constexpr double unlimited = 1e100;
        const auto parts = clippedToBox(
            series.points, {.low = low, .high = high}, {.low = -unlimited, .high = unlimited});
        series.points = parts.value(0);
        return;
    }
    const auto indexAfter = [&](double x) {
        return std::ranges::upper_bound(series.points, x, {}, &QPointF::x) - series.points.begin();
    };
    const qsizetype first = indexAfter(low), count = indexAfter(high) - first;
    series.points = series.points.mid(first, count);
    series.notes = series.notes.mid(first, count);
}

void refitAxes(Figure& figure) {
    std::erase_if(figure.series, [](const FigureSeries& one) { return one.points.isEmpty(); });
    QPolygonF all;
    for (const FigureSeries& series : figure.series)
        all << series.points;
    const QRectF bounds = all.boundingRect();
    setRange(figure.x, bounds.left(), bounds.right(), 6);
    if (!(figure.y.base > 1))
        setRange(figure.y, figure.y.low == 0 ? 0 : bounds.top(), bounds.bottom(), 4);
    std::erase_if(figure.marks,
        [&](const FigureMark& mark) { return mark.x < bounds.left() || mark.x > bounds.right(); });
}

double piecesEnd(const FigureBars& bars, qsizetype row) {
    double end = bars.starts.value(row, 0);
    for (const FigureBarPart& part : bars.parts)
        end += std::max(0.0, part.values.value(row, 0));
    return bars.lengthOf(end);
}

double barEnd(const FigureBars& bars, qsizetype row) {
    // std::max ignores a NaN mark
    return std::max(piecesEnd(bars, row), bars.lengthOf(bars.marks.value(row, 0)));
}

void fitAxesToData(Figure& figure) {
    FigureAxis &x = figure.x, &y = figure.y;
    if (!figure.bars.parts.empty() && !(figure.bars.whole > 0)) {
        double longest = x.low;
        for (qsizetype row = 0; row < figure.bars.rows.size(); ++row)
            longest = std::max(longest, barEnd(figure.bars, row));
        endAxisAt(x, longest);
    }
    if (figure.series.empty())
        return;
    const QPointF limit = dataLimit(figure);
    if (!(y.base > 1) && limit.y() >= y.low + y.step && limit.y() <= y.high)
        y.high = limit.y() + 0.05 * (limit.y() - y.low);
    if (!x.names.isEmpty() || !x.panels.isEmpty())
        return;
    endAxisAt(x, limit.x());
    const auto hasMarkers = [](const FigureSeries& one) { return one.marker != Marker::None; };
    if (x.room == 0 && std::ranges::any_of(figure.series, hasMarkers)) {
        x.room = 0.035 * (x.high - x.low);
        x.low -= x.room;
        x.high += x.room;
    }
}

} // namespace ringside
