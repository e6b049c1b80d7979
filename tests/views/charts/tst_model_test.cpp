// SPDX-License-Identifier: GPL-3.0-or-later
// What Measure runs, and what it concludes from its points.
#include "engine/answer/recorded_points.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/shaping/shaping_plan.h"
#include "engine/shaping/step_rate.h"
#include "views/charts/curve_selection.h"
#include "views/charts/measure_plan.h"
#include "views/charts/run_figures.h"
#include "views/session/measurements.h"

#include <QTest>

#include <cmath>
#include <set>

using namespace ringside;

class ModelTest : public QObject {
    Q_OBJECT

    static ScenarioRequest requestOf(const std::vector<std::string>& settings) {
        Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
        for (const std::string& setting : settings)
            scenario = withSetting(scenario, setting);
        return ScenarioRequest(scenario);
    }
    static EpochCurves curvesOf(const ScenarioRequest& request) {
        const Measurements none;
        return curvesOfRequests(CurveSelection().curvesFor(ComparedSetup(request), none), none);
    }
    static MeasurePlan planOf(const ScenarioRequest& request) {
        return measurePlan(request.adapted().scenario, curvesOf(request));
    }
    static Measurement runOf(const Scenario& scenario, double seconds) {
        return {.setupKey = setupKey(scenario),
            .architecture = scenario.architecture.kind,
            .workers = scenario.cluster.workers,
            .startedAt = "2020-01-01",
            .epochSeconds = seconds};
    }

private slots:
    void everyCurveGetsPointsAndTheSetupIsOneOfThem() {
        const ScenarioRequest request = requestOf({"cluster.workers=5"});
        const MeasurePlan plan = planOf(request);
        QCOMPARE(plan.omissions, QString());
        QVERIFY(std::ranges::is_sorted(
            plan.runs, {}, [](const Scenario& run) { return run.cluster.workers; }));
        const EpochCurves curves = curvesOf(request);
        QVERIFY(curves.lines.size() >= 3);
        for (const EpochCurves::Line& line : curves.lines) {
            std::set<int> counts;
            for (const Scenario& run : plan.runs)
                if (line.contains(run, Measurements()))
                    counts.insert(run.cluster.workers);
            QVERIFY2(std::ranges::includes(counts, std::set{4, 5, 8}), qPrintable(line.name));
        }
    }

    void aRefusalNamesItsCause_data() {
        QTest::addColumn<QString>("setting");
        QTest::addColumn<QString>("cause");
        QTest::newRow("workers") << "cluster.workers=9"
                                 << "up to 8 workers";
        QTest::newRow("latency") << "cluster.latency_s=0.005"
                                 << "Latency";
        QTest::newRow("not emulated") << "cluster.emulate=false"
                                      << "this computer's own";
        QTest::newRow("gradient") << "cluster.gradient_bytes=1e6"
                                  << "trained MLP";
        QTest::newRow("slow") << "cluster.bandwidth_bits_per_s=1e5"
                              << "would take over";
    }
    void aRefusalNamesItsCause() {
        QFETCH(QString, setting);
        QFETCH(QString, cause);
        const MeasurePlan plan = planOf(requestOf({setting.toStdString()}));
        QVERIFY(plan.runs.empty());
        QVERIFY2(plan.omissions.contains(cause), qPrintable(plan.omissions));
    }

    void aRunThatLatencyDominatesIsLeftOutByName() {
        const MeasurePlan plan = planOf(requestOf({"cluster.latency_s=0.0005"}));
        QVERIFY2(plan.omissions.startsWith("Left out: Ring with"), qPrintable(plan.omissions));
        QVERIFY(!plan.runs.empty());
        for (const Scenario& run : plan.runs)
            QVERIFY(run.architecture.kind != ArchitectureKind::Ring || run.cluster.workers < 8);
    }

    void theOrderCountsOnlyClearPredictionsAtEqualWorkers() {
        std::vector<ModelTestPoint> points{{"Ring", 4, 1.02, 1}, {"Peer", 4, 1.008, 1.05},
            {"Server", 4, 1.8, 2}, {"Server", 2, 0.9, 0.9}};
        SetupAnswer answer = modelTestAnswer(points);
        QCOMPARE(answer.lead, "Model error: median 3 %, worst 10 %. The predicted order held");
        QVERIFY(answer.cause.startsWith("Worst: Server with 4 workers took 10 % less time."));
        QVERIFY(answer.cause.contains("2 of 2 pairs"));
        points[2].measuredSeconds = 1.01;
        points[3].wasHostBusy = true; // a single disturbed point is normal
        answer = modelTestAnswer(points);
        QVERIFY(answer.lead.endsWith("order failed"));
        QVERIFY(answer.cause.contains("Server beat Ring"));
        QVERIFY(answer.cause.contains("1 of 2 pairs"));
        points[0].wasHostBusy = true;
        answer = modelTestAnswer(points);
        QVERIFY(answer.lead.endsWith("on a busy computer"));
        QVERIFY(answer.cause.startsWith("The computer was busy"));
        points.resize(2);
        QCOMPARE(modelTestAnswer(points).lead, "Too few points to test the model");
    }

    void measuredAndEmulatedPointsStayApart() {
        const ScenarioRequest request = requestOf({});
        const Scenario scenario = request.adapted().scenario;
        Measurements measurements;
        Measurement shaped = runOf(scenario, 1.5);
        shaped.shaped = ShapedMeasurement{.modelEpochSeconds = 1.35, .wasHostBusy = true};
        measurements.add(shaped);
        measurements.add(runOf(scenario, 1.35));
        const Figure figure = curvesFigure(scenario, curvesOf(request), measurements, false);
        const auto measured
            = std::ranges::find(figure.series, "Ring, measured", &FigureSeries::name);
        const auto emulated
            = std::ranges::find(figure.series, "Ring, emulated", &FigureSeries::name);
        QVERIFY(measured != figure.series.end() && emulated != figure.series.end());
        QCOMPARE(measured->points, QList{QPointF(4, 1.5)});
        QCOMPARE(emulated->points, QList{QPointF(4, 1.35)});
        QVERIFY(measured->filling != emulated->filling);
        QCOMPARE(figure.note, "The computer was busy");
        measurements.beginModelTest(scenario);
        QVERIFY(!measurements.point(scenario, PointSource::ShapedLinks));
        QVERIFY(measurements.point(scenario));
    }

    /// Otherwise they must be recorded again; see tests/bench/shaped_links.py.
    void theRecordedPointsBelongToTodaysModel() {
        const RecordedPoints& recorded = recordedPoints();
        QVERIFY(recorded.points.size() >= 9);
        QVERIFY(!recorded.machine.empty() && recorded.command.starts_with("ringside-cli sweep"));
        for (const RecordedPoints::Point& point : recorded.points) {
            const double seconds = simulatedSteps(
                withMeasuringSteps(point.scenario), assumedSampleCount(point.scenario))
                                       .epochSeconds;
            QVERIFY(std::abs(seconds / point.modelSeconds - 1) < 1e-3);
        }
    }
};

QTEST_MAIN(ModelTest)
#include "tst_model_test.moc"
