// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/throughput.h"
#include "engine/words/catalog_words.h"
#include "views/charts/run_figures.h"
#include "views/portable/moment/run_store.h"

#include <QCoreApplication>
#include <QLocale>
#include <QPolygonF>

#include <algorithm>
#include <numeric>

namespace ringside {

namespace {

constexpr int windows = 60; ///< sliding means of a 60th of the run

struct ThroughputFigureText {
    Q_DECLARE_TR_FUNCTIONS(ThroughputFigure)
};

/// Rounds a second over the last `span` rounds at each round.
QList<QPointF> slidingMean(const std::vector<RoundRow>& rounds, std::size_t span) {
    QList<QPointF> points;
    for (std::size_t i = span - 1; i < rounds.size(); ++i) {
        const Time begin = i >= span ? rounds[i - span].end : rounds.front().begin;
        const double seconds = (rounds[i].end - begin).seconds();
        if (seconds > 0)
            points << QPointF(rounds[i].end.seconds(), double(span) / seconds);
    }
    return points;
}

QList<QPointF> sliceRates(const RunTotals& totals, int workers) {
    QList<QPointF> points;
    const std::vector<std::int64_t>& steps = totals.stepsBySlice;
    // A window shorter than a few steps would show only whether a step happened to end in it.
    constexpr double minSteps = 8, minWindows = 4;
    const auto slices = double(steps.size());
    const double perWorker
        = std::max(1.0, double(std::reduce(steps.begin(), steps.end())) / workers);
    const auto span = std::size_t(std::max(
        {1.0, slices / windows, std::min(minSteps * slices / perWorker, slices / minWindows)}));
    const double seconds = double(span) * totals.sliceSeconds;
    // The last slice is not full yet.
    for (std::size_t i = 0; i + span < steps.size(); i += span) {
        const auto first = steps.begin() + std::ptrdiff_t(i);
        points << QPointF(double(i) * totals.sliceSeconds + seconds / 2,
            double(std::reduce(first, first + std::ptrdiff_t(span))) / seconds / workers);
    }
    return points;
}

/// Means over the run: samples and rounds a second, side by side.
QString bothRates(const RunStore& store, const RunTotals& totals) {
    const Time elapsed = store.end() ? store.end()->cluster : store.now();
    const double seconds = elapsed.seconds();
    const std::size_t rounds = store.gradientEnds().empty()
        ? store.rounds().size()
        : store.gradientEnds().size() / std::size_t(store.scenario().cluster.workers);
    std::int64_t steps = 0;
    for (const std::int64_t count : totals.stepsBySlice)
        steps += count;
    if (totals.eager)
        steps = std::max(steps, totals.eager->ledger().produced);
    const std::int64_t gradients
        = finishedGradients(steps, store.accounts(), store.changes(), store.end());
    if (!(seconds > 0))
        return {};
    return ThroughputFigureText::tr("all workers: %1 samples/s, %2 rounds/s")
        .arg(QLocale().toString(samplesPerSecond(store.scenario(), gradients, elapsed), 'f', 0))
        .arg(QLocale().toString(double(rounds) / seconds, 'f', 1));
}

QList<QPointF> scaled(QList<QPointF> points, double factor) {
    for (QPointF& point : points)
        point.ry() *= factor;
    return points;
}

} // namespace

QList<QPointF> roundRates(const std::vector<RoundRow>& rounds) {
    return slidingMean(rounds, 1);
}

Figure throughputFigure(const RunStore& store, const RunTotals* totals, ThroughputUnit unit) {
    Figure figure;
    figure.title = ThroughputFigureText::tr("Throughput");
    figure.y.title = unit == ThroughputUnit::Samples ? ThroughputFigureText::tr("samples/s")
                                                     : ThroughputFigureText::tr("steps/s");
    const Scenario& scenario = store.scenario();
    const int workers = std::max(scenario.cluster.workers, 1);
    const double factor = unit == ThroughputUnit::Samples ? double(globalBatch(scenario)) : 1;
    FigureSeries raw, mean;
    raw.name = ThroughputFigureText::tr("per step");
    raw.width = 1;
    raw.strength = 0.45;
    mean.name = ThroughputFigureText::tr("moving average");
    mean.endLabel = architectureShortName(scenario);
    raw.architecture = mean.architecture = scenario.architecture.kind;
    // Only a synchronous round holds one gradient per worker: elsewhere workers lag, lead or die.
    const bool byRounds
        = unit == ThroughputUnit::Rounds || isSynchronous(scenario.architecture.kind);
    if (!store.rounds().empty() && byRounds) {
        std::vector<RoundRow> steps = stepRows(store);
        if (steps.size() > 1 && store.run() && !updatesOnArrival(scenario.architecture.kind)
            && endsShort(scenario.architecture.kind, steps.back().step, store.run()->steps))
            steps.pop_back();
        raw.points = scaled(roundRates(steps), factor);
        const auto span = std::max<std::size_t>(1, steps.size() / windows);
        mean.points = scaled(slidingMean(steps, span), factor);
        raw.endLabel = raw.name;
        mean.endLabel = ThroughputFigureText::tr("%1-step mean").arg(span);
    } else if (totals) {
        mean.points = scaled(sliceRates(*totals, workers), factor);
        if (const std::optional<StepRange> steps = totals->steps) // their time starts at 0
            mean.points = QPolygonF(mean.points)
                              .translated(stepWindow(stepRows(store), *steps).begin.seconds(), 0);
        figure.subtitle = ThroughputFigureText::tr("all workers, over time");
        if (!store.rounds().empty())
            figure.subtitle = bothRates(store, *totals);
    }
    if (mean.points.isEmpty())
        figure.emptyText = ThroughputFigureText::tr("Start a run to see its throughput.");
    double right = 0, high = 0;
    for (FigureSeries* series : {&raw, &mean}) {
        for (const QPointF& point : series->points) {
            right = std::max(right, point.x());
            high = std::max(high, point.y());
        }
        if (!series->points.isEmpty())
            figure.series.push_back(std::move(*series));
    }
    if (!figure.series.empty())
        figure.marks = changeMarks(store, LearningClock::Seconds);
    const QString title = figure.y.title;
    figure.x = niceAxis(0, right > 0 ? right : 20, 6);
    figure.x.format += ThroughputFigureText::tr(" s");
    figure.x.title = ThroughputFigureText::tr("cluster time");
    figure.y = niceAxis(0, high > 0 ? high : 1, 4);
    figure.y.title = title;
    figure.x.label = ThroughputFigureText::tr("Cluster time (s)");
    figure.y.label = ThroughputFigureText::tr("Throughput (%1)").arg(title);
    return figure;
}

} // namespace ringside
