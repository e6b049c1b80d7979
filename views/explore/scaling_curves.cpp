// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/scaling_curves.h"

#include "engine/advice/advice.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/workload.h"
#include "views/explore/adjusted_setup.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"
#include "views/scenario/background_estimates.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <set>

namespace ringside {

namespace {

struct ScalingText {
    Q_DECLARE_TR_FUNCTIONS(Scaling)
};

std::set<int> scalingWorkers(const ClusterSettings& cluster, int maxWorkers) {
    const int group = cluster.gpusPerNode.value_or(cluster.racks);
    std::set counts{cluster.workers};
    for (int count = 1; count <= maxWorkers; count *= 2)
        counts.insert(count > group ? count / group * group : count);
    return counts;
}

/// The model with a data set that holds the global batch of this many workers.
Modelled withEnoughSamples(Modelled model, int workers) {
    const Scenario resized = theory::withWorkers(model.scenario, workers);
    model.scenario.data = asTimingStudy({resized, model.computeSeconds.value_or(0)}).data;
    return model;
}

} // namespace

const ScalingPoint* ScalingCurve::at(int workers) const {
    const auto found = std::ranges::find(points, workers, &ScalingPoint::workers);
    return found == points.end() ? nullptr : &*found;
}

ScalingCurves scalingCurves(
    const Modelled& model, const std::vector<ArchitectureKind>& kinds, int maxWorkers) {
    ScalingCurves curves;
    for (const ArchitectureKind kind : kinds)
        curves.push_back({kind});
    for (const int workers : scalingWorkers(model.scenario.cluster, maxWorkers)) {
        const ComputeDraws draws
            = computeDraws(model.scenario, workers, model.computeSeconds.value_or(0));
        for (ScalingCurve& curve : curves)
            if (auto known = forecast(model, curve.kind, workers, &draws))
                curve.points.push_back({workers, std::move(*known)});
            else if (auto step = forecast(withEnoughSamples(model, workers), curve.kind, workers))
                curve.points.push_back({workers, std::move(*step), true});
    }
    return curves;
}

ScalingCurve scalingCurveOn(const LinkPreset& network, Modelled model) {
    if (const auto host = std::exchange(model.host, std::nullopt)) {
        model.scenario = emulatedEquivalent(model.scenario, *host);
        model.computeSeconds = model.scenario.cluster.compute.seconds;
    }
    model.scenario = withNetwork(model.scenario, network);
    model.scenario.cluster.allreduceTable.reset();
    ScalingCurve curve = scalingCurves(model, {model.scenario.architecture.kind}).front();
    curve.network = networkName(model.scenario);
    return curve;
}

bool addSimulations(ScalingCurves& curves, const Scenario& scenario) {
    constexpr int maxCheckedWorkers = 64;
    bool pending = false;
    for (ScalingCurve& curve : curves)
        for (ScalingPoint& point : curve.points) {
            const ModelInput& input = point.forecast.input;
            const bool own = curve.kind == scenario.architecture.kind,
                       selected = point.workers == scenario.cluster.workers,
                       covered = point.forecast.source == EstimateSource::Formula;
            const bool wanted = selected
                || (point.workers > 1 && point.workers <= maxCheckedWorkers) || (own && !covered);
            if (!wanted)
                continue;
            const auto [estimate, waits] = BackgroundEstimates::instance().estimate(
                input, own && selected ? Effort::Thorough : Effort::Simulation);
            point.forecast.simulating = waits;
            pending = pending || waits;
            if (estimate.source == EstimateSource::Simulation)
                (covered ? point.simulated.emplace() : point.forecast)
                    = forecastOf(input, estimate);
        }
    return pending;
}

QString fastestSentence(const ScalingCurves& curves, int workers) {
    const auto throughput = [workers](const ScalingCurve& curve) {
        const ScalingPoint* point = curve.at(workers);
        return point && !memoryExcess(point->forecast.input.scenario)
            ? point->forecast.samplesPerSecond
            : 0;
    };
    const ScalingCurve& best = *std::ranges::max_element(curves, {}, throughput);
    if (throughput(best) == 0)
        return {};
    return ScalingText::tr("%1, %2: highest throughput of these architectures: %3.")
        .arg(modelText(best.at(workers)->forecast.input.scenario), workersText(workers),
            architectureName(best.kind));
}

QString networkSentence(const Forecast& own, const Forecast& other) {
    const Forecast& fast = own.stepSeconds <= other.stepSeconds ? own : other;
    const Forecast& slow = &fast == &own ? other : own;
    const Scenario& scenario = fast.input.scenario;
    const QString subject = QStringLiteral("%1, %2: ")
                                .arg(modelText(scenario), workersText(scenario.cluster.workers));
    const double speedup = slow.stepSeconds / fast.stepSeconds;
    if (speedup >= 1.005)
        return subject
            + ScalingText::tr("a step takes %1 with %2 and %3 with %4, or %5 times as long.")
                  .arg(durationText(fast.stepSeconds), networkName(scenario),
                      durationText(slow.stepSeconds), networkName(slow.input.scenario),
                      QLocale().toString(speedup, 'f', speedup < 10 ? 2 : 0));
    const bool oneNode = scenario.cluster.workers <= scenario.cluster.gpusPerNode.value_or(1);
    return subject
        + (oneNode ? ScalingText::tr("a step takes %1. A single node does not use the network.")
                   : ScalingText::tr("a step takes %1 with either network."))
              .arg(durationText(fast.stepSeconds));
}

QString splitScalingText(const Scenario& scenario) {
    if (supports(scenario, Capability::GpuCosts))
        return ScalingText::tr("The split depends on the number of workers.");
    return ScalingText::tr("More workers split the model further (replicas: %1).")
        .arg(scenario.architecture.dataParallel);
}

} // namespace ringside
