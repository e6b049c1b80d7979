// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/figure/figure_parts.h"

#include "views/figure/line_style.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <cmath>

namespace ringside {

namespace {

struct PartName {
    FigurePart part;
    const char *id, *title;
};
constexpr std::array<PartName, 14> partNames{{
    {FigurePart::Predicted, "predicted", QT_TRANSLATE_NOOP("FigureParts", "Predictions")},
    {FigurePart::Published, "published", QT_TRANSLATE_NOOP("FigureParts", "Published values")},
    {FigurePart::Ideal, "ideal", QT_TRANSLATE_NOOP("FigureParts", "Ideal scaling")},
    {FigurePart::Limit, "limit", QT_TRANSLATE_NOOP("FigureParts", "Limit or target")},
    {FigurePart::Finding, "finding", QT_TRANSLATE_NOOP("FigureParts", "Finding")},
    {FigurePart::ErrorBars, "error-bars", QT_TRANSLATE_NOOP("FigureParts", "Error bars")},
    {FigurePart::Bands, "bands", QT_TRANSLATE_NOOP("FigureParts", "Bands")},
    {FigurePart::Marks, "marks", QT_TRANSLATE_NOOP("FigureParts", "Event marks")},
    {FigurePart::MarkLabels, "mark-labels", QT_TRANSLATE_NOOP("FigureParts", "Mark labels")},
    {FigurePart::PointLabels, "point-labels", QT_TRANSLATE_NOOP("FigureParts", "Point labels")},
    {FigurePart::BarLabels, "bar-labels", QT_TRANSLATE_NOOP("FigureParts", "Bar labels")},
    {FigurePart::Notes, "notes", QT_TRANSLATE_NOOP("FigureParts", "Notes in the legend")},
    {FigurePart::Legend, "legend", QT_TRANSLATE_NOOP("FigureParts", "Legend")},
    {FigurePart::Grid, "grid", QT_TRANSLATE_NOOP("FigureParts", "Grid")},
}};

/// An entry such as "points: simulated". Markers that tell kinds of run apart are not.
bool isLegendNote(const Figure& figure, const FigureLegend& entry) {
    if (entry.isNote() || entry.fill || entry.tick || entry.marker == Marker::Saltire
        || entry.part == FigurePart::Ideal)
        return false;
    const auto explainsMarker = [](const FigureLegend& one) {
        return one.marker != Marker::None && one.marker != Marker::Saltire;
    };
    return !explainsMarker(entry) || std::ranges::count_if(figure.legend, explainsMarker) == 1;
}

void addPartsOfSeries(FigureParts& parts, const Figure& figure) {
    const auto isData = [](const FigureSeries& one) {
        return one.part == FigurePart::Data && !one.points.isEmpty();
    };
    const bool hasData = std::ranges::any_of(figure.series, isData);
    for (const FigureSeries& series : figure.series) {
        if (hasData && series.part != FigurePart::Data && !series.points.isEmpty())
            parts.insert(series.part);
        if (std::ranges::any_of(
                series.halfIntervals + series.halfWidths, [](double half) { return half > 0; }))
            parts.insert(FigurePart::ErrorBars);
        if (!series.bandLow.isEmpty())
            parts.insert(FigurePart::Bands);
        if (!series.pointLabels.join(QString()).isEmpty())
            parts.insert(FigurePart::PointLabels);
        if (!series.endLabel.isEmpty())
            parts.insert(FigurePart::Legend);
    }
}

/// The points of a curve take over its name and its line from a hidden prediction.
void removeSeries(Figure& figure, const FigureParts& hidden) {
    const auto isHidden = [&](const FigureSeries& one) { return hidden.contains(one.part); };
    if (std::ranges::none_of(figure.series, isHidden))
        return;
    keepLineStyles(figure);
    for (const FigureSeries& gone : figure.series) {
        if (!isHidden(gone) || gone.part != FigurePart::Predicted || !gone.architecture)
            continue;
        const FigureSeries* curve = namedCurveOf(figure, gone);
        const auto points = std::ranges::find_if(figure.series, [&](const FigureSeries& one) {
            return !isHidden(one) && one.line == Qt::NoPen && one.architecture == gone.architecture
                && one.variant == gone.variant && one.shade == gone.shade
                && (!figure.keyed || &one > &gone);
        });
        if (points != figure.series.end() && figure.keyed && points->points.size() > 1)
            points->line = Qt::SolidLine;
        if (points != figure.series.end() && curve == &gone)
            points->endLabel = gone.endLabel;
        else if (curve == &gone)
            for (ResultDetail& detail : figure.details)
                detail.names.removeAll(gone.endLabel);
    }
    std::erase_if(figure.series, isHidden);
    std::erase_if(figure.details, [&](const ResultDetail& detail) {
        return detail.names.isEmpty()
            || (hidden.contains(FigurePart::Predicted) && detail.text == simulatedPredictionText());
    });
}

void removeAnnotations(Figure& figure, const FigureParts& hidden) {
    for (FigureSeries& series : figure.series) {
        if (hidden.contains(FigurePart::ErrorBars))
            series.halfIntervals = series.halfWidths = series.intervalsBelow = {};
        if (hidden.contains(FigurePart::Bands))
            series.bandLow = series.bandHigh = {};
        if (hidden.contains(FigurePart::PointLabels))
            series.pointLabels.clear();
    }
    if (hidden.contains(FigurePart::Marks))
        figure.marks.clear();
    if (hidden.contains(FigurePart::MarkLabels))
        for (FigureMark& mark : figure.marks)
            mark.text.clear();
    if (hidden.contains(FigurePart::BarLabels))
        figure.bars.endTexts.clear();
    if (hidden.contains(figure.bars.markPart) && !figure.bars.marks.isEmpty()) {
        figure.bars.marks.clear();
        std::erase_if(figure.legend, [](const FigureLegend& entry) { return entry.tick; });
    }
    figure.hidesLegend = hidden.contains(FigurePart::Legend);
    figure.hidesGrid = hidden.contains(FigurePart::Grid);
}

void removeExplanations(Figure& figure, const FigureParts& gone) {
    const bool lostIntervals = gone.contains(FigurePart::ErrorBars);
    // A caption that is one text does not say which sentence is about the intervals.
    if (lostIntervals
        && std::ranges::count(figure.legend, FigurePart::ErrorBars, &FigureLegend::part) == 0)
        figure.legend.push_back(
            {QCoreApplication::translate("FigureParts", "intervals are not shown")});
    std::vector<FigureLegend> kept;
    for (FigureLegend entry : figure.legend) {
        if (gone.contains(FigurePart::Notes) && isLegendNote(figure, entry))
            continue;
        if (gone.contains(entry.part))
            entry.word = entry.wordWithoutPart;
        if (lostIntervals && std::exchange(entry.whisker, false) && entry.marker == Marker::None)
            continue;
        if (!entry.word.isEmpty())
            kept.push_back(entry);
    }
    figure.legend = kept;
}

} // namespace

FigureParts allFigureParts() {
    FigureParts parts;
    for (const PartName& name : partNames)
        parts.insert(name.part);
    return parts;
}

QString partId(FigurePart part) {
    const auto name = std::ranges::find(partNames, part, &PartName::part);
    return name == partNames.end() ? QString() : QString::fromLatin1(name->id);
}

std::optional<FigurePart> partFromId(const QString& id) {
    for (const PartName& name : partNames)
        if (id == QLatin1String(name.id))
            return name.part;
    return std::nullopt;
}

QString partIds(const FigureParts& parts) {
    QStringList ids;
    for (const FigurePart part : parts)
        ids << partId(part);
    return ids.join(QStringLiteral(", "));
}

QString partTitle(FigurePart part) {
    const auto name = std::ranges::find(partNames, part, &PartName::part);
    return name == partNames.end() ? QString()
                                   : QCoreApplication::translate("FigureParts", name->title);
}

FigureParts partsOf(const Figure& figure) {
    FigureParts parts;
    addPartsOfSeries(parts, figure);
    if (!figure.series.empty() || !figure.bars.parts.empty())
        parts.insert(FigurePart::Grid);
    if (std::ranges::any_of(figure.bars.marks, [](double mark) { return std::isfinite(mark); }))
        parts.insert(figure.bars.markPart);
    if (!figure.bars.endTexts.join(QString()).isEmpty())
        parts.insert(FigurePart::BarLabels);
    for (const FigureMark& mark : figure.marks) {
        parts.insert(FigurePart::Marks);
        if (!mark.text.isEmpty())
            parts.insert(FigurePart::MarkLabels);
    }
    const bool hasOneColour = figure.bars.parts.size() == 1 && !(figure.bars.whole > 0);
    for (const FigureLegend& entry : figure.legend) {
        if (!entry.isNote() && !(entry.fill && hasOneColour))
            parts.insert(FigurePart::Legend);
        if (isLegendNote(figure, entry))
            parts.insert(FigurePart::Notes);
    }
    return parts;
}

Figure withoutParts(Figure figure, const FigureParts& hidden) {
    if (hidden.empty())
        return figure;
    FigureParts gone = partsOf(figure), removed = hidden;
    std::erase_if(removed, [&](FigurePart part) { return !gone.contains(part); });
    removeSeries(figure, removed);
    removeAnnotations(figure, removed);
    const FigureParts left = partsOf(figure); // a band goes with its line
    std::erase_if(
        gone, [&](FigurePart part) { return left.contains(part) && !removed.contains(part); });
    removeExplanations(figure, gone);
    if (!figure.tableColumns.isEmpty()) // the columns of marks and of x intervals are the last
        figure.tableColumns.resize(figureTable(figure).columns.size());
    return figure;
}

QString simulatedPredictionText() {
    return QCoreApplication::translate(
        "ModelCurve", "the prediction is simulated where no formula applies");
}

} // namespace ringside
