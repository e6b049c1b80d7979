// SPDX-License-Identifier: GPL-3.0-or-later
// What Measure runs, and what it concludes from its points.
#include "engine/answer/recorded_points.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/recorded_scenario.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/shaping/shaping_plan.h"
#include "engine/shaping/shaping_unavailable.h"
#include "engine/shaping/step_rate.h"
#include "tests/support/waiting.h"
#include "views/charts/run_figures.h"
#include "views/results/curve_selection.h"
#include "views/results/measure_plan.h"
#include "views/results/measurement_answer.h"
#include "views/session/measurements.h"

#include <QProcess>
#include <QRegularExpression>
#include <QTest>

#include <nlohmann/json.hpp>

#include <cmath>
#include <ranges>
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
        QVERIFY(plan.omissions.empty());
        QCOMPARE(plan.points.front().scenario.cluster.workers, 5);
        QCOMPARE(plan.points.front().scenario.architecture.kind, ArchitectureKind::Ring);
        QVERIFY(std::ranges::is_sorted(plan.points | std::views::drop(1), {},
            [](const auto& point) { return point.scenario.cluster.workers; }));
        const EpochCurves curves = curvesOf(request);
        QVERIFY(curves.lines.size() >= 3);
        for (const EpochCurves::Line& line : curves.lines) {
            std::set<int> counts;
            for (const auto& point : plan.points)
                if (line.contains(point.scenario, Measurements()))
                    counts.insert(point.scenario.cluster.workers);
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
        QVERIFY(plan.points.empty());
        QVERIFY2(plan.refusal.contains(cause), qPrintable(plan.refusal));
    }

    void aRunThatLatencyDominatesIsLeftOutByName() {
        const ScenarioRequest request = requestOf({"cluster.latency_s=0.0005"});
        const MeasurePlan plan = planOf(request);
        MeasurementRecord record;
        record.curves = CurveSelection().curvesFor(ComparedSetup(request), Measurements()).curves;
        record.omissions = plan.omissions;
        QVERIFY2(omissionsText(record).startsWith("Left out: Ring with"),
            qPrintable(omissionsText(record)));
        QVERIFY(!plan.points.empty());
        for (const auto& point : plan.points)
            QVERIFY(point.scenario.architecture.kind != ArchitectureKind::Ring
                || point.scenario.cluster.workers < 8);
    }

    void theOrderCountsOnlyClearPredictionsAtEqualWorkers() {
        std::vector<ModelTestPoint> points{{"Ring", 4, 1.02, 1}, {"Peer", 4, 1.008, 1.05},
            {"Server", 4, 1.8, 2}, {"Server", 2, 0.9, 0.9}};
        SetupAnswer answer = modelTestAnswer(points);
        QCOMPARE(answer.lead, "Model error: median 3 %, worst 10 %. The predicted order held");
        QVERIFY(answer.cause.startsWith("Worst: Server with 4 workers took 10 % less time."));
        QVERIFY(answer.details.contains("2 of 2 pairs"));
        points[2].measuredSeconds = 1.01;
        answer = modelTestAnswer(points);
        QVERIFY(answer.lead.endsWith("order failed"));
        QVERIFY(answer.cause.contains("Server beat Ring"));
        QVERIFY(answer.details.contains("1 of 2 pairs"));
        points[2].whyLeftOut = "it hung";
        answer = modelTestAnswer(points);
        QCOMPARE(answer.lead, "Model error: median 2 %, worst 4 %");
        QVERIFY(answer.cause.startsWith("Left out, because it hung: Server with 4 workers."));
        points.resize(2);
        QCOMPARE(modelTestAnswer(points).lead, "Too few points to test the model");
    }

    void measuredAndEmulatedPointsStayApart() {
        const ScenarioRequest request = requestOf({});
        const Scenario scenario = request.adapted().scenario;
        Measurements measurements;
        Measurement shaped = runOf(scenario, 1.5);
        shaped.shaped = ShapedMeasurement{.modelEpochSeconds = 1.35};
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
    }

    void thePointsAreThoseOfOneRecord() {
        const ScenarioRequest request = requestOf({});
        const Scenario four = request.adapted().scenario,
                       two = request.withWorkers(2).adapted().scenario;
        const auto entry = [&](const std::string& day, double atFour, double atTwo) {
            MeasurementRecord record;
            record.path = record.startedAt = day;
            record.setup = four;
            for (const auto& [scenario, seconds] : {std::pair(four, atFour), {two, atTwo}})
                record.points.push_back({0, scenario,
                    ShapedMeasurement{.modelEpochSeconds = 1,
                        .disturbance = seconds > 0 ? Disturbance::None : Disturbance::LateWakeUps},
                    seconds});
            LibraryEntry stored;
            stored.path = day;
            stored.record = std::make_shared<MeasurementRecord>(record);
            return stored;
        };
        Measurements measurements;
        const auto shown = [&] {
            const auto seconds = [&](const Scenario& scenario) {
                return measurements.point(scenario, PointSource::ShapedLinks)
                    .value_or(MeasuredPoint())
                    .mean;
            };
            return QList{seconds(four), seconds(two)};
        };
        const LibraryEntry first = entry("01", 1, 2), second = entry("02", 3, 0),
                           busy = entry("03", 0, 0);
        measurements.add({first, second, busy});
        QCOMPARE(shown(), (QList{3.0, 0.0}));
        QCOMPARE(curvesFigure(four, curvesOf(request), measurements, false).note,
            "Left out, because processes woke up late: Ring with 2 workers.");
        measurements.showRecord(*first.record);
        QCOMPARE(shown(), (QList{1.0, 2.0}));
        measurements.add({second, busy});
        QCOMPARE(shown(), (QList{3.0, 0.0}));
    }

    void eachSystemGetsItsRemedy() {
        using enum ShapingUnavailable::Cause;
        const auto commands = [](auto cause, const char* detail, const ShapingSystem& system) {
            return QString::fromStdString(ShapingUnavailable(cause, detail, system).commands());
        };
        const auto text = [](auto cause, const ShapingSystem& system) {
            return QString::fromUtf8(ShapingUnavailable(cause, "x", system).what());
        };
        QCOMPARE(
            commands(MissingTool, "tc", {"NAME=Fedora\nID=fedora"}), "sudo dnf install iproute-tc");
        QCOMPARE(commands(MissingTool, "ip", {"ID=rocky\nID_LIKE=\"rhel centos fedora\""}),
            "sudo dnf install iproute");
        QCOMPARE(commands(MissingTool, "tc", {"ID=linuxmint\nID_LIKE=ubuntu"}),
            "sudo apt install iproute2");
        QCOMPARE(commands(MissingTool, "tc", {"ID=arch"}), "sudo pacman -S iproute2");
        QCOMPARE(commands(MissingTool, "tc", {"NAME=debian\nID=other"}), "");
        QCOMPARE(commands(Kernel, "", {}), "sudo modprobe -a veth bridge sch_tbf");
        QVERIFY(text(Kernel, {.kernelRelease = "5.15.90.1-microsoft-standard-WSL2"})
                .contains("wsl --update"));
        QVERIFY(text(Kernel, {.hasKernelModules = false}).contains("Restart"));
        QVERIFY(text(Refused, {.restrictsUserNamespaces = true, .isContainer = true})
                .contains("seccomp"));

        // A stand-in for sudo shows what a shell makes of the commands.
        QProcess shell;
        const ShapingSystem ubuntu{
            .restrictsUserNamespaces = true, .programFolder = "/home/o'neil/my $apps [1]"};
        shell.start("sh",
            {"-c",
                "sudo() { echo \"$*\"; [ $1 != tee ] || cat; }\n" + commands(Refused, "", ubuntu)});
        QVERIFY(shell.waitForFinished(hangTimeoutMs));
        QCOMPARE(
            QString(shell.readAll()).replace(QRegularExpression("ringside-[0-9a-f]{8}"), "NAME"),
            "tee /etc/apparmor.d/NAME\nabi <abi/4.0>,\nprofile NAME \"/home/o'neil/my $apps "
            "\\[1\\]/ringside{,-cli}\" "
            "flags=(unconfined) { userns, }\napparmor_parser -r /etc/apparmor.d/NAME\n");
        const ShapingSystem packaged{.restrictsUserNamespaces = true,
            .programFolder = "/usr/bin",
            .hasPackagedProfile = true};
        QVERIFY(commands(Refused, "", packaged).startsWith("sudo ln -sf /usr/share/ringside/"));
        QVERIFY(text(Refused, packaged).contains("every user"));
    }

    void oneBucketHidesNothing_data() {
        QTest::addColumn<QString>("kind");
        for (const char* kind : {"p2p", "p2p-sharded", "ring"})
            QTest::newRow(kind) << kind;
    }
    void oneBucketHidesNothing() {
        QFETCH(const QString, kind);
        const Scenario blocking = requestOf(
            {"architecture.kind=" + kind.toStdString(), "cluster.workers=8", "training.steps=8",
                R"(cluster.stragglers=[{"kind":"fixed","worker":3,"factor":4}])"})
                                      .scenario();
        const Scenario overlapped = withSettings(
            blocking, {"architecture.overlap=within_step", "architecture.buckets=1"});
        const auto seconds = [](const Scenario& scenario) {
            return simulatedTimes(scenario, assumedSampleCount(scenario)).epochSeconds;
        };
        QVERIFY(std::abs(seconds(overlapped) / seconds(blocking) - 1) < 1e-3);
    }

    /// Otherwise they must be recorded again; see tests/bench/shaped_links.py.
    void theRecordedPointsBelongToTodaysModel() {
        const RecordedPoints& recorded = recordedPoints();
        QVERIFY(recorded.points.size() >= 9);
        QVERIFY(!recorded.machine.empty() && recorded.command.starts_with("ringside-cli sweep"));
        for (const RecordedPoints::Point& point : recorded.points) {
            const double seconds = simulatedTimes(
                withMeasuringSteps(point.scenario), assumedSampleCount(point.scenario))
                                       .epochSeconds;
            QVERIFY(std::abs(seconds / point.modelSeconds - 1) < 1e-3);
        }
    }
};

QTEST_MAIN(ModelTest)
#include "tst_model_test.moc"
