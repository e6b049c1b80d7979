// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/simulated/simulate.h"
#include "engine/sweep/paper_sweeps.h"
#include "views/sweep/study_conditions.h"
#include "views/sweep/sweep_form.h"
#include "views/sweep/sweep_runner.h"

#include <QTest>

using namespace ringside;

namespace {

SweepPlan builtInPlan(std::string_view name) {
    return sweepFromText(std::ranges::find(builtInSweeps(), name, &BuiltInSweep::name)->text);
}

/// Invented measurements: the ring takes 12 s (model: 10 s), and the others 4 s (5 s).
SweepResults inventedResults(const SweepPlan& plan) {
    SweepResults results;
    results.setPlan(plan);
    for (const SweepPoint& point : sweepPoints(plan)) {
        const bool isRing = point.scenario.architecture.kind == ArchitectureKind::Ring;
        RunResult result = simulate(point.scenario, {});
        result.run.kind = RunKind::Measured;
        result.run.shapingSlowdown = 7;
        result.run.shapedEpochS = isRing ? 12 : 4;
        result.run.shapedModelEpochS = isRing ? 10 : 5;
        result.run.hostBusy = isRing;
        results.rows[point.number] = sweepRow(plan, point, result);
    }
    results.means = sweepMeans(plan, results.rows);
    return results;
}

} // namespace

class ShapedSweep : public QObject {
    Q_OBJECT
private slots:
    void everyRunOfTheFirstPaperHasItsGradient() {
        const SweepPlan plan = builtInPlan(measuredModelSweep);
        const auto parameters = parameterCount(builtInPlan(modelPaperSweep).base.model.layers);
        const std::vector<SweepPoint> points = sweepPoints(plan);
        QCOMPARE(points.size(), 3 * placesOf(plan));
        for (const SweepPoint& point : points)
            QCOMPARE(parameterCount(point.scenario.model.layers), parameters);
    }

    void measurementsArePointsBesideTheModelAndThePaper() {
        const Figure figure = sweepChart(inventedResults(builtInPlan(measuredEagerSweep)),
            speedupColumn, std::string(stragglerDelayPath));
        std::map<Qt::PenStyle, double> solo;
        for (const FigureSeries& series : figure.series)
            if (series.architecture == ArchitectureKind::EagerSolo)
                solo[series.line] = series.points.back().y();
        QCOMPARE(solo[Qt::NoPen], 3.0);
        QCOMPARE(solo[Qt::DashLine], 2.0);
        QCOMPARE(solo[Qt::DotLine], 2.01);
        QVERIFY(figure.stamps.contains("measured on shaped links"));
    }

    void theConditionsOfAMeasurementAreStated() {
        SweepPlan plan = builtInPlan(measuredEagerSweep);
        plan.base.cluster.stragglers.clear();
        plan.axes = {sweepAxis("architecture.kind=ring,ps"), sweepAxis("cluster.workers=2,17")};
        const SweepResults results = inventedResults(plan);
        const QString text = studyConditions(results);
        for (const char* part : {"factor of up to 7", "shaped links: 17", "busy: Ring"})
            QVERIFY2(text.contains(part), qPrintable(text));
        QVERIFY(!text.contains("invalid"));
        QVERIFY(!results.means.front().deterministicTiming);
    }

    void theFormKeepsTheLinksUnlessItSimulates() {
        SweepForm form;
        form.setPlan(builtInPlan(measuredEagerSweep));
        const SweepPlan plan = form.plan().value_or(SweepPlan());
        QVERIFY(sweepSizeText(withRunSource(plan, RunSource::Processes)).contains("links: 6,"));
        const SweepPlan simulated = withRunSource(plan, RunSource::Timing);
        QVERIFY(!simulated.shapesLinks && simulated.study.empty() && simulated.base.notes.empty());
    }
};

QTEST_MAIN(ShapedSweep)
#include "tst_shaped_sweep.moc"
