// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/scaling_curves.h"

#include "engine/advice/advice.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/scenario_json.h"
#include "engine/scenario/split_validation.h"
#include "views/explore/adjusted_setup.h"
#include "views/explore/explore_curves.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/scenario/background_estimates.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>

namespace ringside {

namespace {

struct ScalingText {
    Q_DECLARE_TR_FUNCTIONS(Scaling)
};

/// Powers of two, rounded down to whole nodes or racks, and the scenario's own count.
std::set<int> scalingWorkers(const ClusterSettings& cluster) {
    const int group = cluster.gpusPerNode.value_or(cluster.racks);
    std::set counts{cluster.workers};
    for (const int count : exploreWorkers())
        counts.insert(count > group ? count / group * group : count);
    return counts;
}

ModelInput scalingInput(const Setup& setup, int workers) {
    const Scenario resized = theory::withWorkers(setup.scenario, workers);
    Scenario scenario = asTimingStudy(
        {scalingVariant(resized, resized.architecture.kind, workers).value_or(resized),
            setup.measuredSeconds});
    scenario.training.epochBy = EpochBy::Samples;
    const std::int64_t samples = assumedSampleCount(scenario);
    const ComputeSettings& compute = scenario.cluster.compute;
    if (compute.repeatWorkers) // the mean depends on the worker count
        return modelInput(scenario, samples, 0);
    return {scenario, samples,
        compute.kind == ComputeKind::PerWorker ? theory::meanComputeSeconds(compute.perWorker)
                                               : setup.measuredSeconds};
}

ScalingPoint scalingPoint(const ModelInput& input, const ComputeDraws& draws) {
    ScalingPoint point{input.scenario.cluster.workers, formulaEstimate(input, &draws)};
    if (point.estimate.source != EstimateSource::Formula
        && isAffordableToSimulate(input.scenario)) {
        const auto simulated = BackgroundEstimates::instance().request(input);
        point.pending = !simulated;
        point.estimate = simulated.value_or(point.estimate);
    }
    return point;
}

double scalingPosition(ScalingQuantity quantity, const EpochEstimate& estimate) {
    if (quantity == ScalingQuantity::StepTime)
        return estimate.stepSeconds;
    return quantity == ScalingQuantity::Throughput ? std::log10(estimate.samplesPerSecond)
                                                   : 100 * estimate.scalingEfficiency;
}

FigureSeries scalingSeries(ScalingQuantity quantity, const ScalingCurve& curve) {
    FigureSeries series{.name = curve.network, .marker = Marker::Circle};
    for (const ScalingPoint& point : curve.points) {
        series.points << QPointF(
            std::log2(point.workers), scalingPosition(quantity, point.estimate));
        series.notes << QStringLiteral("%1, %2: %3 (%4)")
                            .arg(curve.network, workersText(point.workers),
                                scalingValueText(quantity, point.estimate),
                                sourceText(point.estimate.source));
    }
    const auto rough = std::ranges::find(curve.points, EstimateSource::Approximation,
        [](const ScalingPoint& point) { return point.estimate.source; });
    if (rough != curve.points.end()) {
        series.filling = MarkerFilling::None;
        series.name = (rough->pending ? ScalingText::tr("%1 (pending from %2)")
                                      : ScalingText::tr("%1 (approximate from %2)"))
                          .arg(curve.network)
                          .arg(rough->workers);
    }
    series.endLabel = series.name;
    return series;
}

FigureAxis scalingAxis(ScalingQuantity quantity, const std::vector<FigureSeries>& lines) {
    double low = std::numeric_limits<double>::max(), high = -low;
    for (const FigureSeries& series : lines)
        for (const QPointF& point : series.points) {
            low = std::min(low, point.y());
            high = std::max(high, point.y());
        }
    if (quantity == ScalingQuantity::Throughput) {
        FigureAxis axis = powerAxis(std::pow(10, low), std::pow(10, high), 10, 6);
        axis.title = ScalingText::tr("samples/s");
        axis.label = ScalingText::tr("Throughput (samples/s)");
        return axis;
    }
    const bool time = quantity == ScalingQuantity::StepTime;
    FigureAxis axis = niceAxis(0, time ? 1.02 * high : std::max(101.0, high), 6);
    axis.title = time ? ScalingText::tr("s per step") : QStringLiteral("%");
    axis.label
        = time ? ScalingText::tr("Step time (s)") : ScalingText::tr("Scaling efficiency (%)");
    return axis;
}

} // namespace

NetworkComparison compareNetworks(const Setup& setup, const LinkPreset& other) {
    std::array setups{setup, Setup{withNetwork(setup.scenario, other), setup.measuredSeconds}};
    setups[1].scenario.cluster.allreduceTable.reset();
    NetworkComparison curves;
    for (const int workers : scalingWorkers(setup.scenario.cluster)) {
        if (workers != setup.scenario.cluster.workers
            && !hasValidSplit(theory::withWorkers(setup.scenario, workers)))
            continue;
        const ComputeDraws draws = computeDraws(setup.scenario, workers, setup.measuredSeconds);
        for (std::size_t i = 0; i < curves.size(); ++i) {
            const ModelInput input = scalingInput(setups[i], workers);
            curves[i].points.push_back(scalingPoint(input, draws));
            if (workers == setup.scenario.cluster.workers) {
                curves[i].input = input;
                curves[i].selected = curves[i].points.back();
            }
            curves[i].network = networkName(input.scenario);
        }
    }
    return curves;
}

QString comparisonSentence(const NetworkComparison& curves) {
    const auto step = [](const ScalingCurve& curve) { return curve.selected.estimate.stepSeconds; };
    const auto [fast, slow] = std::ranges::minmax_element(curves, {}, step);
    const Scenario& scenario = fast->input.scenario;
    const QString subject = QStringLiteral("%1, %2: ")
                                .arg(modelText(scenario), workersText(scenario.cluster.workers));
    const double speedup = step(*slow) / step(*fast);
    if (speedup >= 1.005)
        return subject
            + ScalingText::tr("a step takes %1 with %2 and %3 with %4, or %5 times as long.")
                  .arg(durationText(step(*fast)), fast->network, durationText(step(*slow)),
                      slow->network, QLocale().toString(speedup, 'f', speedup < 10 ? 2 : 0));
    const bool oneNode = scenario.cluster.workers <= scenario.cluster.gpusPerNode.value_or(1);
    return subject
        + (oneNode ? ScalingText::tr("a step takes %1. A single node does not use the network.")
                   : ScalingText::tr("a step takes %1 with either network."))
              .arg(durationText(step(*fast)));
}

QString scalingTitle(ScalingQuantity quantity) {
    if (quantity == ScalingQuantity::StepTime)
        return ScalingText::tr("Step time");
    return quantity == ScalingQuantity::Throughput ? ScalingText::tr("Throughput")
                                                   : ScalingText::tr("Scaling efficiency");
}

QString scalingValueText(ScalingQuantity quantity, const EpochEstimate& estimate) {
    if (quantity == ScalingQuantity::StepTime)
        return durationText(estimate.stepSeconds);
    if (quantity == ScalingQuantity::Efficiency)
        return estimate.scalingEfficiency < 0.001 ? QStringLiteral("< ") + shareText(0.001)
                                                  : shareText(estimate.scalingEfficiency);
    const double rate = estimate.samplesPerSecond;
    return (rate < 100 ? QLocale().toString(rate, 'g', 3) : countText(std::llround(rate))) + u' '
        + ScalingText::tr("samples/s");
}

Figure scalingFigure(ScalingQuantity quantity, const NetworkComparison& curves) {
    const Scenario& scenario = curves[0].input.scenario;
    Figure figure{.title = scalingTitle(quantity),
        .series = {scalingSeries(quantity, curves[0]), scalingSeries(quantity, curves[1])},
        .keyed = true};
    figure.series[0].architecture = scenario.architecture.kind;
    figure.series[1].line = Qt::DashLine;
    figure.series[1].marker = Marker::Triangle;
    figure.x = {ScalingText::tr("workers"), 0,
        std::max(2.0, 2 * std::ceil(figure.series[0].points.back().x() / 2)), 2,
        QStringLiteral("%.0f"), 2};
    figure.y = scalingAxis(quantity, figure.series);
    figure.subtitle = figure.y.title;
    figure.marks = {{std::log2(scenario.cluster.workers), countText(scenario.cluster.workers)}};
    figure.stamps = QStringList{modelText(scenario), architectureName(scenario.architecture.kind),
        (splitsModel(scenario.architecture.kind) ? ScalingText::tr("batch size %1 per replica")
                                                 : ScalingText::tr("batch size %1 per worker"))
            .arg(scenario.training.batch),
        ScalingText::tr("GPUs per node: %1").arg(scenario.cluster.gpusPerNode.value_or(1)),
        ScalingText::tr("%1-bit gradients").arg(scenario.cluster.gradientBits),
        stragglerText(scenario), ScalingText::tr("timing estimates")};
    figure.source = {{QStringLiteral("scenario"), QString::fromStdString(scenarioToText(scenario))},
        {QStringLiteral("version"), QCoreApplication::applicationVersion()}};
    return figure;
}

} // namespace ringside
