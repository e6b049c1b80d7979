// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"
#include "engine/scenario/sample_count.h"
#include "views/charts/model_curve.h"
#include "views/charts/run_figures.h"
#include "views/explore/explore_curves.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/session/measurements.h"

#include <QCoreApplication>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ringside {

namespace {

constexpr double dimmed = 0.28; ///< strength of what is not highlighted

double place(int workers) {
    return std::log2(double(workers));
}

/// Of an epoch of all samples, in the unit of the quantity's axis.
std::optional<double> valueOfEpoch(
    ExploreQuantity quantity, const Scenario& scenario, double epochSeconds) {
    if (quantity == ExploreQuantity::EpochTime)
        return epochSeconds;
    if (quantity != ExploreQuantity::Throughput || epochSeconds <= 0)
        return std::nullopt;
    return double(assumedSampleCount(scenario)) / epochSeconds / 1e3;
}

std::vector<FigureSeries> predictedSeries(
    ExploreQuantity quantity, const Scenario& scenario, const ExploreCurve& curve) {
    const bool chosen = curve.kind == scenario.architecture.kind,
               time = quantity == ExploreQuantity::EpochTime;
    std::vector<ModelPoint> points;
    for (std::size_t i = 0; i < exploreWorkers().size(); ++i) {
        const int workers = exploreWorkers()[i];
        if (std::isnan(curve.bytesPerStep[i])) // the model cannot be split among these workers
            continue;
        if (quantity == ExploreQuantity::Traffic)
            points.push_back({workers, {place(workers), curve.bytesPerStep[i] / 1e6}});
        else if (const auto& known = curve.forecasts[i];
                 known && std::isfinite(known->epochSeconds))
            points.push_back({workers,
                {place(workers), time ? known->epochSeconds : known->samplesPerSecond / 1e3},
                *known});
    }
    std::vector<FigureSeries> series
        = modelCurve(curve.kind, points, chosen ? 2.6 : 1.6, time && chosen);
    if (quantity == ExploreQuantity::Traffic)
        series.front().notes.clear();
    return series;
}

FigureSeries simulatedSeries(ExploreQuantity quantity, const Scenario& scenario,
    ArchitectureKind kind, const SimulatedEpochs& simulated) {
    FigureSeries series;
    series.name
        = QCoreApplication::translate("Explore", "%1, simulated").arg(architectureShortName(kind));
    series.architecture = kind;
    series.line = Qt::NoPen;
    series.strength = 0.55;
    series.filling = MarkerFilling::None;
    series.marker = markerOf(kind);
    for (const auto& [key, seconds] : simulated)
        if (key.first == kind)
            if (const auto value = valueOfEpoch(quantity, scenario, seconds)) {
                series.points << QPointF(place(key.second), *value);
                series.notes << QCoreApplication::translate(
                    "Explore", "%1, %2: %3 per epoch, simulated")
                                    .arg(architectureName(kind), workersText(key.second),
                                        durationText(seconds));
            }
    return series;
}

FigureSeries measuredSeries(ExploreQuantity quantity, const Scenario& scenario,
    ArchitectureKind kind, const Measurements& measurements) {
    FigureSeries series;
    const QString word = runKindText(kindOfProcesses(scenario));
    series.name = QStringLiteral("%1, %2").arg(architectureShortName(kind), word);
    series.architecture = kind;
    series.line = Qt::NoPen;
    series.marker = markerOf(kind);
    for (const MeasuredPoint& point : measurements.points(scenario, kind)) {
        const auto value = quantity == ExploreQuantity::Throughput && point.samplesPerSecond > 0
            ? point.samplesPerSecond / 1e3
            : valueOfEpoch(quantity, scenario, point.mean);
        if (!value)
            continue;
        series.points << QPointF(place(point.workers), *value);
        series.halfIntervals << (quantity == ExploreQuantity::EpochTime ? point.halfInterval : 0);
        series.notes << QCoreApplication::translate(
            "Explore", "%1, %2: %3 per epoch (%4; number of runs: %5)")
                            .arg(architectureName(kind), workersText(point.workers),
                                durationText(point.mean), word)
                            .arg(point.runs);
    }
    return series;
}

/// Where the time of the chosen architecture's epoch goes: cumulative curves, lowest first.
void addParts(Figure& figure, const ExploreCurve& curve) {
    struct Part {
        const char* name;
        double Forecast::*seconds;
        Qt::PenStyle line;
    };
    const Part parts[]{
        {QT_TRANSLATE_NOOP("Explore", "compute"), &Forecast::computeSeconds, Qt::SolidLine},
        {QT_TRANSLATE_NOOP("Explore", "+ network"), &Forecast::networkSeconds, Qt::DashLine},
        {QT_TRANSLATE_NOOP("Explore", "+ waiting"), &Forecast::waitSeconds, Qt::DashDotLine}};
    std::vector<double> sum(exploreWorkers().size(), 0);
    for (const Part& part : parts) {
        FigureSeries series;
        series.name = series.endLabel = QCoreApplication::translate("Explore", part.name);
        series.architecture = curve.kind;
        series.line = part.line;
        for (std::size_t i = 0; i < sum.size(); ++i)
            if (curve.forecasts[i]) {
                sum[i] += (*curve.forecasts[i]).*part.seconds;
                series.points << QPointF(place(exploreWorkers()[i]), sum[i]);
            }
        figure.series.push_back(std::move(series));
    }
}

void setWords(Figure& figure, ExploreQuantity quantity, const Scenario& scenario) {
    const QString chosen = architectureName(scenario.architecture.kind);
    switch (quantity) {
    case ExploreQuantity::EpochTime:
        figure.title = QCoreApplication::translate("Explore", "Epoch time");
        figure.subtitle = figure.y.title = QCoreApplication::translate("Explore", "s per epoch");
        figure.y.label = QCoreApplication::translate("Explore", "Epoch time (s)");
        break;
    case ExploreQuantity::Throughput:
        figure.title = QCoreApplication::translate("Explore", "Throughput");
        figure.subtitle = figure.y.title
            = QCoreApplication::translate("Explore", "thousand samples per second");
        break;
    case ExploreQuantity::Traffic:
        figure.title = QCoreApplication::translate("Explore", "Traffic");
        figure.subtitle = figure.y.title
            = QCoreApplication::translate("Explore", "MB sent per worker per step");
        break;
    case ExploreQuantity::Parts:
        figure.title = QCoreApplication::translate("Explore", "Time breakdown: %1").arg(chosen);
        figure.subtitle = figure.y.title
            = QCoreApplication::translate("Explore", "seconds per epoch, stacked");
        break;
    }
}

/// So many curves lie apart only where equal heights are equal ratios.
bool wantsPowers(const Figure& figure) {
    constexpr std::ptrdiff_t many = 7;
    return std::ranges::count_if(figure.series, [](const FigureSeries& series) {
        return !series.endLabel.isEmpty();
    }) >= many;
}

void usePowers(Figure& figure) {
    double lowest = 0, highest = 0;
    for (FigureSeries& series : figure.series) {
        if (series.notes.isEmpty()) // one worker alone sends nothing
            series.points.removeIf([](const QPointF& point) { return point.y() <= 0; });
        for (qsizetype i = 0; i < series.points.size(); ++i) {
            double& y = series.points[i].ry();
            lowest = lowest > 0 ? std::min(lowest, y) : y;
            highest = std::max(highest, y);
            if (i < series.halfIntervals.size())
                series.halfIntervals[i] /= y * std::numbers::ln10;
            y = std::log10(y);
        }
        for (QList<double>* edge : {&series.bandLow, &series.bandHigh})
            edge->clear();
    }
    const QString title = figure.y.title, label = figure.y.label;
    figure.y = powerAxis(lowest, highest, 10, 5);
    figure.y.title = title;
    figure.y.label = label;
}

void fitAxes(Figure& figure) {
    double highest = 0, last = 0;
    for (const FigureSeries& series : figure.series)
        for (const QPointF& point : series.points) {
            highest = std::max(highest, point.y());
            last = std::max(last, point.x());
        }
    const QString title = figure.y.title, label = figure.y.label;
    figure.x = {QCoreApplication::translate("Explore", "workers"), 0, std::max(3.0, last), 1,
        QStringLiteral("%.0f")};
    figure.x.base = 2;
    figure.y = niceAxis(0, highest > 0 ? highest * 1.02 : 1, 5);
    figure.y.title = title;
    figure.y.label = label;
    if (wantsPowers(figure))
        usePowers(figure);
}

void addOwnPoint(Figure& figure, const Scenario& scenario, const Forecast& own) {
    const ArchitectureKind kind = scenario.architecture.kind;
    const int workers = scenario.cluster.workers;
    std::erase_if(
        figure.series, [](const FigureSeries& series) { return series.points.isEmpty(); });
    const bool hasCurve = std::ranges::count(figure.series, kind, &FigureSeries::architecture) > 0;
    FigureSeries point
        = modelCurve(kind, {{workers, {place(workers), own.epochSeconds}, own}}, 1, false).front();
    point.line = Qt::NoPen;
    point.marker = markerOf(kind);
    if (hasCurve)
        point.endLabel.clear();
    figure.series.push_back(std::move(point));
    figure.note = splitScalingText(scenario);
    figure.legend.push_back({figure.note});
    fitAxes(figure);
    figure.x.high = std::ceil(figure.x.high);
}

} // namespace

QString splitScalingText(const Scenario& scenario) {
    return QCoreApplication::translate(
        "Explore", "More workers split the model further (replicas: %1).")
        .arg(scenario.architecture.dataParallel);
}

bool ExploreLook::shows(ArchitectureKind kind) const {
    return shown.empty() || std::find(shown.begin(), shown.end(), kind) != shown.end();
}

Figure exploreFigure(ExploreQuantity quantity, const Scenario& scenario,
    const std::vector<ExploreCurve>& curves, const SimulatedEpochs& simulated,
    const Measurements& measurements, const ExploreLook& look) {
    Figure figure;
    const auto add = [&figure, &look](FigureSeries series) {
        if (look.highlighted && series.architecture == look.highlighted)
            series.width += 1;
        else if (look.highlighted)
            series.strength *= dimmed;
        figure.series.push_back(std::move(series));
    };
    for (const ExploreCurve& curve : curves) {
        if (quantity != ExploreQuantity::Parts && !look.shows(curve.kind))
            continue;
        if (quantity == ExploreQuantity::Parts) {
            if (curve.kind == scenario.architecture.kind)
                addParts(figure, curve);
            continue;
        }
        for (const Measurement* run : measurements.runs(scenario, curve.kind))
            figure.runs.push_back(figureRun(*run));
        for (FigureSeries& series : predictedSeries(quantity, scenario, curve))
            add(std::move(series));
        for (FigureSeries dots : {simulatedSeries(quantity, scenario, curve.kind, simulated),
                 measuredSeries(quantity, scenario, curve.kind, measurements)})
            if (!dots.points.isEmpty())
                add(std::move(dots));
    }
    explainModelCurves(figure);
    setWords(figure, quantity, scenario);
    figure.stamps
        = {wholeEpochText(), QCoreApplication::translate("Explore", "predicted and simulated")};
    fitAxes(figure);
    return figure;
}

Figure yourEpochFigure(const Scenario& scenario, std::vector<ExploreCurve> curves,
    const Measurements& measurements, std::optional<ArchitectureKind> other) {
    const ArchitectureKind own = scenario.architecture.kind;
    const int workers = scenario.cluster.workers;
    constexpr int fewest = 16;
    for (ExploreCurve& curve : curves)
        for (std::size_t i = 0; i < exploreWorkers().size(); ++i)
            if (exploreWorkers()[i] > std::max(fewest, 2 * workers)
                || (exploreWorkers()[i] == 1 && workers > 1))
                curve.forecasts[i].reset();
    Figure figure = exploreFigure(ExploreQuantity::EpochTime, scenario, curves, {}, measurements,
        {{own, other.value_or(own)}, {}});
    figure.title = QCoreApplication::translate("Explore", "Epoch time vs. workers");
    for (const ExploreCurve& curve : curves)
        if (curve.own)
            addOwnPoint(figure, scenario, *curve.own);
    double first = place(workers);
    for (FigureSeries& series : figure.series) {
        if (series.architecture == own)
            series.endLabel.replace(architectureShortName(own),
                QCoreApplication::translate("Explore", "your scenario"));
        if (!series.points.isEmpty())
            first = std::min(first, series.points.front().x());
    }
    figure.x.low = std::floor(first);
    figure.x.high = std::max(figure.x.high, figure.x.low + 1);
    figure.marks = {{place(workers), workersText(workers)}};
    return figure;
}

void addBefore(Figure& figure, ArchitectureKind kind, const std::vector<ExploreCurve>& curves,
    const QString& value) {
    FigureSeries before;
    before.name = before.endLabel = QCoreApplication::translate("Explore", "before: %1").arg(value);
    before.architecture = kind;
    before.line = Qt::DashLine;
    before.width = 2.6;
    before.strength = dimmed;
    for (const ExploreCurve& curve : curves)
        for (std::size_t i = 0; i < exploreWorkers().size() && curve.kind == kind; ++i)
            if (const double x = place(exploreWorkers()[i]);
                curve.forecasts[i] && x >= figure.x.low && x <= figure.x.high)
                before.points << QPointF(x, curve.forecasts[i]->epochSeconds);
    const double low = figure.x.low, high = figure.x.high;
    figure.series.insert(figure.series.begin(), std::move(before));
    fitAxes(figure);
    figure.x.low = low;
    figure.x.high = high;
}

} // namespace ringside
