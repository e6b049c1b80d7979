// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/scaling_figures.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/scenario_json.h"
#include "views/charts/model_curve.h"
#include "views/charts/run_figures.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/scenario/layout_table.h"
#include "views/portable/scenario/workload_view.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/session/measurements.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ringside {

namespace {

struct ScalingFigureText {
    Q_DECLARE_TR_FUNCTIONS(Scaling)
};

constexpr double dimmedStrength = 0.28;

/// In the unit of the quantity's axis.
double axisValue(ScalingQuantity quantity, const Forecast& known) {
    const std::array values{known.epochSeconds, known.stepSeconds, known.samplesPerSecond,
        100 * known.scalingEfficiency, known.bytesPerStep / 1e6};
    return values.at(std::size_t(quantity));
}

bool isPlotted(ScalingQuantity quantity, const ScalingPoint& point) {
    return std::isfinite(axisValue(quantity, point.forecast))
        && (quantity != ScalingQuantity::EpochTime || !point.exceedsData);
}

QString pointNoteText(const QString& name, ScalingQuantity quantity, const Forecast& known) {
    return QStringLiteral("%1, %2: %3, %4. %5")
        .arg(name, workersText(known.input.scenario.cluster.workers),
            scalingValueText(quantity, known), sourceText(known.source),
            theoryText(std::string(known.formulaLimit)))
        .trimmed();
}

FigureSeries dotSeries(ArchitectureKind kind, const QString& source) {
    return {.name = QStringLiteral("%1, %2").arg(architectureShortName(kind), source),
        .architecture = kind,
        .line = Qt::NoPen,
        .marker = markerOf(kind)};
}

/// The model's lines, and the simulations that check them.
std::vector<FigureSeries> curveSeries(
    ScalingQuantity quantity, const ScalingCurve& curve, bool own) {
    const QString name = curve.network.isEmpty() ? architectureName(curve.kind) : curve.network;
    std::vector<ModelPoint> points;
    FigureSeries dots = dotSeries(curve.kind, sourceText(EstimateSource::Simulation));
    dots.strength = 0.55;
    dots.filling = MarkerFilling::None;
    for (const ScalingPoint& point : curve.points) {
        if (!isPlotted(quantity, point))
            continue;
        const double x = std::log2(point.workers);
        points.push_back({point.workers, {x, axisValue(quantity, point.forecast)}, point.forecast,
            pointNoteText(name, quantity, point.forecast)});
        if (point.simulated && quantity != ScalingQuantity::Traffic) {
            dots.points << QPointF(x, axisValue(quantity, *point.simulated));
            dots.notes << pointNoteText(name, quantity, *point.simulated);
        }
    }
    std::vector<FigureSeries> all = modelCurve(
        curve.kind, points, own ? 2.6 : 1.6, own && quantity == ScalingQuantity::EpochTime);
    if (points.size() == 1) // too few for a line
        all.front().marker = markerOf(curve.kind);
    if (!dots.points.isEmpty())
        all.push_back(std::move(dots));
    for (FigureSeries& series : all)
        if (!curve.network.isEmpty()) {
            series.architecture.reset();
            for (QString* text : {&series.name, &series.endLabel})
                text->replace(architectureShortName(curve.kind), curve.network);
        }
    return all;
}

void addRuns(Figure& figure, ScalingQuantity quantity, const Scenario& scenario,
    ArchitectureKind kind, const Measurements& measurements) {
    const bool time = quantity == ScalingQuantity::EpochTime;
    if (!time && quantity != ScalingQuantity::Throughput)
        return;
    const QString source = runKindText(kindOfProcesses(scenario));
    FigureSeries series = dotSeries(kind, source);
    for (const MeasuredPoint& point : measurements.points(scenario, kind)) {
        const double rate = point.samplesPerSecond > 0
            ? point.samplesPerSecond
            : double(assumedSampleCount(scenario)) / point.mean;
        series.points << QPointF(std::log2(point.workers), time ? point.mean : rate);
        series.halfIntervals << (time ? point.halfInterval : 0);
        series.notes << ScalingFigureText::tr("%1, %2: %3 per epoch (%4; number of runs: %5)")
                            .arg(architectureName(kind), workersText(point.workers),
                                durationText(point.mean), source)
                            .arg(point.runs);
    }
    for (const Measurement* run : measurements.runs(scenario, kind))
        figure.runs.push_back(figureRun(*run));
    if (!series.points.isEmpty())
        figure.series.push_back(std::move(series));
}

/// Cumulative curves, lowest first.
std::vector<FigureSeries> breakdownSeries(const ScalingCurve& curve) {
    const std::array names{ScalingFigureText::tr("compute"), ScalingFigureText::tr("+ network"),
        ScalingFigureText::tr("+ waiting")};
    constexpr std::array lines{Qt::SolidLine, Qt::DashLine, Qt::DashDotLine};
    std::vector<FigureSeries> parts;
    for (std::size_t part = 0; part < names.size(); ++part) {
        parts.push_back({names[part], names[part], curve.kind, lines[part]});
        for (const auto& [workers, known, exceedsData, simulated] : curve.points)
            if (!exceedsData)
                parts.back().points << QPointF(std::log2(workers),
                    known.computeSeconds + (part > 0 ? known.networkSeconds : 0)
                        + (part > 1 ? known.waitSeconds : 0));
    }
    return parts;
}

FigureAxis useLogarithmicAxis(std::vector<FigureSeries>& all) {
    double lowest = 0, highest = 0;
    for (FigureSeries& series : all) {
        while (!series.points.isEmpty()
            && series.points.front().y() <= 0) { // one worker sends nothing
            series.points.removeFirst();
            series.notes = series.notes.mid(1);
        }
        for (qsizetype i = 0; i < series.points.size(); ++i) {
            double& y = series.points[i].ry();
            lowest = lowest > 0 ? std::min(lowest, y) : y;
            highest = std::max(highest, y);
            if (i < series.halfIntervals.size())
                series.halfIntervals[i] /= y * std::numbers::ln10;
            y = std::log10(y);
        }
        series.bandLow = series.bandHigh = {};
    }
    return highest > 0 ? powerAxis(lowest, highest, 10, 5) : niceAxis(0, 1, 5);
}

void fitScalingAxes(Figure& figure, ScalingQuantity quantity) {
    constexpr std::ptrdiff_t manyCurves = 7; // these lie apart only on a logarithmic axis
    const bool efficiency = quantity == ScalingQuantity::Efficiency;
    double highest = efficiency ? 100 : 0, last = 0;
    for (const FigureSeries& series : figure.series)
        for (const QPointF& point : series.points) {
            highest = std::max(highest, point.y());
            last = std::max(last, point.x());
        }
    figure.x = {ScalingFigureText::tr("workers"), 0, std::max(3.0, std::ceil(last)), 1,
        QStringLiteral("%.0f"), 2};
    const auto curves = std::ranges::count_if(
        figure.series, [](const FigureSeries& series) { return !series.endLabel.isEmpty(); });
    const bool takesWeeks = quantity == ScalingQuantity::EpochTime && highest > 1e6;
    const int ticks = efficiency && highest > 100.1 ? 7 : 5; // so that 101 % ends at 120, not 150
    figure.y = quantity == ScalingQuantity::Throughput || takesWeeks
            || (curves >= manyCurves && !efficiency)
        ? useLogarithmicAxis(figure.series)
        : niceAxis(0, highest > 0 ? highest * (efficiency ? 0.999 : 1.02) : 1, ticks);
    const QStringList units{ScalingFigureText::tr("s per epoch"),
        ScalingFigureText::tr("s per step"), ScalingFigureText::tr("samples/s"),
        QStringLiteral("%"), ScalingFigureText::tr("MB sent per worker per step"),
        ScalingFigureText::tr("seconds per epoch, stacked")};
    const QStringList labels{ScalingFigureText::tr("Epoch time (s)"),
        ScalingFigureText::tr("Step time (s)"), ScalingFigureText::tr("Throughput (samples/s)"),
        ScalingFigureText::tr("Scaling efficiency (%)")};
    figure.subtitle = figure.y.title = units[qsizetype(quantity)];
    figure.y.label = labels.value(qsizetype(quantity));
}

Figure unfittedFigure(ScalingQuantity quantity, const Scenario& scenario,
    const ScalingCurves& curves, const Measurements& measurements) {
    Figure figure{.title = scalingTitles()[qsizetype(quantity)]};
    if (quantity == ScalingQuantity::Breakdown) {
        figure.title += QStringLiteral(": ") + architectureName(curves.front().kind);
        figure.series = breakdownSeries(curves.front());
    } else {
        for (const ScalingCurve& curve : curves) {
            const bool here = curve.network.isEmpty();
            std::ranges::move(
                curveSeries(quantity, curve, here && curve.kind == scenario.architecture.kind),
                std::back_inserter(figure.series));
            if (here)
                addRuns(figure, quantity, scenario, curve.kind, measurements);
        }
        for (FigureSeries& series : figure.series)
            if (curves.size() == 2 && !curves.back().network.isEmpty() && series.architecture
                && !series.endLabel.isEmpty())
                series.endLabel = networkName(scenario); // only the networks differ
        explainModelCurves(figure);
    }
    const int workers = scenario.cluster.workers;
    figure.marks = {{std::log2(workers), workersText(workers)}};
    figure.stamps = QStringList{modelText(scenario), networkName(scenario),
        (splitsModel(scenario.architecture.kind)
                ? ScalingFigureText::tr("batch size %1 per replica")
                : ScalingFigureText::tr("batch size %1 per worker"))
            .arg(scenario.training.batch),
        supports(scenario, Capability::GpuCosts)
            ? precisionText(scenario)
            : ScalingFigureText::tr("%1-bit gradients").arg(scenario.cluster.gradientBits),
        stragglerText(scenario)};
    if (const auto gpus = scenario.cluster.gpusPerNode)
        figure.stamps << ScalingFigureText::tr("GPUs per node: %1").arg(*gpus);
    if (quantity == ScalingQuantity::EpochTime || quantity == ScalingQuantity::Breakdown)
        figure.stamps << wholeEpochText();
    figure.stamps << ScalingFigureText::tr("predicted and simulated");
    figure.source = {{QStringLiteral("scenario"), QString::fromStdString(scenarioToText(scenario))},
        {QStringLiteral("version"), QCoreApplication::applicationVersion()}};
    return figure;
}

} // namespace

QStringList scalingTitles() {
    return {ScalingFigureText::tr("Epoch time"), ScalingFigureText::tr("Step time"),
        ScalingFigureText::tr("Throughput"), ScalingFigureText::tr("Scaling efficiency"),
        ScalingFigureText::tr("Traffic"), ScalingFigureText::tr("Time breakdown")};
}

QString scalingValueText(ScalingQuantity quantity, const Forecast& forecast) {
    const double rate = forecast.samplesPerSecond, efficiency = forecast.scalingEfficiency;
    switch (quantity) {
    case ScalingQuantity::StepTime:
        return durationText(forecast.stepSeconds);
    case ScalingQuantity::Throughput:
        return (rate < 100 ? QLocale().toString(rate, 'g', 3) : countText(std::llround(rate)))
            + u' ' + ScalingFigureText::tr("samples/s");
    case ScalingQuantity::Efficiency:
        return efficiency < 0.001 ? QStringLiteral("< ") + shareText(0.001) : shareText(efficiency);
    case ScalingQuantity::Traffic:
        return bytesText(forecast.bytesPerStep);
    default:
        return durationText(forecast.epochSeconds);
    }
}

Figure scalingFigure(ScalingQuantity quantity, const Scenario& scenario,
    const ScalingCurves& curves, const Measurements& measurements) {
    if ((quantity == ScalingQuantity::EpochTime || quantity == ScalingQuantity::Breakdown)
        && !supports(scenario, Capability::Epochs))
        return {.title = scalingTitles()[qsizetype(quantity)],
            .emptyText = lackText(scenario, Capability::Epochs)};
    Figure figure = unfittedFigure(quantity, scenario, curves, measurements);
    fitScalingAxes(figure, quantity);
    return figure;
}

void highlightArchitecture(Figure& figure, ArchitectureKind kind) {
    if (std::ranges::count(figure.series, kind, &FigureSeries::architecture) == 0)
        return;
    for (FigureSeries& series : figure.series)
        if (series.architecture == kind)
            series.width += 1;
        else
            series.strength *= dimmedStrength;
}

Figure yourEpochFigure(const Scenario& scenario, ScalingCurves curves,
    const Measurements& measurements, const ScalingCurve* before) {
    const ArchitectureKind own = scenario.architecture.kind;
    const int first = std::min(2, scenario.cluster.workers);
    for (ScalingCurve& curve : curves)
        std::erase_if(
            curve.points, [first](const ScalingPoint& point) { return point.workers < first; });
    const bool hasEpochs = supports(scenario, Capability::Epochs);
    const ScalingQuantity quantity
        = hasEpochs ? ScalingQuantity::EpochTime : ScalingQuantity::Throughput;
    Figure figure = unfittedFigure(quantity, scenario, curves, measurements);
    figure.title = hasEpochs ? ScalingFigureText::tr("Epoch time vs. workers")
                             : ScalingFigureText::tr("Throughput vs. workers");
    double low = std::log2(scenario.cluster.workers), high = low;
    for (FigureSeries& series : figure.series) {
        if (series.architecture == own)
            series.endLabel.replace(
                architectureShortName(own), ScalingFigureText::tr("your scenario"));
        for (const QPointF& point : series.points) {
            low = std::min(low, point.x());
            high = std::max(high, point.x());
        }
    }
    if (before) {
        const QString name = ScalingFigureText::tr("before: %1").arg(before->network);
        FigureSeries pale{name, name, before->kind, Qt::DashLine, 2.6, dimmedStrength};
        for (const ScalingPoint& point : before->points)
            if (const double x = std::log2(point.workers);
                !point.exceedsData && x >= low && x <= high)
                pale.points << QPointF(x, axisValue(quantity, point.forecast));
        figure.series.insert(figure.series.begin(), std::move(pale));
    }
    if (splitsModel(own))
        figure.legend.push_back({figure.note = splitScalingText(scenario)});
    fitScalingAxes(figure, quantity);
    figure.x.low = std::floor(low);
    figure.x.high = std::max(std::ceil(high), figure.x.low + 1);
    return figure;
}

} // namespace ringside
