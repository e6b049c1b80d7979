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
void setRange(FigureAxis& axis, const FigureAxis& fitted) {
    axis.low = fitted.low;
    axis.high = fitted.high;
    axis.step = fitted.step;
    axis.format
        = fitted.format + axis.format.section(u' ', 1, -1, QString::SectionIncludeLeadingSep);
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
    setRange(figure.x, fittedAxis(figure.series, Qt::Horizontal, {.fromZero = false}));
    if (!(figure.y.base > 1))
        setRange(figure.y,
            fittedAxis(figure.series, Qt::Vertical,
                {.fromZero = figure.y.low == 0, .ticks = 4, .limit = figure.y.high}));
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
    if (!figure.bars.parts.empty() && !(figure.bars.whole > 0) && !x.isFixed) {
        double longest = x.low;
        for (qsizetype row = 0; row < figure.bars.rows.size(); ++row)
            longest = std::max(longest, barEnd(figure.bars, row));
        endAxisAt(x, longest);
    }
    if (figure.series.empty())
        return;
    const QPointF limit = dataLimit(figure);
    if (!y.isFixed && !(y.base > 1) && limit.y() >= y.low + y.step && limit.y() <= y.high) {
        const double span = limit.y() - y.low, nextTick = y.low + std::ceil(span / y.step) * y.step;
        y.high = std::max(
            limit.y() + 0.05 * span, nextTick < limit.y() + 0.15 * span ? nextTick : y.low);
    }
    if (!x.names.isEmpty() || !x.panels.isEmpty() || x.isFixed)
        return;
    endAxisAt(x, limit.x());
    const auto hasMarkers = [](const FigureSeries& one) { return one.marker != Marker::None; };
    if (x.room == 0 && std::ranges::any_of(figure.series, hasMarkers)) {
        x.room = 0.035 * (x.high - x.low);
        x.low -= x.room;
        x.high += x.room;
    }
}

FigureAxis fittedAxis(
    const std::vector<FigureSeries>& all, Qt::Orientation along, const AxisFit& fit) {
    const bool isX = along == Qt::Horizontal;
    double low = INFINITY, high = -low;
    const auto add = [&](double value, double half = 0) {
        if (std::isfinite(value + half))
            low = std::min(low, value - half), high = std::max(high, value + half);
    };
    for (const FigureSeries& series : all) {
        for (const QPointF& point : series.points + series.singles)
            add(isX ? point.x() : point.y());
        for (const double edge : isX ? QList<double>() : series.bandLow + series.bandHigh)
            add(edge);
    }
    if (low > high)
        low = high = 0;
    bool isScatter = false;
    for (const FigureSeries& series : all)
        for (qsizetype i = 0; i < series.points.size(); ++i) {
            add(isX ? series.points[i].x() : series.points[i].y(),
                (isX ? series.halfWidths : series.halfIntervals).value(i, 0));
            isScatter = isScatter || !series.halfWidths.isEmpty();
        }
    const double margin
        = isX && !isScatter ? 0 : 0.05 * std::max(high - low, 0.02 * std::abs(high));
    high = std::min(fit.limit, std::max(fit.reach, high + margin));
    low = fit.fromZero ? 0 : std::max(0.0, std::min(low - margin, high - fit.minSpan));
    if (fit.isWhole && high - low <= fit.ticks)
        return {{}, std::floor(low), std::max(std::floor(low) + 1, std::ceil(high)), 1,
            QStringLiteral("%.0f")};
    return niceAxis(low, std::max(high, low + fit.minSpan), fit.ticks);
}

AxisFit learningFit(bool isAccuracy) {
    return isAccuracy ? AxisFit{.fromZero = false, .ticks = 4, .minSpan = 10, .limit = 100}
                      : AxisFit{.ticks = 4};
}

Figure withNamesAboveBars(Figure figure) {
    constexpr qsizetype maxBeside = 26, maxRows = 12;
    FigureBars& bars = figure.bars;
    if (bars.parts.empty() || bars.rows.isEmpty() || bars.rows.size() > maxRows
        || !bars.stragglers.isEmpty()
        || std::ranges::max(bars.rows, {}, &QString::size).size() <= maxBeside)
        return figure;
    const auto addGaps = [](auto& list, const auto& gap) {
        for (qsizetype row = list.size(); row-- > 0;)
            list.insert(row, gap);
    };
    for (const QString& name : std::exchange(bars.rows, QStringList(2 * bars.rows.size())))
        bars.headings << name << QString();
    for (FigureBarPart& part : bars.parts) {
        addGaps(part.values, 0.0);
        addGaps(part.labels, QString());
        addGaps(part.shortLabels, QString());
    }
    addGaps(bars.endTexts, QString());
    addGaps(bars.endPatterns, QString());
    addGaps(bars.marks, double(NAN));
    addGaps(bars.starts, 0.0);
    return figure;
}

} // namespace ringside
