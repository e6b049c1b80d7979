// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/results/measurement_answer.h"

#include "engine/answer/recorded_points.h"
#include "engine/prediction/calculation.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/random_timing.h"
#include "engine/scenario/cluster/topology.h"
#include "engine/words/catalog_words.h"
#include "engine/words/disturbance_words.h"
#include "engine/words/verdict_words.h"
#include "views/results/measure_plan.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace ringside {

namespace {

struct MeasurementText {
    Q_DECLARE_TR_FUNCTIONS(Measurement)
};

QString endingText(const MeasurementRecord& record) {
    using enum MeasurementRecord::Ending;
    if (record.path.empty())
        return recordedPoints().originText();
    if (record.ending == Converted)
        return MeasurementText::tr(
            "An earlier version measured this, and did not store whether it was complete.");
    if (record.ending == Finished)
        return {};
    const auto timed = std::ranges::count_if(record.points,
        [](const MeasurementRecord::Point& point) { return point.epochSeconds > 0; });
    return (record.ending == Busy
            ? MeasurementText::tr(
                  "Stopped early, with %1 of %2 points, because the computer was too busy.")
            : MeasurementText::tr("Stopped early, with %1 of %2 points."))
        .arg(timed)
        .arg(record.points.size());
}

} // namespace

ModelTestPoint shapedTestPoint(
    const QString& name, const Scenario& scenario, const std::vector<const Measurement*>& runs) {
    ModelTestPoint point{.curve = name,
        .workers = scenario.cluster.workers,
        .whyFaster = QString::fromStdString(realLinkRemark(scenario, engineLanguage()))};
    constexpr double notableLatency = 20e-6;
    if (topologyOf(scenario.architecture.kind) == Topology::Ring
        && scenario.cluster.latencyS > notableLatency)
        point.whyFaster
            = MeasurementText::tr("The prediction includes latency, which these links lack.");
    for (const Measurement* run : runs) {
        const ShapedMeasurement shaped = run->shaped.value_or(ShapedMeasurement());
        point.measuredSeconds += run->epochSeconds / double(runs.size());
        point.modelSeconds += shaped.modelEpochSeconds / double(runs.size());
        point.slowdown = std::max(point.slowdown, shaped.slowdown);
        if (shaped.missesSends)
            point.whyLeftOut
                = MeasurementText::tr("these runs did not wait for a straggler's sends");
    }
    return point;
}

QString omissionsText(const MeasurementRecord& record) {
    const QStringList names = record.omissions.empty() ? QStringList() : curveNames(record.curves);
    std::map<std::string, std::map<QString, QStringList>> omitted; ///< worker counts by curve
    for (const MeasurementRecord::Omission& point : record.omissions)
        omitted[point.limit][names.at(qsizetype(point.curve))] << QString::number(point.workers);
    QStringList sentences;
    for (const auto& [limit, countsByCurve] : omitted) {
        QStringList curves;
        for (const auto& [name, workers] : countsByCurve)
            curves << MeasurementText::tr("%1 with %2 workers")
                          .arg(name, workers.join(QStringLiteral(", ")));
        sentences << MeasurementText::tr("Left out: %1.").arg(curves.join(QStringLiteral("; ")))
                  << limitReason(limit);
    }
    return sentences.join(u' ');
}

SetupAnswer measurementAnswer(const MeasurementRecord& record) {
    const QStringList names = curveNames(record.curves);
    std::vector<ModelTestPoint> points;
    for (const MeasurementRecord::Point& point : record.points) {
        const QString& name = names.at(qsizetype(point.curve));
        const Measurement run{.epochSeconds = point.epochSeconds, .shaped = point.result};
        if (point.result && point.epochSeconds > 0)
            points.push_back(shapedTestPoint(name, point.scenario, {&run}));
        else if (point.result)
            points.push_back({.curve = name,
                .workers = point.scenario.cluster.workers,
                .whyLeftOut = disturbanceText(point.result->disturbance)});
    }
    SetupAnswer answer = modelTestAnswer(points);
    if (record.ending == MeasurementRecord::Ending::Busy && answer.details.isEmpty())
        answer.lead = MeasurementText::tr("The computer was too busy to test the model");
    QStringList details{answer.details};
    if (hasRandomTiming(record.setup))
        details << MeasurementText::tr("Times are random, so errors refer to a simulation of the "
                                       "same steps, not to the lines.");
    if (record.path.empty())
        details << MeasurementText::tr("Command: %1")
                       .arg(QString::fromStdString(recordedPoints().command));
    QStringList summary{endingText(record),
        record.wasHostBusy && record.ending != MeasurementRecord::Ending::Busy
            ? MeasurementText::tr("Other programs were busy, which can add to the error.")
            : QString(),
        answer.cause, omissionsText(record)};
    answer.details = details.join(u' ').simplified();
    answer.cause = summary.join(u' ').simplified();
    return answer;
}

MeasurementRecord shippedMeasurement() {
    MeasurementRecord record;
    record.setup = recordedPoints().example;
    record.ending = MeasurementRecord::Ending::Finished;
    for (const RecordedPoints::Point& point : recordedPoints().points) {
        const ArchitectureKind kind = point.scenario.architecture.kind;
        auto curve = std::ranges::find(record.curves, kind, &ScenarioRequest::architecture);
        if (curve == record.curves.end())
            curve = record.curves.insert(curve, ScenarioRequest(record.setup).under(kind));
        const ShapedMeasurement result{.modelEpochSeconds = point.modelSeconds,
            .slowdown = point.slowdown,
            .isRecorded = true};
        record.points.push_back({std::size_t(curve - record.curves.begin()), point.scenario, result,
            point.measuredSeconds});
    }
    return record;
}

} // namespace ringside
