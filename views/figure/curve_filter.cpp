// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/figure/curve_filter.h"

#include "views/figure/figure_caption.h"
#include "views/figure/line_style.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace ringside {

namespace {

/// "4" is neither in "64 workers" nor in "0.4". A no-break space counts as a space.
bool namesCurve(const QString& text, const QString& name) {
    const QRegularExpression words(QStringLiteral(R"((?<!\w|\d[.,])%1(?!\w|[.,]\d))")
                                       .arg(QRegularExpression::escape(text.simplified())),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
    return !text.isEmpty() && name.simplified().contains(words);
}

} // namespace

QStringList curveNames(const Figure& figure) {
    QStringList names;
    for (const FigureSeries& series : figure.series)
        if (series.architecture && !series.endLabel.isEmpty() && !series.points.isEmpty())
            names << series.endLabel;
    names.removeDuplicates();
    return names;
}

QString unmatchedCurveText(const Figure& figure, const QStringList& texts) {
    const QStringList names = curveNames(figure);
    for (const QString& text : texts)
        if (!text.isEmpty() && std::ranges::none_of(names, [&](const QString& name) {
                return namesCurve(text, name);
            }))
            return text;
    return {};
}

Figure withCurves(const Figure& figure, const QStringList& texts) {
    const QStringList all = curveNames(figure);
    QStringList hidden = all;
    for (const QString& text : texts)
        hidden.removeIf([&](const QString& name) { return namesCurve(text, name); });
    if (hidden.isEmpty() || hidden.size() == all.size())
        return figure;
    const Figure whole = withCaption(figure);
    Figure shown = whole;
    shown.series.clear();
    for (const FigureSeries& series : whole.series) {
        const FigureSeries* curve = namedCurveOf(whole, series);
        const bool marksCrossing = !series.architecture && !series.pointLabels.isEmpty();
        if (curve ? !hidden.contains(curve->endLabel) : !marksCrossing)
            shown.series.push_back(series);
    }
    for (ResultDetail& detail : shown.details)
        detail.names.removeIf([&](const QString& name) { return hidden.contains(name); });
    std::erase_if(shown.details, [](const ResultDetail& one) { return one.names.isEmpty(); });
    shown.legend.push_back({QCoreApplication::translate("CurveFilter", "%1 of %2 curves are shown")
                                .arg(all.size() - hidden.size())
                                .arg(all.size())});
    return shown;
}

QString suggestedCurveText(const Figure& figure) {
    constexpr qsizetype maxCurves = 6; // as many as there are markers and dash patterns
    const QStringList names = curveNames(figure);
    return names.size() > maxCurves && !figure.columns
        ? names.back().section(QStringLiteral(", "), -1).simplified()
        : QString();
}

} // namespace ringside
