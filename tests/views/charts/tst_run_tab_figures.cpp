// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "tests/support/open_file.h"
#include "views/charts/chart_catalog.h"
#include "views/charts/run_results.h"
#include "views/charts/what_if_figure.h"
#include "views/session/measurements.h"

#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace ringside;

class RunTabFiguresTest : public QObject {
    Q_OBJECT

    static Scenario exampleWith(const std::vector<std::string>& settings) {
        return withSettings(scenarioFromJson(builtInScenarios().front().text), settings);
    }
    static Figure epochTimes(const Scenario& scenario) {
        RunModel run;
        const Measurements none;
        RunResults results(run, none);
        results.setSetup(ComparedSetup(ScenarioRequest(scenario)));
        run.session().setScenario(scenario);
        return makeFigure(ChartKind::EpochTime, results, {.equation = false}, PanelSize::Normal)
            .onScreen;
    }
    /// Of the first curve of this architecture; -1 if it has none, or no fixed colour.
    static int variantIn(const Figure& figure, ArchitectureKind kind) {
        const auto series = std::ranges::find(figure.series, kind, &FigureSeries::architecture);
        return series == figure.series.end() || !figure.fixedStyles ? -1 : series->variant;
    }

    /// Of a simulated run with these settings.
    static Figure progress(const std::vector<std::string>& settings) {
        const QTemporaryDir folder;
        const QString file = folder.filePath("run.ringside");
        simulate(exampleWith(settings), {.recordPath = file.toStdString()});
        RunModel run;
        const Measurements none;
        RunResults results(run, none);
        openAndWait(run.session(), file);
        Figure figure;
        std::ignore = QTest::qWaitFor(
            [&] {
                figure = makeFigure(ChartKind::Progress, results, {}, PanelSize::Normal).whole;
                return figure.series.size() == 2;
            },
            hangTimeoutMs);
        return figure;
    }
    /// Of the last point behind the model's line.
    static double delaySeconds(const Figure& figure) {
        const QList<QPointF>& line = figure.series.at(0).points;
        const QPointF point = figure.series.at(1).points.back() - line[0],
                      slope = line[1] - line[0];
        return point.x() - point.y() * slope.x() / slope.y();
    }

private slots:
    /// A step takes 20 ms, and 2 (w - 1) hops of 0.1 ms + 4.24 ms / w.
    void theModelsLinesNeedNoRunButPointsDo() {
        RunModel run;
        const Measurements none;
        RunResults results(run, none);
        const ScenarioRequest four(exampleWith({}));
        const ComparedSetup eight = afterChoice(ComparedSetup(four), four.withWorkers(8));
        results.setSetup(eight);
        run.session().setScenario(eight.scenario);
        QTRY_VERIFY(!results.isAnswerPending());
        const Figure figure = makeFigure(ChartKind::Progress, results, {}, PanelSize::Normal).whole;
        QCOMPARE(figure.series.size(), 2U);
        QVERIFY(figure.series[0].endLabel.endsWith(": 1.35 s each"));
        QVERIFY(figure.series[1].endLabel.endsWith(": 721 ms each"));
        QVERIFY(std::ranges::count(figure.legend, Qt::SolidLine, &FigureLegend::line) == 1);
        const QPointF end = figure.series[1].points.back();
        QVERIFY(std::abs(end.x() / end.y() - 25 * (0.02 + 14 * 0.63e-3)) < 1e-3);
    }

    void pointsLieOnTheLineAlthoughABatchIsDropped() {
        const Figure figure = progress({"workers=16", "epochs=3"});
        QCOMPARE(figure.series.at(1).points.size(), 3);
        QVERIFY(std::abs(delaySeconds(figure)) < 1e-3);
    }

    void theLineStartsAtAChange() {
        const Figure figure = progress({"epochs=3",
            R"(changes=[{"at":{"cluster_s":2},"path":"cluster.bandwidth_bits_per_s","value":1e9}])"});
        QCOMPARE(figure.series.at(0).points[0].x(), 2.0);
        QVERIFY(std::abs(delaySeconds(figure)) < 0.03); // one step
    }

    void aDeadWorkersSamplesDoNotCount() {
        const Figure figure = progress({"architecture.kind=gossip", "epochs=2", "on_death=continue",
            R"(faults=[{"at":{"step":50},"node":"worker-1","action":"kill"}])"});
        QVERIFY(std::abs(figure.series.at(1).points.back().y() - 1.75) < 0.02);
    }

    void aFaultMakesThePointsFallBehind() {
        const Figure figure = progress({"epochs=3",
            R"(faults=[{"at":{"cluster_s":1},"node":"worker-1","action":"freeze"},{"at":{"cluster_s":2},"node":"worker-1","action":"resume"}])"});
        QCOMPARE(figure.series.at(0).points[0], QPointF());
        QVERIFY(std::abs(delaySeconds(figure) - 1) < 0.03);
    }

    void anInvalidSetupHasNoCurves() {
        Scenario scenario = exampleWith({});
        QVERIFY(!epochTimes(scenario).isEmpty());
        scenario.training.learningRate = -1;
        QVERIFY(epochTimes(scenario).isEmpty());
        QVERIFY(epochTimes(scenario).emptyText.contains("valid"));
    }

    void aCurveHasOneColourInAllTabs() {
        constexpr ArchitectureKind kind = ArchitectureKind::Sharded;
        const Scenario scenario
            = exampleWith({"architecture.kind=sharded", "architecture.zero_stage=1"});
        const int onRun = variantIn(epochTimes(scenario), kind);
        QVERIFY(onRun > 0);

        const WhatIfQuestion question{.request = WhatIfRequest(ScenarioRequest(scenario), 0)};
        const WhatIfCurves curves = formulaCurves(question);
        const CurveAnalysis noFindings;
        QCOMPARE(
            variantIn(whatIfFigure({question, curves.own, &curves, &noFindings}), kind), onRun);

        RunStore own, other;
        own.begin(scenario);
        other.begin(withSetting(scenario, "architecture.zero_stage=3"));
        for (const RunStore* second : {&other, &own}) {
            const ChartRuns runs{{.store = &own, .name = "A"}, {.store = second, .name = "B"}};
            Figure compared;
            for (const ChartRun& run : runs)
                addRunCurve(compared, run, {{1, 1}});
            assignShades(compared.series, {0, 1});
            useSetupColours(compared, runs);
            QCOMPARE(variantIn(compared, kind), second == &own ? 0 : onRun);
            QCOMPARE(compared.series[1].variant, 0);
            QCOMPARE(compared.series[1].shade, second == &own ? 1 : 0);
        }
    }
};

QTEST_MAIN(RunTabFiguresTest)
#include "tst_run_tab_figures.moc"
