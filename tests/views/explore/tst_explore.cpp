// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"
#include "engine/scenario/adaptation/adaptation.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/settings.h"
#include "tests/support/timing_report.h"
#include "views/explore/equation_text.h"
#include "views/explore/explore_window.h"
#include "views/explore/fastest_architecture.h"
#include "views/explore/quantity_slider.h"
#include "views/explore/scaling_page.h"
#include "views/figure/chart_panel.h"
#include "views/scenario/architecture_box.h"
#include "views/scenario/background_estimates.h"
#include "views/session/measurements.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QSignalSpy>
#include <QSlider>
#include <QTest>
#include <QTextDocumentFragment>

#include <QMenu>
#include <QPushButton>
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

std::vector<ArchitectureKind> allKinds() {
    std::vector<ArchitectureKind> all;
    for (const Architecture& row : catalog())
        all.push_back(row.kind);
    return all;
}

const FigureSeries* seriesOf(const Figure& figure, ArchitectureKind kind, Qt::PenStyle line) {
    for (const FigureSeries& series : figure.series)
        if (series.architecture == kind && series.line == line)
            return &series;
    return nullptr;
}

} // namespace

class TestExplore : public QObject {
    Q_OBJECT
private slots:
    void curvesAreTheFormulas() {
        const Scenario scenario = paperScenario();
        const auto curves = scalingCurves({scenario, 0.0698}, allKinds());
        QCOMPARE(curves.size(), catalog().size());
        const Measurements none;
        const Figure figure = scalingFigure(ScalingQuantity::EpochTime, scenario, curves, none);
        const FigureSeries* ring = seriesOf(figure, ArchitectureKind::Ring, Qt::DashLine);
        QVERIFY(ring);
        // Published default table of the corrected model: 12.13 s at w = 4, 6.26 s at w = 8.
        QCOMPARE(ring->points[2].x(), 2.0);
        // With so many curves the axis has powers of ten.
        QVERIFY(std::abs(std::pow(10, ring->points[2].y()) - 12.13) < 0.01);
        QVERIFY(std::abs(std::pow(10, ring->points[3].y()) - 6.26) < 0.01);
        // 60,000 samples hold 600 batches of 100: no point beyond 512 workers.
        QCOMPARE(ring->points.last().x(), 9.0);
    }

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
        workers.setPrefix("× ");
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
    }

    /// The curve of before stays, pale, until the knob is let go.
    void theOldCurveStaysWhileAKnobIsHeld() {
        Measurements none;
        ExploreWindow window(none, QStringLiteral("none"), {});
        window.setTheme(Theme::light());
        window.setScenario(paperScenario());
        window.show();
        const auto pale = [&window] {
            int count = 0;
            for (const ChartPanel* chart : window.findChildren<ChartPanel*>())
                for (const FigureSeries& series : chart->figure().series)
                    count += series.endLabel.startsWith(QStringLiteral("before"));
            return count;
        };
        QuantitySlider* rate = nullptr;
        for (auto* slider : window.findChildren<QuantitySlider*>())
            if (slider->text().contains(QStringLiteral("bit/s")))
                rate = slider;
        QVERIFY(rate);
        auto* knob = rate->findChild<QSlider*>();
        const Scenario before = window.scenario();
        knob->setSliderDown(true);
        knob->setValue(knob->value() - 60);
        QVERIFY(!(window.scenario() == before));
        QCOMPARE(pale(), 1);
        knob->setSliderDown(false);
        QCOMPARE(pale(), 0);
    }

    /// Twice the samples take twice the time, so that no batch is faster for being stated per
    /// batch.
    void aLargerBatchTakesLonger() {
        Measurements none;
        ExploreWindow window(none, QStringLiteral("none"), {});
        window.setScenario(paperScenario());
        for (auto* slider : window.findChildren<QuantitySlider*>())
            if (slider->findChild<QSlider*>()->accessibleName() == QStringLiteral("Batch size")) {
                auto* text = slider->findChild<QLineEdit*>();
                text->selectAll();
                QTest::keyClicks(text, QStringLiteral("200"));
                QTest::keyClick(text, Qt::Key_Return);
            }
        QCOMPARE(window.scenario().training.batch, 200);
        QCOMPARE(window.scenario().cluster.compute.seconds, 2 * 0.0698);
    }

    /// A hierarchical allreduce has two levels, wherever it is chosen.
    void anArchitectureIsTheSameAsInTheSetup() {
        Scenario scenario;
        scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.02};
        Measurements none;
        ExploreWindow window(none, QStringLiteral("none"), {});
        window.setScenario(scenario);
        auto* kinds = window.findChild<ArchitectureBox*>();
        for (std::size_t i = 0; i < catalog().size(); ++i) {
            kinds->setKind(catalog()[i].kind);
            emit kinds->activated(kinds->currentIndex());
            QCOMPARE(window.scenario(), adapt(scenario, catalog()[i].kind).scenario);
        }
    }

    void simulatedMeetsPredicted() {
        using enum ArchitectureKind;
        const Scenario scenario = paperScenario();
        ScalingCurves curves
            = scalingCurves({scenario, 0.0698}, {Ring, Ps, P2p, RecursiveDoubling}, 8);
        QTRY_VERIFY_WITH_TIMEOUT(!addSimulations(curves, scenario), 120000);
        for (const ScalingCurve& curve : curves) {
            const ScalingPoint& point = *curve.at(8);
            QVERIFY(point.simulated);
            // A run of a server leaves its last pull out.
            const double exact = curve.kind == Ps ? 0.01 : 0.001;
            QVERIFY(
                std::abs(point.simulated->epochSeconds / point.forecast.epochSeconds - 1) < exact);
        }
    }

    /// papers, 1.6: below about 110 kB recursive doubling beats the ring at w = 8, 100 us, 1
    /// Gbit/s.
    void crossoverIsNamed() {
        Scenario scenario = paperScenario();
        scenario.cluster.workers = 8;
        const auto parts = fastestBySize(scenario, 0.0698);
        QVERIFY(parts.size() >= 2);
        QVERIFY(!parts.back().bytes);
        for (std::size_t i = 1; i + 1 < parts.size(); ++i)
            QVERIFY(*parts[i].bytes > *parts[i - 1].bytes);
        QVERIFY(crossoverSentence(scenario, parts).contains(QStringLiteral("8")));
    }

    /// One worker four times as slow: who waits for all is beaten by who does not.
    void bestAtTheChosenWorkersIsNamed() {
        Scenario scenario = paperScenario();
        scenario.cluster.workers = 8;
        scenario.cluster.stragglers = {{.kind = StragglerKind::Fixed, .worker = 3, .factor = 4}};
        const ScalingCurves curves = scalingCurves(
            {scenario, 0.0698}, {ArchitectureKind::Ring, ArchitectureKind::EagerSolo});
        const QString best = fastestSentence(curves, 8);
        QVERIFY2(best.contains("8 workers") && best.contains("solo"), qPrintable(best));
        QCOMPARE(fastestSentence(curves, 7), QString());
    }

    void equationsShowTheWrongUnit() {
        Scenario scenario = paperScenario();
        const Measurements none;
        const auto constants = theory::constantsOf(scenario, 60000, 0.0698);
        const QString ring = QTextDocumentFragment::fromHtml(
            equationText(scenario, constants, std::nullopt, none, Theme::light()))
                                 .toPlainText();
        QVERIFY(ring.contains(QStringLiteral("quoted second-hand")));
        QVERIFY(ring.contains(QStringLiteral("s/step \u2717")));
        QVERIFY(ring.contains(QStringLiteral("10.5 s"))); // Eq. 21 at w = 4
        scenario.architecture.kind = ArchitectureKind::HalvingDoubling;
        const QString other = equationText(scenario, constants, 12.0, none, Theme::light());
        QVERIFY(other.contains(QStringLiteral("no equation")));
        QVERIFY(!other.contains(QStringLiteral("\u2717")));
    }

    void sliderMovesEveryCurve() {
        Measurements none;
        ExploreWindow window(none, QStringLiteral("none"), {});
        window.setTheme(Theme::light());
        window.setScenario(paperScenario());
        window.resize(1280, 800);
        window.setPage(ExploreWindow::Page::Scaling);
        window.show();
        auto* page = window.findChild<ScalingPage*>();
        page->setArchitectures(allKinds());
        emit page->curvesChosen();
        const ChartPanel* chart = page->findChild<ChartPanel*>();
        const Figure before = chart->figure();
        const auto sliders = window.findChildren<QuantitySlider*>();
        QVERIFY(sliders.size() >= 6);
        std::vector<double> times;
        for (int i = 0; i < 40; ++i) {
            auto* slider = sliders[i % sliders.size()]->findChild<QSlider*>();
            slider->setValue(slider->value() + (i % 2 ? -37 : 41));
            times.push_back(window.lastRedrawMilliseconds());
        }
        QVERIFY(!(chart->figure() == before));
        std::sort(times.begin(), times.end());
        qInfo("slider to new figures, all architectures: p50 %.1f ms, p95 %.1f ms", times[20],
            times[37]);
        reportTiming("explore-redraw", times[20]);
    }

    /// One slow worker costs synchronous kinds its lateness, and eager ones next to nothing.
    void aSlowWorkerIsInTheFormulas() {
        Scenario scenario = paperScenario();
        const auto even = scalingCurves({scenario, 0.0698}, allKinds());
        Straggler slow;
        slow.kind = StragglerKind::Fixed;
        slow.worker = 3;
        slow.factor = 4;
        scenario.cluster.stragglers = {slow};
        const auto uneven = scalingCurves({scenario, 0.0698}, allKinds());
        for (std::size_t i = 0; i < even.size(); ++i) {
            if (splitsModel(even[i].kind)) { // three layers make neither 8 stages nor pairs
                QVERIFY(!even[i].at(8));
                continue;
            }
            const Forecast *before = &even[i].at(8)->forecast, *after = &uneven[i].at(8)->forecast;
            if (even[i].kind == ArchitectureKind::Ring) {
                const double late = 3 * 0.0698 * 60000 / (8 * 100);
                // Less the chunks that travel while the others wait.
                const double longer = after->epochSeconds - before->epochSeconds;
                QVERIFY(longer > 0.8 * late && longer < late + 1e-6);
            }
            if (even[i].kind == ArchitectureKind::EagerSolo)
                QVERIFY(after->epochSeconds < before->epochSeconds * 1.1);
        }
    }

    void onlyChosenCurvesAreDrawnAndOneStandsOut() {
        const Scenario scenario = paperScenario();
        Measurements none;
        Figure figure = scalingFigure(ScalingQuantity::EpochTime, scenario,
            scalingCurves({scenario, 0.0698}, {ArchitectureKind::Ring, ArchitectureKind::Ps}),
            none);
        highlightArchitecture(figure, ArchitectureKind::Ps);
        QCOMPARE(figure.series.size(), std::size_t(2));
        const FigureSeries* ps = seriesOf(figure, ArchitectureKind::Ps, Qt::DashLine);
        const FigureSeries* ring = seriesOf(figure, ArchitectureKind::Ring, Qt::DashLine);
        QVERIFY(ps && ring);
        QVERIFY(ps->strength == 1 && ring->strength < 0.5);
        ExploreWindow window(none, QStringLiteral("none"), {});
        window.setTheme(Theme::light());
        window.setScenario(scenario);
        window.setPage(ExploreWindow::Page::Scaling);
        window.show();
        const auto* page = window.findChild<ScalingPage*>();
        QCOMPARE(page->curves().size(), std::size_t(3));
        QMenu* menu = page->findChild<QPushButton*>()->menu();
        emit menu->aboutToShow();
        menu->actions().at(1)->trigger();
        QCOMPARE(page->curves().size(), catalog().size());
    }

    void adoptsWithoutTheStatedSize() {
        Measurements none;
        ExploreWindow window(none, QStringLiteral("none"), {});
        window.setScenario(paperScenario());
        QVERIFY(!window.scenario().cluster.gradientBytes);
        QCOMPARE(window.scenario().cluster.compute.seconds, 0.0698);
    }
};

QTEST_MAIN(TestExplore)
#include "tst_explore.moc"
