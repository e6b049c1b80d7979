// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/scenario_json.h"
#include "views/charts/chart_catalog.h"
#include "views/charts/run_results.h"
#include "views/charts/what_if_figure.h"
#include "views/session/measurements.h"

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

private slots:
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
