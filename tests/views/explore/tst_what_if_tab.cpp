// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/layouts.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/partition/buckets.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/workload.h"
#include "tests/support/adapted.h"
#include "tests/support/paths.h"
#include "views/advice/remedy_row.h"
#include "views/charts/chart_catalog.h"
#include "views/compare/compare_page.h"
#include "views/explain/residuals_window.h"
#include "views/explore/explore_controls.h"
#include "views/explore/explore_footer.h"
#include "views/explore/explore_window.h"
#include "views/explore/layout_figures.h"
#include "views/explore/layouts_page.h"
#include "views/explore/scaling_figures.h"
#include "views/explore/scaling_page.h"
#include "views/explore/worksheet_view.h"
#include "views/figure/chart_panel.h"
#include "views/portable/stage/stage_layout.h"
#include "views/portable/words/number_text.h"
#include "views/runs/result_table.h"
#include "views/session/measurements.h"
#include "views/session/short_simulation.h"
#include "views/window/file_opener.h"
#include "views/window/main_window.h"
#include "views/window/run_explanation.h"
#include "views/window/what_if_tab.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPushButton>
#include <QTabBar>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>

#include <QFile>
#include <cmath>

using namespace ringside;

class TestWhatIfTab : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    MainWindow m_window{{buildPath("bin/ringside-cli"), m_folder.filePath("runs")},
        m_folder.filePath("settings.json")};

    ExploreWindow* page() const { return m_window.findChild<ExploreWindow*>(); }
    void chooseExample(int index) const { emit page()->findChild<QComboBox*>()->activated(index); }

    const ScalingPage& scaling() const { return *m_window.findChild<ScalingPage*>(); }
    QString notes() const { return page()->findChild<ExploreControls*>()->notes().join(' '); }
    void type(const QString& name, const QString& text) const {
        for (QLineEdit* field : page()->findChildren<QLineEdit*>("quantity"))
            if (field->accessibleName().startsWith(name)) {
                field->selectAll();
                QTest::keyClicks(field, text + '\r');
            }
    }
    void showScaling(const Scenario& scenario) {
        m_window.part<WhatIfTab>().advise(scenario);
        m_window.part<WhatIfTab>().select(1);
    }
    const Forecast& row(std::size_t index) const {
        return scaling().curves().at(index).at(page()->scenario().cluster.workers)->forecast;
    }
    std::vector<Scenario> compared() const {
        return m_window.findChild<ComparePage*>()->comparison().scenarios();
    }
    static Scenario resNet() { return workloadScenario(workloadNamed("ResNet50")); }

private slots:
    void initTestCase() {
        m_window.resize(1280, 700);
        m_window.show();
    }

    void keepsSlidersUntilTheScenarioChanges() {
        m_window.tabs().select(Tab::WhatIf);
        chooseExample(3);
        m_window.tabs().select(Tab::Run);
        m_window.tabs().select(Tab::WhatIf);
        QCOMPARE(page()->scenario().cluster.latencyS, 0.02);

        m_window.tabs().select(Tab::Run);
        Scenario changed = m_window.session().scenario();
        changed.cluster.workers = 7;
        m_window.session().setScenario(changed);
        m_window.tabs().select(Tab::WhatIf);
        QCOMPARE(page()->scenario().cluster.workers, 7);
        QCOMPARE(page()->scenario().cluster.latencyS, changed.cluster.latencyS);
    }

    void eachExampleChangesOneSetting() {
        m_window.part<WhatIfTab>().showExplore();
        Scenario expected = page()->scenario();
        chooseExample(1);
        QCOMPARE(page()->scenario().cluster.stragglers.at(0).factor, 2.0);
        chooseExample(2);
        expected.cluster.bandwidthBitsPerS /= 10;
        QCOMPARE(page()->scenario(), expected);
    }

    void eagerChartUsesEqualSamples() {
        Scenario scenario;
        scenario.architecture.kind = ArchitectureKind::EagerSolo;
        scenario.training.batch = 5;
        scenario.cluster.workers
            = 256; // too many to simulate, so both values come from the formula
        scenario.cluster.latencyS = 1e-6;
        scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 1};
        scenario.cluster.stragglers = {{.worker = 3, .factor = 4}};
        m_window.part<WhatIfTab>().advise(scenario);
        QTRY_VERIFY_WITH_TIMEOUT(!page()->advisor().busy(), 120000);
        double plotted = 0;
        for (const FigureSeries& series : page()->findChild<ChartPanel*>()->figure().series)
            for (const QPointF& point : series.points)
                if (series.architecture == ArchitectureKind::EagerSolo && point.x() == 8)
                    plotted = point.y();
        QVERIFY(plotted > 0);
        QCOMPARE(plotted, page()->advisor().advice().epochSeconds);
    }

    void typingReplacesAClickedValue() {
        const auto fields = page()->findChildren<QLineEdit*>("quantity");
        QLineEdit* workers = *std::ranges::find_if(fields, &QWidget::isVisible);
        QTest::mouseClick(workers, Qt::LeftButton);
        QTest::keyClicks(workers, "6\r");
        QCOMPARE(page()->scenario().cluster.workers, 6);
    }

    void builtInWorkloadsEqualTheirPresets() {
        for (const WorkloadPreset& workload : workloadPresets()) {
            const Scenario builtIn = workloadScenario(workload);
            Scenario segmented = builtIn;
            segmented.cluster.segmentBytes = 8192;
            QCOMPARE(withWorkload(segmented, workload), builtIn);
            QVERIFY(linkPresetOf(clusterNetworks(), networkSpeed(builtIn.cluster)));
            for (const Architecture& row : catalog())
                if (!splitsModel(row.kind)) // a workload has no layers to split
                    QVERIFY2(validate(adaptedTo(builtIn, row.kind)).empty(), row.id.data());
        }
    }

    void answersTheResNetQuestion() {
        chooseExample(4);
        QTRY_VERIFY(scaling().isVisible());
        QTRY_VERIFY_WITH_TIMEOUT(!scaling().pending(), 120000);
        // On both networks, only the last of the four buckets is not overlapped.
        const double bits = 32 * 25'557'032.0 / 4, compute = 128 * 2.759e-3;
        const auto ringOf8
            = [&](double rate, double latency) { return 14 * (bits / 8 / rate + latency); };
        const std::array between{ringOf8(9.41e9, 44e-6), ringOf8(96e9, 4e-6)};
        for (std::size_t i = 0; i < between.size(); ++i) {
            const ScalingCurve& curve = scaling().curves()[i];
            const double step = compute + ringOf8(1840e9, 1.9e-6) + between[i];
            QCOMPARE(row(i).stepSeconds, step);
            QCOMPARE(row(i).scalingEfficiency, compute / step);
            QCOMPARE(curve.points.back().workers, 1024);
        }
        QVERIFY(networkSentence(row(0), row(1)).contains("357 ms with InfiniBand"));
    }

    void keepsLargeValues() {
        showScaling(m_window.session().scenario());
        type("Workers", "64");
        type("Batch size", "4096");
        type("Gradient size", "260 GB");
        type("Bandwidth", "3200 Gbit/s");
        type("Latency", "0.5 us");
        QVERIFY(notes().contains("global batch"));
        const double compute = page()->scenario().cluster.compute.seconds;
        QCOMPARE(page()->scenario().training.batch, 4096);
        QCOMPARE(scaling().curves()[0].points.back().forecast.stepSeconds,
            compute + 2 * 1023 * (260e9 / 1024 / 400e9 + 0.5e-6));
    }

    void reportsAdjustmentsAndTableLimits() {
        Scenario scenario = adaptedTo(resNet(), ArchitectureKind::Ring);
        scenario.architecture.overlap = Overlap::None;
        scenario.cluster.allreduceTable = AllreduceTable{8, {{1e6, 1e-3}}};
        showScaling(scenario);
        type("Workers", "20");
        for (const char* part : {"Workers (16", "scaled", "extrapolated"})
            QVERIFY2(notes().contains(part), qPrintable(notes()));
        QCOMPARE(
            scaling().curves()[0].points.at(3).forecast.stepSeconds, 128 * 2.759e-3 + 0.102228128);
    }

    void marksTheChosenWorkerCount() {
        Scenario scenario = resNet();
        scenario.cluster.stragglers = {{.worker = 3, .factor = 4}};
        showScaling(scenario);
        const Figure figure
            = yourEpochFigure(scenario, scaling().curves(), Measurements(), nullptr);
        QCOMPARE(figure.marks.back().text, workersText(scenario.cluster.workers));
        QCOMPARE(figure.marks.back().x, std::log2(scenario.cluster.workers));
    }

    void boundsLargeAnimations() {
        Scenario scenario = resNet();
        QCOMPARE(shortSimulation(scenario).scenario, scenario);
        scenario.cluster.workers = 1024;
        QCOMPARE(layoutStage(scenario, {0, 0, 700, 350}, 1, false).cards.size(), std::size_t(1024));
        const ShortSimulation merged = shortSimulation(scenario);
        QCOMPARE(merged.scenario.cluster.workers, 1024);
        QVERIFY(merged.reduction.contains("buckets from 4 to 1"));
        const ShortSimulation ring = shortSimulation(adaptedTo(scenario, ArchitectureKind::Ring));
        QCOMPARE(ring.scenario.cluster.workers, 128); // 128 x 254 x 4 messages; 256 need 522,240
        QCOMPARE(bucketsOf(ring.scenario).size(), std::size_t(4));
        QVERIFY(ring.reduction.contains("to 128"));
    }

    void animatesAPointWithoutTraining() {
        showScaling(resNet());
        type("Workers", "16");
        const double step = row(scaling().curves().size() - 1).stepSeconds;
        scaling().findChild<ResultTableView*>()->setCurrentRow(int(scaling().curves().size()) - 1);
        for (QPushButton* button : page()->findChildren<QPushButton*>())
            if (button->text() == "Run it")
                button->click();
        const Session& session = m_window.session();
        QCOMPARE(m_window.tabs().current(), Tab::Run);
        QTRY_VERIFY_WITH_TIMEOUT(
            session.state() == SessionState::Idle && session.store().end(), 120000);
        QVERIFY(std::abs(session.store().now().seconds() / 5 / step - 1) < 1e-3);
        const Figure loss = makeFigure(ChartKind::Loss,
            {session.scenario(), session.store(), m_window.bench().measurements}, {});
        QVERIFY(loss.isEmpty() && loss.stamps.contains("ResNet-50"));
        QVERIFY(!loss.stamps.join(' ').contains("Fashion"));
        m_window.tabs().select(Tab::WhatIf);
        QCOMPARE(networkSpeed(page()->scenario().cluster).bandwidthBitsPerS, 9.41e9);
    }

    void layoutsAreRankedAndAdopted() {
        Scenario scenario;
        scenario.model.layers = {196, 64, 64, 64, 10};
        scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.01};
        m_window.part<WhatIfTab>().advise(scenario);
        m_window.part<WhatIfTab>().select(int(ExploreWindow::Page::Layouts));
        const auto* layouts = page()->findChild<LayoutsPage*>();
        QTRY_VERIFY_WITH_TIMEOUT(layouts->selected(), 60'000);
        QCOMPARE(layouts->findChild<QTreeWidget*>()->topLevelItemCount(), 6);
        type("Memory per worker", "150 kB");
        QVERIFY(layouts->pending());
        QTRY_VERIFY_WITH_TIMEOUT(layouts->selected(), 60'000);
        const Layout best = *layouts->selected();
        QVERIFY(best.peakBytes() <= 150e3 && best.grid.replicas < 4);
        const Scenario before = m_window.session().scenario();
        emit page()->findChild<ExploreFooter*>()->adopted();
        QCOMPARE(gridOf(m_window.session().scenario()), best.grid);
        m_window.session().stop();
        QTRY_VERIFY_WITH_TIMEOUT(m_window.session().state() == SessionState::Idle, 60'000);
        m_window.tabs().select(Tab::WhatIf);
        m_window.session().setScenario(before);
    }

    void configurationOpensItsLayouts() {
        const Scenario before = m_window.session().scenario();
        QFile config(m_folder.filePath("config.json"));
        QVERIFY(config.open(QIODevice::WriteOnly));
        config.write(
            R"({"model_type": "mistral", "num_hidden_layers": 32, "hidden_size": 4096, "num_attention_heads": 32,
            "num_key_value_heads": 8, "intermediate_size": 14336, "vocab_size": 32000})");
        config.close();
        m_window.tabs().select(Tab::Run);
        m_window.part<FileOpener>().open({config.fileName()});
        QTRY_COMPARE(m_window.tabs().current(), Tab::WhatIf);
        QTRY_VERIFY(page() && page()->findChild<LayoutsPage*>());
        const auto* layouts = page()->findChild<LayoutsPage*>();
        QTRY_VERIFY_WITH_TIMEOUT(layouts->selected() && layouts->selected()->mfu, 60'000);
        QVERIFY(layouts->isVisible());

        layouts->findChild<ResultTableView*>()->setCurrentRow(2);
        const ParallelGrid grid = layouts->selected()->grid;
        for (QLineEdit* field : layouts->findChildren<QLineEdit*>())
            if (field->accessibleName() == "Measured step")
                QTest::keyClicks(field, "2 s\r");
        QTRY_VERIFY(layouts->selected() && std::abs(layouts->selected()->stepSeconds - 2) < 1e-9);
        QCOMPARE(layouts->selected()->grid, grid);
        for (QPushButton* button : layouts->findChildren<QPushButton*>())
            button->setChecked(button->text() == "Why?");
        const QString worksheet = layouts->findChild<WorksheetView*>()->accessibleDescription();
        QVERIFY2(worksheet.startsWith("FLOPs per token: textbook 6 × 7.24e9 = 43.5e9")
                && worksheet.contains("Ringside 2 s."),
            qPrintable(worksheet));

        emit layouts->findChild<QTreeWidget*>()->itemDoubleClicked(nullptr, 0);
        const Session& session = m_window.session();
        QTRY_VERIFY_WITH_TIMEOUT(
            session.state() == SessionState::Idle && session.store().end(), 120000);
        QCOMPARE(gridOf(session.store().scenario()), grid);
        QVERIFY(std::abs(session.store().now().seconds() / 2 / 2 - 1) < 0.1);
        m_window.session().setScenario(before);
    }

    void workloadOffersItsTransformer() {
        m_window.part<WhatIfTab>().advise(workloadScenario(workloadNamed("mpt-7b")));
        m_window.part<WhatIfTab>().showLayouts();
        const auto* layouts = page()->findChild<LayoutsPage*>();
        QTRY_VERIFY(!layouts->pending());
        for (QPushButton* button : layouts->findChildren<QPushButton*>())
            if (button->isVisible() && button->text().contains("MPT-7B"))
                button->click();
        QTRY_VERIFY(layouts->selected());
        QCOMPARE(modelParameters(layouts->selected()->setup.scenario), 6'658'859'008);

        const LayoutReport report = layoutReport({page()->scenario()}, {});
        const Figure figure = layoutMemoryFigure(report, 0);
        QCOMPARE(figure.bars.rows.front(), "64×1×1, no sharding");
        QCOMPARE(figure.bars.endTexts.front(), "too big");
        QCOMPARE(figure.bars.marks.front(), 80);
    }

    void rowsAndPointsGoToCompare() {
        Scenario scenario;
        scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.01};
        m_window.part<WhatIfTab>().advise(scenario);
        QTRY_VERIFY_WITH_TIMEOUT(!page()->advisor().busy(), 120000);
        const auto* remedy = page()->findChild<RemedyRow*>();
        const ClusterSettings advised = remedy->scenario().cluster;
        remedy->findChild<QPushButton*>("link")->click();
        QCOMPARE(m_window.tabs().current(), Tab::Compare);
        QCOMPARE(compared()[0].cluster, scenario.cluster);
        QCOMPARE(compared()[1].cluster, advised);

        m_window.part<WhatIfTab>().select(1);
        emit scaling().findChild<ChartPanel*>()->compareWanted({ArchitectureKind::Ring, 3});
        QCOMPARE(compared().back().cluster.workers, 8);
        m_window.part<WhatIfTab>().select(1);
        scaling().findChild<ResultTableView*>()->setCurrentRow(1);
        emit page()->findChild<ExploreFooter*>()->compareWanted();
        QCOMPARE(compared().back().architecture.kind, scaling().curves()[1].kind);
        QCOMPARE(compared().size(), std::size_t(4));

        m_window.part<WhatIfTab>().select(1);
        emit scaling().findChild<ChartPanel*>()->compareWanted({ArchitectureKind::Ring, 6});
        QVERIFY(
            !supports(compared()[0], Capability::Training) && compared()[1].cluster.workers == 64);
    }

    void splitModelsStayValidOnEveryPage() {
        using enum ExploreWindow::Page;
        for (const ArchitectureKind kind : {ArchitectureKind::Pipeline, ArchitectureKind::Tensor}) {
            m_window.part<WhatIfTab>().advise(adaptedTo(Scenario(), kind));
            for (const auto shown : {Advice, Scaling, Layouts})
                for (const char* workers : {"1", "7", "48", "1024"}) {
                    page()->setPage(shown);
                    type("Workers", workers);
                    QCOMPARE(page()->scenario().architecture.kind, kind);
                    QCOMPARE(page()->scenario().cluster.workers, QString(workers).toInt());
                    QVERIFY2(validate(page()->scenario()).empty(), qPrintable(notes()));
                    QVERIFY(notes().contains("Layout"));
                }
        }
        Scenario sized = resNet();
        sized.architecture.kind = ArchitectureKind::Pipeline;
        m_window.part<WhatIfTab>().advise(sized);
        QCOMPARE(page()->scenario().architecture.kind, ArchitectureKind::Ring);
        QVERIFY(notes().contains("need the model's layers"));
        m_window.part<WhatIfTab>().showExplore();
    }

    void pagesFitWithoutNestedTabs() {
        for (int index = 0; index < 3; ++index)
            m_window.part<WhatIfTab>().select(index);
        m_window.part<RunExplanation>().explainRun();
        QCOMPARE(m_window.tabs().current(), Tab::Run);
        QVERIFY(m_window.findChild<ResidualsWindow*>()->text().contains("no run"));
        QVERIFY(!page()->findChild<QTabBar*>());
        QCOMPARE(page()->minimumSizeHint().expandedTo({1060, 525}), QSize(1060, 525));
    }
};

QTEST_MAIN(TestWhatIfTab)
#include "tst_what_if_tab.moc"
