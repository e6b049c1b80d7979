// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/measure_plan.h"

#include "engine/scenario/sample_count.h"
#include "engine/shaping/link_check.h"
#include "engine/shaping/shaping_plan.h"
#include "engine/words/error_text.h"
#include "engine/words/number_text.h"
#include "views/scenario/scenario_name.h"

#include <QCoreApplication>

#include <set>

namespace ringside {

namespace {

constexpr double preferredMeasureSeconds = 50, maxMeasureSeconds = 300;
constexpr double shapedStartSeconds = 0.4; ///< of the links and processes of one run

struct MeasurePlanText {
    Q_DECLARE_TR_FUNCTIONS(MeasurePlan)
};

QString limitReason(ShapingLimit limit) {
    switch (limit) {
    case ShapingLimit::Workload:
        return MeasurePlanText::tr("Measure needs a trained MLP with a built-in architecture.");
    case ShapingLimit::StatedTimes:
        return MeasurePlanText::tr("Measure reproduces a stated bandwidth and compute time, but "
                                   "this setup uses this computer's own.");
    case ShapingLimit::Plans:
        return MeasurePlanText::tr("Measure does not reproduce planned faults or changes.");
    case ShapingLimit::Workers:
        return MeasurePlanText::tr("Measure covers up to %1.").arg(workersText(maxMeasuredWorkers));
    case ShapingLimit::Network:
        return MeasurePlanText::tr("Latency, jitter, loss or racks make over a tenth of the step, "
                                   "and Measure does not reproduce them.");
    case ShapingLimit::SmallMessages:
        return MeasurePlanText::tr(
            "The messages are so small that single packets make over a tenth of the step.");
    case ShapingLimit::Duration:
        break;
    }
    return MeasurePlanText::tr("The measurement would take over %1.")
        .arg(roughText(maxMeasureSeconds));
}

MeasurePlan planForCounts(
    ArchitectureKind own, const EpochCurves& curves, const std::set<int>& counts) {
    MeasurePlan plan;
    std::map<ShapingLimit, std::map<QString, QStringList>> omitted; ///< worker counts by curve
    for (const int workers : counts)
        for (const EpochCurves::Line& curve : curves.lines) {
            const auto point = curve.points.find(workers);
            if (curve.isFaint || point == curve.points.end() || !validate(point->second).empty()
                || stepsPerEpoch(point->second, assumedSampleCount(point->second)) == 0)
                continue;
            const Scenario run = withMeasuringSteps(point->second);
            if (const ShapingPlan shaping = shapingPlan(run); shaping.limit) {
                omitted[*shaping.limit][curve.name] << QString::number(workers);
            } else {
                plan.runs.push_back(namedAsVariant(curve.setup, run));
                plan.wallSeconds += shaping.wallSeconds + shapedStartSeconds;
            }
        }
    if (std::ranges::none_of(
            plan.runs, [own](const Scenario& run) { return run.architecture.kind == own; }))
        plan = {}; // the other curves do not test this setup
    QStringList sentences;
    for (const auto& [limit, countsByCurve] : omitted) {
        QStringList names;
        for (const auto& [name, workers] : countsByCurve)
            names << MeasurePlanText::tr("%1 with %2 workers")
                         .arg(name, workers.join(QStringLiteral(", ")));
        if (!plan.runs.empty())
            sentences << MeasurePlanText::tr("Left out: %1.").arg(names.join(QStringLiteral("; ")));
        sentences << limitReason(limit);
    }
    plan.omissions = sentences.join(u' ');
    return plan;
}

} // namespace

MeasurePlan measurePlan(const Scenario& setup, const EpochCurves& curves) {
    if (const auto limit = limitOfSettings(setup))
        return {.omissions = limitReason(*limit)};
    const int own = setup.cluster.workers;
    if (own > maxMeasuredWorkers)
        return {.omissions = limitReason(ShapingLimit::Workers)};
    MeasurePlan plan;
    for (const std::set<int>& counts : {std::set{2, 4, 6, 8, own}, {2, 4, 8, own}, {4, 8, own}}) {
        plan = planForCounts(setup.architecture.kind, curves, counts);
        if (plan.wallSeconds <= preferredMeasureSeconds)
            break;
    }
    if (plan.wallSeconds > maxMeasureSeconds)
        return {.omissions = limitReason(ShapingLimit::Duration)};
    std::ranges::stable_partition(plan.runs, [&](const Scenario& run) {
        return run.cluster.workers == own && run.architecture == setup.architecture;
    });
    if (plan.runs.empty() && plan.omissions.isEmpty())
        plan.omissions = MeasurePlanText::tr("The chart has no curve to measure.");
    return plan;
}

MeasurePlan checkedOnThisSystem(MeasurePlan plan) {
    try {
        if (const auto error = plan.runs.empty() ? std::nullopt : whyShapingIsUnavailable())
            return {.omissions = errorText(*error),
                .isUnavailable = true,
                .commands = QString::fromStdString(error->commands())};
    } catch (const Error& error) { // no descriptors or processes are left
        return {.omissions = errorText(error), .isUnavailable = true};
    }
    return plan;
}

} // namespace ringside
