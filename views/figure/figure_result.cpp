// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/figure/figure_result.h"

#include "engine/words/number_text.h"
#include "views/figure/figure_picture.h"

#include <QCoreApplication>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <map>

namespace ringside {

namespace {

constexpr qsizetype maxResultItems = 8;

struct ResultText {
    Q_DECLARE_TR_FUNCTIONS(FigureResult)
};

struct NamedValue {
    QString name;
    double value = 0;
};

/// Three significant digits, and every digit of a whole number.
QString resultNumber(double value) {
    return std::abs(value) >= 100 ? QLocale().toString(value, 'f', 0)
                                  : QLocale().toString(value, 'g', 3);
}

/// With the unit of the tick labels, unless the axis label states it.
QString axisValueText(const FigureAxis& axis, double value) {
    static const QRegularExpression conversion(QStringLiteral("^%[.0-9]*[a-z]"));
    const QString unit = axis.label.isEmpty() || axis.base > 1 ? axis.format : QString();
    return resultNumber(value)
        + QString(unit).remove(conversion).replace(QStringLiteral("%%"), QStringLiteral("%"));
}

QString positionText(const FigureAxis& axis, double position) {
    constexpr double leastWithPrefix = 1e6;
    const bool hasPrefix
        = axis.prefixed || (axis.base > 1 && axis.valueAt(position) >= leastWithPrefix);
    return axis.names.isEmpty() && !hasPrefix ? axisValueText(axis, axis.valueAt(position))
                                              : axis.labelAt(position);
}

QString namedText(const QString& name, const QString& text) {
    return name.isEmpty() ? text : QStringLiteral("%1: %2").arg(name.simplified(), text);
}

QString limitedList(QStringList items) {
    if (const qsizetype rest = items.size() - maxResultItems; rest > 1) {
        items.resize(maxResultItems);
        items << ResultText::tr("and %1 more").arg(rest);
    }
    return items.join(QStringLiteral("; "));
}

/// The value with the first name that has it, and the number of others that have it too.
QString extremeText(const QList<NamedValue>& values, const NamedValue& extreme, const auto& text) {
    const QString shown = text(extreme.value);
    const auto equal = std::ranges::count_if(
        values, [&](const NamedValue& other) { return text(other.value) == shown; });
    return equal == 1 ? QStringLiteral("%1 (%2)").arg(shown, extreme.name.simplified())
                      : ResultText::tr("%1 (%2 and %3 more)")
                            .arg(shown, extreme.name.simplified(), QString::number(equal - 1));
}

/// `values` must not be empty; `text` formats one.
QString spreadText(const QList<NamedValue>& values, const auto& text) {
    const NamedValue lowest = std::ranges::min(values, {}, &NamedValue::value);
    const NamedValue highest = std::ranges::max(values, {}, &NamedValue::value);
    if (values.size() == 1)
        return extremeText(values, lowest, text);
    if (text(lowest.value) == text(highest.value))
        return ResultText::tr("%1 for all").arg(text(lowest.value));
    return ResultText::tr("lowest %1, highest %2")
        .arg(extremeText(values, lowest, text), extremeText(values, highest, text));
}

/// The ends of a curve, and an extreme between them that differs from both.
QString courseText(const Figure& figure, const QList<QPointF>& points) {
    const auto yText = [&](const QPointF& point) { return positionText(figure.y, point.y()); };
    const auto pointText = [&](const QPointF& point) {
        return ResultText::tr("%1 at %2").arg(yText(point), positionText(figure.x, point.x()));
    };
    if (points.size() == 1)
        return pointText(points.front());
    if (std::ranges::all_of(
            points, [&](const QPointF& point) { return yText(point) == yText(points.front()); }))
        return ResultText::tr("%1 from %2 to %3")
            .arg(yText(points.front()), positionText(figure.x, points.front().x()),
                positionText(figure.x, points.back().x()));
    QString text
        = ResultText::tr("from %1 to %2").arg(pointText(points.front()), pointText(points.back()));
    const auto isNew = [&](const QPointF& point) {
        return yText(point) != yText(points.front()) && yText(point) != yText(points.back());
    };
    if (const QPointF lowest = std::ranges::min(points, {}, &QPointF::y); isNew(lowest))
        text = ResultText::tr("%1, lowest %2").arg(text, pointText(lowest));
    if (const QPointF highest = std::ranges::max(points, {}, &QPointF::y); isNew(highest))
        text = ResultText::tr("%1, highest %2").arg(text, pointText(highest));
    return text;
}

QString categoriesText(const Figure& figure, const QList<QPointF>& points) {
    QList<NamedValue> values;
    for (const QPointF& point : points)
        values.push_back({positionText(figure.x, point.x()), point.y()});
    return spreadText(values, [&](double y) { return positionText(figure.y, y); });
}

QString seriesResult(const Figure& figure) {
    const FigureAxis& x = figure.x;
    // Where not all fit, results of runs go before the lines that predict them.
    const auto hasMarks = [](const FigureSeries& series) { return series.marker != Marker::None; };
    const bool onlyMarked = std::ssize(figure.series) > maxResultItems
        && std::ranges::any_of(figure.series, hasMarks);
    QStringList items;
    for (const FigureSeries& series : figure.series) {
        if (onlyMarked && !hasMarks(series))
            continue;
        std::map<qsizetype, QList<QPointF>> panels;
        for (const QPointF& point : series.points)
            if (std::isfinite(point.x()) && std::isfinite(point.y()))
                panels[x.panels.isEmpty() ? 0 : qsizetype((point.x() - x.low) / x.panelLength())]
                    << point;
        for (const auto& [panel, points] : panels) {
            QStringList names{series.name};
            if (!series.name.contains(x.panels.value(panel)))
                names << x.panels.value(panel);
            if (points.size() == 1 && positionText(x, points.front().x()) == series.name)
                names.clear();
            items << namedText(names.join(QStringLiteral(", ")),
                x.names.isEmpty() && !figure.columns ? courseText(figure, points)
                                                     : categoriesText(figure, points));
        }
    }
    return items.isEmpty()
        ? QString()
        : ResultText::tr("%1 against %2 – %3.")
              .arg(figure.y.displayTitle(), x.displayTitle(), limitedList(items));
}

/// Every bar has the same length, so the parts are the result.
QStringList shareItems(const Figure& figure) {
    const FigureBars& bars = figure.bars;
    QStringList items;
    for (const FigureBarPart& part : bars.parts) {
        QList<NamedValue> values;
        for (qsizetype row = 0; row < bars.rows.size(); ++row)
            values.push_back({bars.rows[row], part.values.value(row) / bars.whole});
        // The legend says "waiting, link" where the piece says "link".
        const auto entry
            = std::ranges::find(figure.legend, std::optional(part.fill), &FigureLegend::fill);
        const QString name = entry != figure.legend.end() && entry->word.contains(part.name)
            ? entry->word
            : part.name;
        if (std::ranges::any_of(values, [](const NamedValue& one) { return one.value >= 0.005; }))
            items << namedText(name, spreadText(values, shareText));
    }
    return items;
}

QStringList totalItems(const Figure& figure) {
    const FigureBars& bars = figure.bars;
    QList<NamedValue> totals;
    for (qsizetype row = 0; row < bars.rows.size(); ++row) {
        double total = 0;
        for (const FigureBarPart& part : bars.parts)
            total += std::isfinite(part.values.value(row)) ? part.values.value(row) : 0;
        totals.push_back({bars.rows[row], total});
    }
    const auto text = [&](double value) { return axisValueText(figure.x, value); };
    if (totals.size() > maxResultItems && bars.starts.isEmpty())
        return {spreadText(totals, text)};
    QStringList items;
    // A bar that starts at another one's end may stand for a negative difference.
    for (qsizetype row = 0; row < totals.size(); ++row)
        items << namedText(totals[row].name,
            bars.starts.isEmpty() ? text(totals[row].value)
                                  : bars.endTexts.value(row).simplified());
    return items;
}

QString barsResult(const Figure& figure) {
    const FigureBars& bars = figure.bars;
    const QString separator = QStringLiteral("; ");
    const QStringList items = bars.whole > 0 ? shareItems(figure) : totalItems(figure);
    return items.isEmpty()
        ? QString()
        : ResultText::tr("%1 by %2 – %3.")
              .arg(figure.x.displayTitle(), bars.rowTitle, items.join(separator));
}

/// The largest sum of the values of spans that overlap in one row.
double peakOf(const std::vector<FigureSpan>& spans, qsizetype row) {
    std::map<double, double> changes;
    for (const FigureSpan& span : spans)
        if (qsizetype(span.row) == row) {
            changes[span.begin] += span.value;
            changes[span.end] -= span.value;
        }
    double level = 0, peak = 0;
    for (const auto& [at, change] : changes)
        peak = std::max(peak, level += change);
    return peak;
}

/// Of the rows [first, end), which belong to one run.
QString lanesText(const Figure& figure, qsizetype first, qsizetype end) {
    const FigureBars& bars = figure.bars;
    if (!bars.spanValueTitle.isEmpty()) {
        QList<NamedValue> peaks;
        for (qsizetype row = first; row < end; ++row)
            peaks.push_back({bars.rows[row], peakOf(bars.spans, row)});
        return spreadText(peaks, bytesText);
    }
    const double length = bars.laneEnds.value(first, figure.x.high) - figure.x.low;
    QList<NamedValue> kinds;
    for (const FigureSpan& span : bars.spans) {
        if (span.row < double(first) || span.row >= double(end))
            continue;
        auto kind = std::ranges::find(kinds, span.name, &NamedValue::name);
        if (kind == kinds.end())
            kind = kinds.insert(kinds.end(), {span.name, 0});
        kind->value += (span.end - span.begin) / length / double(end - first);
    }
    QStringList shares;
    for (const NamedValue& kind : kinds)
        shares << QStringLiteral("%1 %2").arg(kind.name, shareText(kind.value));
    return ResultText::tr("length %1, of which %2")
        .arg(resultNumber(length), shares.join(QStringLiteral(", ")));
}

/// A row without a name holds the heading of the rows below it.
QString spansResult(const Figure& figure) {
    const FigureBars& bars = figure.bars;
    QStringList items;
    for (qsizetype first = 0; first < bars.rows.size();) {
        qsizetype end = first;
        while (end < bars.rows.size() && !bars.rows[end].isEmpty())
            ++end;
        if (end > first)
            items << namedText(bars.headings.value(first - 1), lanesText(figure, first, end));
        first = end + 1;
    }
    return bars.spanValueTitle.isEmpty()
        ? ResultText::tr("%1, mean of the lanes – %2.")
              .arg(figure.x.displayTitle(), limitedList(items))
        : ResultText::tr("Peak by %1 – %2.").arg(bars.rowTitle, limitedList(items));
}

QString matrixResult(const FigureMatrix& matrix) {
    QList<NamedValue> cells;
    for (qsizetype index = 0; index < matrix.values.size() && !matrix.columns.isEmpty(); ++index)
        if (std::isfinite(matrix.values[index]))
            cells.push_back({ResultText::tr("row %1, column %2")
                                 .arg(matrix.rows.value(index / matrix.columns.size()),
                                     matrix.columns[index % matrix.columns.size()]),
                matrix.values[index]});
    return cells.isEmpty() ? QString()
                           : ResultText::tr("Cells give %1 (%2; %3) – %4.")
                                 .arg(matrix.unit, matrix.rowTitle, matrix.columnTitle,
                                     spreadText(cells, resultNumber));
}

} // namespace

QString figureResult(const Figure& figure) {
    if (figure.picture)
        return figure.picture->result(figure.pictureNames);
    if (!figure.matrix.rows.isEmpty())
        return matrixResult(figure.matrix);
    if (!figure.bars.spans.empty())
        return spansResult(figure);
    if (!figure.bars.rows.isEmpty())
        return barsResult(figure);
    return seriesResult(figure);
}

} // namespace ringside
