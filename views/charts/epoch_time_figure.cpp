// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/workload.h"
#include "views/charts/live_epoch.h"
#include "views/charts/model_curve.h"
#include "views/charts/run_figures.h"
#include "views/figure/figure_markers.h"
#include "views/portable/moment/run_store.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/scenario/forecast.h"
#include "views/session/measurements.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <map>
#include <ranges>
#include <set>

namespace ringside {

namespace {

constexpr int fewestWorkersShown = 8;
/// Each of these is shown with the other two.
constexpr std::array usualKinds{
    ArchitectureKind::Ring, ArchitectureKind::Ps, ArchitectureKind::P2p};
constexpr std::array multiNodeKinds{
    ArchitectureKind::Ring, ArchitectureKind::Hierarchical, ArchitectureKind::Sharded};

struct EpochTimeFigureText {
    Q_DECLARE_TR_FUNCTIONS(EpochTimeFigure)
};

/// By worker count: every count up to 32, and about 32 more in a larger cluster.
std::map<int, ComputeDraws> drawsUpTo(int workers, const Scenario& scenario, double computeS) {
    constexpr int dense = 32;
    const int stride = int(std::bit_ceil(unsigned(workers))) / dense;
    std::map<int, ComputeDraws> draws;
    for (int w = 1; w <= workers; ++w)
        if (w <= dense || w % stride == 0 || w == workers)
            draws[w] = computeDraws(scenario, w, computeS);
    return draws;
}

/// Each point starts from what choosing its worker count gives.
std::vector<ModelPoint> modelPoints(const Modelled& model, const Measurements& measurements,
    ArchitectureKind kind, const std::map<int, ComputeDraws>& draws) {
    std::vector<ModelPoint> points;
    for (const auto& [w, drawn] : draws) {
        const Scenario* chosen = measurements.adjustedChoice(model.scenario, w);
        if (const auto known = chosen ? forecast(modelled(*chosen, measurements), kind, w)
                                      : forecast(model, kind, w, &drawn);
            known && std::isfinite(known->epochSeconds))
            points.push_back({w, QPointF(w, known->epochSeconds), *known});
    }
    return points;
}

FigureSeries printedSeries(ArchitectureKind kind, const std::vector<ModelPoint>& points) {
    FigureSeries series{.line = Qt::DotLine, .width = 1.8};
    bool reported = false;
    for (const ModelPoint& point : points)
        if (const auto& printed = point.forecast.printed) {
            series.points << QPointF(point.workers, printed->epochSeconds);
            reported = printed->source == "reported";
        }
    series.name = series.endLabel = (reported ? EpochTimeFigureText::tr("%1, published")
                                              : EpochTimeFigureText::tr("%1, adapted eq."))
                                        .arg(architectureShortName(kind));
    return series;
}

QString modelLegend(const Modelled& model) {
    if (model.room)
        return EpochTimeFigureText::tr("predicted from measured links (%1, %2)")
            .arg(durationText(model.room->linkLatencyS),
                rateText(model.room->linkBandwidthBitsPerS));
    return model.host
        ? EpochTimeFigureText::tr("predicted for this host, %n core(s)", nullptr, model.host->cores)
        : EpochTimeFigureText::tr("predicted");
}

void addModelCurves(Figure& figure, const Modelled& model, const Measurements& measurements,
    const std::vector<ArchitectureKind>& kinds, int workers, bool equation) {
    const std::map<int, ComputeDraws> draws
        = drawsUpTo(workers, model.scenario, *model.computeSeconds);
    const auto samples = double(assumedSampleCount(model.scenario));
    bool fewerSamples = false;
    figure.legend.push_back({modelLegend(model), Qt::DashLine});
    for (const ArchitectureKind kind : kinds) {
        const std::vector<ModelPoint> points = modelPoints(model, measurements, kind, draws);
        const bool chosen = kind == model.scenario.architecture.kind; // other bands would hide it
        for (FigureSeries& series : modelCurve(kind, points, chosen ? 2.4 : 1.8, chosen))
            figure.series.push_back(std::move(series));
        for (const ModelPoint& point : points)
            fewerSamples |= isEager(kind)
                && point.forecast.samplesPerSecond * point.forecast.epochSeconds < 0.98 * samples;
        if (FigureSeries paper = printedSeries(kind, points); chosen && equation
            && supports(model.scenario, Capability::Training) && !paper.points.isEmpty()) {
            figure.series.insert(figure.series.begin(), std::move(paper));
            figure.legend.push_back(
                {EpochTimeFigureText::tr("dotted grey line: equation of arXiv 1909.02061")});
        }
    }
    if (std::ranges::any_of(
            figure.series, [](const FigureSeries& series) { return !series.bandLow.isEmpty(); }))
        figure.legend.push_back(
            {EpochTimeFigureText::tr("shaded: prediction if compute time is off by ±%1 %")
                    .arg(QLocale().toString(100 * theory::calibrationTolerance, 'g', 6))});
    explainModelCurves(figure);
    if (fewerSamples) {
        figure.note = EpochTimeFigureText::tr("eager-SGD epochs process fewer samples");
        figure.legend.push_back({figure.note});
    }
}

/// Simulated runs of studies, as hollow markers.
void addSimulatedPoints(Figure& figure, const Scenario& scenario, const Measurements& measurements,
    const std::vector<ArchitectureKind>& kinds) {
    const QString word = EpochTimeFigureText::tr("simulated runs");
    const std::size_t before = figure.series.size();
    for (const ArchitectureKind kind : kinds) {
        FigureSeries series{.name = QStringLiteral("%1, %2").arg(architectureShortName(kind), word),
            .architecture = kind,
            .line = Qt::NoPen,
            .marker = markerOf(kind),
            .filling = MarkerFilling::None};
        for (const MeasuredPoint& point : measurements.simulatedPoints(scenario, kind)) {
            series.points << QPointF(point.workers, point.mean);
            series.halfIntervals << point.halfInterval;
        }
        if (!series.points.isEmpty())
            figure.series.push_back(std::move(series));
    }
    if (figure.series.size() > before)
        figure.legend.push_back(
            {.word = word, .marker = figure.series.back().marker, .filling = MarkerFilling::None});
}

/// The phase on screen, unless its run has ended and it counts as a measurement.
void addLivePoint(Figure& figure, const ShownPhase& phase) {
    const RunStore& run = phase.store;
    const std::optional<double> seconds = runningEpochSeconds(phase);
    if (!seconds
        || (run.end() && supports(run.scenario(), Capability::BuiltInMessages)
            && !epochsOfPhase(run.epochs(), run.phases(), phase.index).empty()))
        return;
    const ArchitectureKind kind = run.scenario().architecture.kind;
    const QString word
        = run.end() ? EpochTimeFigureText::tr("this run") : EpochTimeFigureText::tr("live");
    figure.series.push_back(
        {.name = QStringLiteral("%1, %2").arg(architectureShortName(run.scenario()), word),
            .architecture = kind,
            .line = Qt::NoPen,
            .marker = markerOf(kind),
            .points = {QPointF(run.scenario().cluster.workers, *seconds)},
            .pointLabels = {durationText(*seconds)},
            .filling = MarkerFilling::Half});
    figure.legend.push_back({.word = supports(run.scenario(), Capability::BuiltInMessages)
            ? word
            : architectureShortName(run.scenario()),
        .marker = markerOf(kind),
        .filling = MarkerFilling::Half});
}

FigureSeries measuredSeries(
    const Scenario& scenario, const Architecture& kind, const Measurements& measurements) {
    FigureSeries series;
    const QString word = runKindText(kindOfProcesses(scenario));
    series.name = QStringLiteral("%1, %2").arg(architectureShortName(kind.kind), word);
    series.architecture = kind.kind;
    series.line = Qt::NoPen; // the curve between dots is the model's
    series.marker = markerOf(kind.kind);
    for (const MeasuredPoint& point : measurements.points(scenario, kind.kind)) {
        series.points << QPointF(point.workers, point.mean);
        series.halfIntervals << point.halfInterval;
        QString note = EpochTimeFigureText::tr("%1, %2: %3 per epoch, %4, runs: %5")
                           .arg(architectureName(kind.kind), workersText(point.workers),
                               durationText(point.mean), word)
                           .arg(point.runs);
        if (point.halfInterval > 0)
            note += EpochTimeFigureText::tr(", 95 % CI ± %1").arg(durationText(point.halfInterval));
        series.notes << note;
    }
    return series;
}

/// How far the axis goes: no run of the set-up stands beyond it.
int mostWorkers(const Scenario& scenario, const Measurements& measurements,
    const std::vector<ArchitectureKind>& kinds) {
    int most = std::max(fewestWorkersShown, scenario.cluster.workers);
    for (const ArchitectureKind kind : kinds)
        for (const auto& points :
            {measurements.points(scenario, kind), measurements.simulatedPoints(scenario, kind)})
            if (!points.empty())
                most = std::max(most, points.back().workers);
    return most;
}

/// What the dots are: "emulated", of how many runs each, and whether they have an interval.
FigureLegend dotsEntry(const Scenario& scenario, const std::vector<FigureSeries>& dots,
    const Measurements& measurements) {
    FigureLegend entry{runKindText(kindOfProcesses(scenario)), Qt::NoPen, dots.front().marker};
    int fewest = 0, most = 0;
    for (const FigureSeries& series : dots)
        for (const MeasuredPoint& point : measurements.points(scenario, *series.architecture)) {
            fewest = fewest ? std::min(fewest, point.runs) : point.runs;
            most = std::max(most, point.runs);
            entry.whisker = entry.whisker || point.halfInterval > 0;
        }
    if (entry.whisker)
        entry.word += EpochTimeFigureText::tr(", mean of %1 runs")
                          .arg(fewest == most ? QString::number(most)
                                              : QStringLiteral("%1 – %2").arg(fewest).arg(most));
    if (entry.whisker)
        entry.word += EpochTimeFigureText::tr(", 95 % CI");
    return entry;
}

/// An architecture's marker depends on the curves that are shown, and not on which of them have
/// points, so it stays the same while runs are added.
void assignMarkers(Figure& figure, const std::vector<ArchitectureKind>& kinds) {
    std::vector<FigureSeries> markers;
    markers.reserve(kinds.size());
    for (const ArchitectureKind kind : kinds)
        markers.push_back({.architecture = kind, .marker = markerOf(kind)});
    separateMarkers(markers);
    for (FigureSeries& series : figure.series)
        if (const auto own
            = std::ranges::find(markers, series.architecture, &FigureSeries::architecture);
            series.marker != Marker::None && own != markers.end())
            series.marker = own->marker;
    for (FigureLegend& entry : figure.legend)
        for (const FigureSeries& series : figure.series | std::views::reverse)
            if (entry.marker != Marker::None && series.marker != Marker::None
                && series.filling == entry.filling)
                entry.marker = series.marker;
}

void fitAxes(Figure& figure, int workers) {
    double highest = 0;
    for (const FigureSeries& series : figure.series)
        if (series.architecture) // the printed equation may run out of the picture, the rest not
            for (qsizetype i = 0; i < series.points.size(); ++i)
                highest
                    = std::max(highest, series.points[i].y() + series.halfIntervals.value(i, 0));
    figure.x = {EpochTimeFigureText::tr("workers"), 1, double(workers), workers > 10 ? 3.0 : 1.0,
        QStringLiteral("%.0f")};
    if (workers > 10) // 1, 4, 7 ...: whole numbers at every tick
        figure.x.high = 1 + std::ceil((workers - 1) / 3.0) * 3;
    if (workers > 32) {
        figure.x = niceAxis(0, workers, 6);
        figure.x.high = workers;
        figure.x.title = EpochTimeFigureText::tr("workers");
    }
    figure.y = niceAxis(0, highest > 0 ? highest * 1.02 : 1, 5);
    figure.y.title = EpochTimeFigureText::tr("s per epoch");
    figure.y.label = EpochTimeFigureText::tr("Epoch time (s)");
    figure.y.format += QStringLiteral(" s");
}

} // namespace

std::vector<ArchitectureKind> measuredArchitectures(
    const Scenario& scenario, const Measurements& measurements) {
    std::vector<ArchitectureKind> kinds{scenario.architecture.kind};
    for (const Architecture& row : catalog())
        if (row.kind != kinds.front()
            && (!measurements.runs(scenario, row.kind).empty()
                || !measurements.simulatedPoints(scenario, row.kind).empty()))
            kinds.push_back(row.kind);
    return kinds;
}

std::vector<ArchitectureKind> relevantArchitectures(const Scenario& scenario) {
    const ArchitectureKind own = scenario.architecture.kind;
    const auto& peers = scenario.cluster.gpusPerNode ? multiNodeKinds : usualKinds;
    std::vector<ArchitectureKind> kinds{own};
    for (const ArchitectureKind kind : peers) {
        const bool isBaseline = kind == ArchitectureKind::Ring
            || (hasServers(own) && hasServers(kind)) || std::ranges::count(peers, own) > 0;
        if (kind != own && isBaseline)
            kinds.push_back(kind);
    }
    return kinds;
}

void endAtLastRun(Figure& epochTimes) {
    std::set<double> counts;
    for (const FigureSeries& series : epochTimes.series)
        for (qsizetype i = 0; series.marker != Marker::None && i < series.points.size(); ++i)
            counts.insert(series.points[i].x());
    if (counts.size() >= 3)
        epochTimes.x.high = *counts.rbegin();
}

Figure epochTimeFigure(const Scenario& scenario, const Measurements& measurements,
    const std::vector<ArchitectureKind>& shown, bool equation, const ShownPhase* phase) {
    std::vector<ArchitectureKind> kinds;
    for (const Architecture& row : catalog())
        if (shown.empty() || std::ranges::find(shown, row.kind) != shown.end())
            kinds.push_back(row.kind);
    Figure figure;
    figure.title = EpochTimeFigureText::tr("Epoch time vs. workers");
    figure.subtitle = EpochTimeFigureText::tr("s per epoch");
    const int workers = mostWorkers(scenario, measurements, kinds);
    const Modelled model = modelled(scenario, measurements);
    if (model.computeSeconds)
        addModelCurves(figure, model, measurements, kinds, workers, equation);
    const std::size_t curves = figure.series.size();
    addSimulatedPoints(figure, scenario, measurements, kinds);
    std::vector<FigureSeries> dots;
    for (const ArchitectureKind kind : kinds)
        if (FigureSeries measured = measuredSeries(scenario, architecture(kind), measurements);
            !measured.points.isEmpty()) {
            if (std::ranges::none_of(figure.series, [kind](const FigureSeries& curve) {
                    return curve.architecture == kind && !curve.endLabel.isEmpty();
                }))
                measured.endLabel = architectureShortName(kind);
            dots.push_back(std::move(measured));
            for (const Measurement* kept : measurements.runs(scenario, kind))
                figure.runs.push_back(figureRun(*kept));
        }
    if (!dots.empty())
        figure.legend.insert(figure.legend.begin(), dotsEntry(scenario, dots, measurements));
    figure.marksApart = true;
    std::ranges::move(dots, std::back_inserter(figure.series));
    if (phase && std::ranges::count(kinds, scenario.architecture.kind) > 0)
        addLivePoint(figure, *phase);
    assignMarkers(figure, kinds);
    if (!model.computeSeconds)
        figure.emptyText = scenario.cluster.emulate
            ? EpochTimeFigureText::tr("The curves appear after the first run, which measures how "
                                      "long a batch takes on this computer.")
            : EpochTimeFigureText::tr("The curves appear when this computer has been calibrated.");
    else if (figure.series.size() == curves && supports(scenario, Capability::Training))
        figure.emptyText = EpochTimeFigureText::tr("Each run adds a point.");
    fitAxes(figure, workers);
    return figure;
}

} // namespace ringside
