// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"
#include "engine/node/node.h"
#include "engine/scenario/adaptation/adaptation.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/paths.h"
#include "tests/support/waiting.h"
#include "views/explore/curves_page.h"
#include "views/explore/equation_text.h"
#include "views/explore/explore_controls.h"
#include "views/explore/explore_window.h"
#include "views/explore/quantity_slider.h"
#include "views/explore/what_if_chart.h"
#include "views/figure/figure_chart.h"
#include "views/figure/figure_notes.h"
#include "views/results/evaluation_store.h"
#include "views/scenario/forecast.h"
#include "views/widgets/headline.h"
#include "views/window/main_window.h"
#include "views/window/what_if_tab.h"

#include <QChartView>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QSlider>
#include <QTemporaryDir>
#include <QTest>
#include <QTextDocumentFragment>

#include <algorithm>
#include <cmath>

using namespace ringside;
using Scale = QuantitySlider::Scale;

namespace {

Scenario paperScenario() {
    Scenario scenario;
    scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.0698};
    scenario.model.layers = {784, 256, 64, 10};
    scenario.data.source = DataSource::FashionMnist;
    return scenario;
}

/// The What if tab with the scenario first-run.
struct ShownPage {
    QTemporaryDir folder;
    MainWindow gui{{buildPath("bin/ringside-cli"), {}}, folder.filePath("settings.json")};
    Measurements& library = gui.bench().measurements;
    ExploreWindow& window = open();
    WhatIfModel& model = window.model();
    WhatIfChart& chart = window.findChild<CurvesPage*>()->chart();

    ExploreWindow& open() {
        gui.resize(1280, 720);
        gui.show();
        gui.tabs().select(Tab::WhatIf);
        return *gui.findChild<ExploreWindow*>();
    }
    QuantitySlider& slider(Slider which) const {
        return window.findChild<ExploreControls*>()->slider(which);
    }
    QString conclusion() const { return window.findChild<Headline*>()->text(); }
    QString finding() const { return window.findChild<CurvesPage*>()->finding(); }
    QComboBox& questions() const {
        return *window.findChild<CurvesPage*>()->findChild<QComboBox*>();
    }
    void ask(const QString& start) const {
        emit questions().activated(questions().findText(start, Qt::MatchStartsWith));
    }
    void showAllSliders() const {
        window.findChild<ExploreControls*>()->findChild<QPushButton*>()->setChecked(true);
    }
    bool settle() const {
        return QTest::qWaitFor(
            [this] { return model.curves() && !model.curves()->isPending && !model.busy(); },
            hangTimeoutMs);
    }
    std::ptrdiff_t faintCurves() const {
        return std::ranges::count_if(
            chart.figure().series, [](const FigureSeries& series) { return series.strength < 1; });
    }
};

} // namespace

class TestExplore : public QObject {
    Q_OBJECT
private slots:
    /// An epoch of 128 workers is a single step of 3,200 of the 5,000 samples.
    void noCurveFallsBecauseSamplesAreLeftOut() {
        Scenario scenario;
        scenario.training.batch = 25;
        scenario.training.steps = 7; // a short run; its epochs would be as long as ever
        scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.02};
        for (const Architecture& row : catalog()) {
            if (!isSynchronous(row.kind) || splitsModel(row.kind))
                continue;
            for (const int workers : {64, 128}) {
                Scenario here = scenario;
                here.architecture.kind = row.kind;
                here.cluster.workers = workers;
                const double step
                    = theory::stepSeconds(row.kind, theory::constantsOf(here, 5000, 0.02));
                const double epoch = step * 5000 / (25 * workers);
                const auto predicted = forecast(scenario, row.kind, workers, 0.02);
                QVERIFY(predicted && std::abs(predicted->epochSeconds / epoch - 1) < 1e-9);
            }
        }
    }

    /// One press of an arrow key, one more or less of what is counted.
    void arrowKeysCount() {
        for (const auto scale : {Scale::Linear, Scale::Logarithmic}) {
            QuantitySlider servers("Servers", Unit::None, 1, 16, scale);
            servers.setWhole();
            servers.setValue(2);
            auto* knob = servers.findChild<QSlider*>();
            QTest::keyClick(knob, Qt::Key_Right);
            QCOMPARE(servers.value(), 3.0);
            QTest::keyClick(knob, Qt::Key_Left);
            QCOMPARE(servers.value(), 2.0);
        }
    }

    void valuesCanBeTyped() {
        QuantitySlider rate("Bandwidth", Unit::BitsPerSecond, 1e6, 1e12, Scale::Logarithmic);
        QuantitySlider workers("Workers", Unit::None, 1, 1024, Scale::Logarithmic);
        workers.setWhole();
        workers.setAffixes("× ", {});
        const auto type = [](QuantitySlider& slider, const char* text) {
            QSignalSpy moved(&slider, &QuantitySlider::moved);
            auto* field = slider.findChild<QLineEdit*>();
            field->selectAll();
            QTest::keyClicks(field, text);
            QTest::keyClick(field, Qt::Key_Return);
            return moved.count();
        };
        QCOMPARE(type(workers, "× 12.4"), 1);
        QCOMPARE(workers.value(), 12.0);
        QCOMPARE(type(workers, "5000"), 0);
        QCOMPARE(workers.value(), 12.0);
        QVERIFY(!workers.findChild<QLabel*>("fault")->isHidden());
        workers.setLimits(1, 8192);
        QCOMPARE(type(workers, "5000"), 1);
        QCOMPARE(type(workers, "many"), 0);
        QCOMPARE(workers.findChild<QLineEdit*>()->text(), QString("× 5000"));
        QCOMPARE(type(rate, "2.5 Gbit/s"), 1);
        QCOMPARE(rate.value(), 2.5e9);
        QCOMPARE(type(rate, "4"), 1);
        QCOMPARE(rate.value(), 4e9);
    }

    /// Twice the samples take twice the time, so that no batch is faster for being stated per
    /// batch.
    void aLargerBatchTakesLonger() {
        ShownPage page;
        page.gui.part<WhatIfTab>().advise(paperScenario());
        const ExploreWindow& window = page.window;
        page.showAllSliders();
        auto* text = page.slider(Slider::Batch).findChild<QLineEdit*>();
        text->selectAll();
        QTest::keyClicks(text, "200\r");
        QCOMPARE(window.scenario().training.batch, 200);
        QCOMPARE(window.scenario().cluster.compute.seconds, 2 * 0.0698);
    }

    void aSliderBendsTheCurvesAndKeepsTheAxes() {
        ShownPage page;
        QVERIFY(page.settle());
        const FigureAxis before = page.chart.figure().y;
        const QRect chart = page.chart.geometry();
        auto* handle = page.slider(Slider::Latency).findChild<QSlider*>();
        handle->setSliderDown(true);
        for (const double latency : {1e-3, 0.1})
            page.slider(Slider::Latency).moveTo(latency);
        QVERIFY(page.settle());
        QCOMPARE(page.chart.figure().x.title, "Workers");
        QCOMPARE(page.faintCurves(), 3);
        QCOMPARE(page.chart.figure().y.high, before.high);
        handle->setSliderDown(false);
        QVERIFY(page.chart.figure().y.high > before.high);
        QTRY_VERIFY(!page.gui.bench().results.isAnswerPending());
        QCoreApplication::processEvents();
        QCOMPARE(page.chart.geometry(), chart);
    }

    void aQuestionStaysUntilTheAxesChange() {
        ShownPage page;
        page.ask("At what latency");
        page.model.move(Slider::Workers, 8);
        QVERIFY(page.settle());
        QVERIFY(page.questions().currentText().startsWith("At what latency"));
        QVERIFY2(page.conclusion().startsWith("From a latency of"), qPrintable(page.conclusion()));
        page.model.setResult(WhatIfResult::Throughput);
        QCOMPARE(page.questions().currentIndex(), -1);
        page.ask("How many servers");
        page.model.setRequest(page.model.request().with(ArchitectureKind::Ring));
        QCOMPARE(page.model.question().axis, Slider::Workers);
        QCOMPARE(page.questions().currentIndex(), -1);
        QTRY_VERIFY(!page.gui.bench().results.isAnswerPending());
        QVERIFY(page.conclusion().startsWith(page.gui.bench().results.answer().headline()));
    }

    void pointingAtACurveShowsItsValue() {
        const ShownPage page;
        QVERIFY(page.settle());
        const FigureSeries& ring = page.chart.figure().series.front();
        const QPointF near
            = 0.8 * page.chart.chart().placeOf(ring, 1) + 0.2 * page.chart.chart().placeOf(ring, 0);
        QCOMPARE(noteAt(page.chart.chart(), near), "Ring, 2 workers: 2.44 s");
    }

    void aRealModelOpensOnEfficiencyBesideAServer() {
        ShownPage page;
        page.gui.part<WhatIfTab>().advise(workloadScenario(workloadNamed("ResNet50")));
        QCOMPARE(page.model.question().result, WhatIfResult::Efficiency);
        QCOMPARE(rivalsOf(page.model.question(), page.window.scenario()).back().kind,
            ArchitectureKind::Ps);
    }

    void theChartMovesItsSlider() {
        const ShownPage page;
        QVERIFY(page.settle());
        QWidget* plot = page.chart.findChild<QChartView*>()->viewport();
        QTest::mouseClick(plot, Qt::LeftButton, {}, page.chart.chart().toScene({4, 0}).toPoint());
        QCOMPARE(page.window.scenario().cluster.workers, 16);
        QTRY_VERIFY(page.chart.hasFocus());
        QTest::keyClick(&page.chart, Qt::Key_Right);
        QCOMPARE(page.window.scenario().cluster.workers, 17);
        QCOMPARE(page.chart.figure().marks.front().text, "17");
    }

    /// The crossing of the ring and peer to peer is proportional to the time of a transfer.
    void otherSlidersMoveTheCrossing() {
        const ShownPage page;
        page.model.move(Slider::Workers, 8);
        page.model.setAxis(Slider::Latency);
        QVERIFY(page.settle());
        const double before = page.model.curves()->curves[0].points.at(1e-3).value;
        for (const double rate : {2e8, 1e9}) {
            page.model.move(Slider::Bandwidth, rate);
            QVERIFY(page.settle());
        }
        QCOMPARE(page.model.question().axis, Slider::Latency);
        QVERIFY2(page.finding().contains("171 µs"), qPrintable(page.finding()));
        QVERIFY2(page.conclusion().contains("as with 100 Mbit/s (721 ms)"),
            qPrintable(page.conclusion()));
        QCOMPARE(page.faintCurves(), 3);
        QCOMPARE(page.model.previous()->curves[0].points.at(1e-3).value, before);
    }

    void theStragglerSliderNamesOtherDelays() {
        const ShownPage page;
        const auto isNamed = [&page] {
            return std::ranges::any_of(
                page.window.findChildren<QLabel*>(), [](const QLabel* label) {
                    return label->isVisible() && label->text().contains("delay grows with rank");
                });
        };
        QVERIFY(!isNamed());
        page.model.setRequest(page.model.question().request.withEdit([](Scenario& scenario) {
            scenario
                = withSetting(scenario, R"(stragglers=[{"kind":"linear_skew","step_s":0.005}])");
        }));
        QVERIFY(isNamed());
    }

    void anOutdatedCurveNeverLooksCurrent() {
        const ShownPage page;
        page.model.setRivals(std::vector{ArchitectureKind::Tree}, nullptr);
        page.model.setAxis(Slider::Latency);
        QVERIFY(page.settle());
        page.model.move(Slider::Workers, 16);
        QVERIFY(page.conclusion().contains("…"));
        for (const FigureSeries& series : page.chart.figure().series)
            QVERIFY(series.architecture != ArchitectureKind::Tree || series.strength < 1
                || series.line == Qt::DotLine);
    }

    void onlySlidersThatActAreShown() {
        const ShownPage page;
        QCOMPARE(
            std::ranges::count_if(page.window.findChildren<QSlider*>(), &QWidget::isVisible), 4);
        page.showAllSliders();
        using enum ArchitectureKind;
        const std::map<ArchitectureKind, Slider> own{{EagerQuorum, Slider::Quorum},
            {LocalSgd, Slider::Period}, {Pipeline, Slider::Microbatches},
            {Sharded, Slider::ZeroStage}, {PsAsync, Slider::Servers}};
        for (const auto& [kind, expected] : own) {
            page.model.setRequest(page.model.question().request.with(kind));
            for (const auto& [other, slider] : own)
                QCOMPARE(page.slider(slider).isVisible(), slider == expected);
        }
        QVERIFY(!page.slider(Slider::LearningRate).isVisible());
        page.model.setResult(WhatIfResult::TimeToTarget);
        QVERIFY(page.slider(Slider::LearningRate).isVisible());
    }

    void runsOfTheLibraryArePoints() {
        ShownPage page;
        Scenario run = page.window.scenario();
        run.cluster.latencyS = 0.003;
        page.library.add(
            {.setupKey = setupKey(run), .workers = 4, .startedAt = "1", .epochSeconds = 2});
        run.training.batch = 50; // on no curve
        page.library.add(
            {.setupKey = setupKey(run), .workers = 4, .startedAt = "2", .epochSeconds = 3});
        page.model.setAxis(Slider::Latency);
        QTRY_COMPARE(page.chart.figure().runs.size(), std::size_t(1));
        const Figure& figure = page.chart.figure();
        const QPointF dot
            = std::ranges::find(figure.series, "Ring, emulated", &FigureSeries::name)->points[0];
        QCOMPARE(figure.x.valueAt(dot.x()), 0.003);
        QCOMPARE(figure.y.valueAt(dot.y()), 2.0);
    }

    /// A larger global batch shortens the epoch, but not the time to the same accuracy.
    void timeToTargetIsTrainedUnlessCancelled() {
        const ShownPage page;
        page.model.setRequest(page.model.question().request.withEdit(
            [](Scenario& scenario) { scenario.model.layers = {196, 10}; }));
        page.model.setRivals(std::vector<ArchitectureKind>(), nullptr);
        page.model.move(Slider::Workers, 2);
        page.model.setResult(WhatIfResult::TimeToTarget);
        page.model.setTarget(0.6);
        page.model.setAxis(Slider::LearningRate);
        page.model.move(Slider::LearningRate, 0.01);
        QVERIFY(page.model.training().running());
        page.model.toggleTraining();
        page.model.move(Slider::LearningRate, 0.01);
        QVERIFY(!page.model.training().running() && !page.model.curves());

        page.model.toggleTraining();
        QVERIFY(page.settle());
        const std::map<double, WhatIfPoint> points = page.model.curves()->curves[0].points;
        QVERIFY(std::isinf(points.at(1e-3).value));
        QCOMPARE(page.chart.figure().title, "Time to 60 % accuracy");
        QCOMPARE(points.at(0.01).seeds.size(), std::size_t(5));
        const double epoch = page.model.cursor()->curves[0].points.begin()->second.value;
        QVERIFY(points.at(0.1).value < epoch); // it is not timed at the end of the epoch

        page.model.move(Slider::LearningRate, 0.1);
        QVERIFY(page.model.curves());
        page.model.setTarget(0.7);
        QVERIFY(page.model.training().running());
    }

    void equalUpdatesAreTrainedOnceAndRemembered() {
        const QTemporaryDir folder;
        const QString file = folder.filePath("points.txt");
        const Scenario ring = scenarioFromJson(builtInScenarios().front().text);
        const Scenario server = adapt(ring, ArchitectureKind::Ps).scenario;
        const auto always = [] { return true; };
        EvaluationStore store, later;
        store.setFile(file);
        later.setFile(file);
        const std::vector<double> both = store.secondsToTarget({ring, server}, 0.6, always);
        const double alone = EvaluationStore().secondsToTarget({server}, 0.6, always)[0];
        QVERIFY(std::abs(both[1] / alone - 1) < 0.01);
        QVERIFY_THROWS_EXCEPTION(
            RunStopped, later.secondsToTarget({ring}, 0.7, [] { return false; }));
        QCOMPARE(later.secondsToTarget({ring}, 0.6, [] { return false; })[0], both[0]);
    }

    void theCorrectedEquationComesBeforeThePublishedOne() {
        Scenario scenario = paperScenario();
        const auto text = [&scenario] {
            const ModelInput input = modelInput(scenario, 0.0698);
            return QTextDocumentFragment::fromHtml(
                equationText(
                    scenario, input, formulaEstimate(input), Measurements(), Theme::light()))
                .toPlainText();
        };
        const QString ring = text();
        QVERIFY(ring.startsWith("Corrected equation"));
        QVERIFY(ring.indexOf("Corrected equation") < ring.indexOf("quoted second-hand"));
        QVERIFY(ring.contains("s/step \u2717") && ring.contains("10.5 s")); // Eq. 21 at w = 4
        scenario.architecture.overlap = Overlap::WithinStep;
        QVERIFY2(text().contains(QRegularExpression("per step\\s+−\\d")), qPrintable(text()));
        scenario.architecture.kind = ArchitectureKind::HalvingDoubling;
        QVERIFY(text().contains("no equation") && !text().contains("\u2717"));
    }
};

QTEST_MAIN(TestExplore)
#include "tst_explore.moc"
