// SPDX-License-Identifier: GPL-3.0-or-later
// The Run tab on a 1280x720 screen: layout, enlarged panels, presentation mode and saved settings.
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "tests/support/layout_passes.h"
#include "tests/support/open_file.h"
#include "tests/support/waiting.h"
#include "tests/support/window_tour.h"
#include "tests/support/word_meter.h"
#include "views/charts/chart_column.h"
#include "views/charts/worker_panel.h"
#include "views/figure/chart_panel.h"
#include "views/figure/figure_chart.h"
#include "views/playback/playback_bar.h"
#include "views/setup/setup_bar.h"
#include "views/stage/stage_view.h"
#include "views/theme/window_style.h"
#include "views/timeline/timeline_view.h"
#include "views/widgets/enlarge_area.h"
#include "views/widgets/headline.h"
#include "views/window/presentation.h"
#include "views/window/run_page.h"
#include "views/window/status_strip.h"
#include "views/words/window_language.h"

#include <QApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QSplitter>
#include <QTabBar>
#include <QTest>

using namespace ringside;

class MainTabsTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;

    QString settingsFile() const { return m_folder.filePath(QTest::currentTestFunction()); }
    void start() {
        m_window.reset();
        m_window = std::make_unique<MainWindow>(
            SessionPaths{"none", m_folder.filePath("runs")}, settingsFile());
        m_window->resize(1280, 698); // below a title bar
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get(), hangTimeoutMs));
    }
    void openEagerRun() {
        start();
        openAndWait(m_window->session(), m_folder.filePath("eager.ringside"));
        QTRY_VERIFY(find<WorkerPanel>()->waits().elapsed > 0);
    }
    template <typename Widget>
    Widget* find() const {
        return m_window->findChild<Widget*>();
    }
    ChartPanel* chart(ChartKind kind) const { return find<ChartColumn>()->panel(kind); }
    QWidgetList panels() const {
        return {find<StageView>(), find<TimelineView>(), chart(ChartKind::Progress)};
    }
    static bool fullyVisible(const QWidget* widget) {
        return widget->visibleRegion().boundingRect() == widget->rect();
    }
    static QString paintedText(QWidget* widget) {
        WordMeter meter(widget->size());
        widget->render(&meter);
        QString text;
        for (const MeasuredWords& words : meter.words())
            text += words.text + ' ';
        return text;
    }

private slots:
    void initTestCase() {
        Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
        for (const char* setting :
            {"architecture.kind=eager-solo", "cluster.workers=8", "training.epochs=2",
                R"(cluster.stragglers=[{"kind":"fixed","worker":3,"factor":2}])"})
            scenario = withSetting(scenario, setting);
        SimulateOptions options;
        options.recordPath = m_folder.filePath("eager.ringside").toStdString();
        simulate(scenario, options);
    }
    void cleanup() { m_window.reset(); }

    void everyPanelIsVisibleWithoutScrolling() {
        openEagerRun();
        QTRY_VERIFY(std::ranges::all_of(panels(), fullyVisible));
        QTRY_VERIFY(!chart(ChartKind::Progress)->figure().isEmpty());
        const double height = chart(ChartKind::Progress)->chart().plotArea().height();
        QVERIFY2(height >= 180, qPrintable(QString::number(height)));
        const QString rows = paintedText(find<WorkerPanel>());
        for (int worker = 0; worker < 8; ++worker)
            QVERIFY2(rows.contains(QString("W%1 ").arg(worker)), qPrintable(rows));
    }

    void theChosenTabStaysAcrossRuns() {
        openEagerRun();
        QVERIFY(!chart(ChartKind::Tried)->isVisible());
        find<ChartColumn>()->showChart(ChartKind::Tried);
        const QStringList chosen = find<ChartColumn>()->openCharts();
        const QString file = m_folder.filePath("second.ringside");
        simulate(
            withSetting(scenarioFromJson(builtInScenarios().front().text), "training.epochs=1"),
            {.recordPath = file.toStdString()});
        m_window->resize(960, 698);
        openAndWait(m_window->session(), file);
        QTRY_VERIFY(chart(ChartKind::Tried) && fullyVisible(chart(ChartKind::Tried)));
        QVERIFY(!chart(ChartKind::Accuracy)->isVisible());
        auto* tabs = find<ChartColumn>()->findChild<QTabBar*>();
        for (const ChartKind kind : {ChartKind::Accuracy, ChartKind::Memory, ChartKind::Progress,
                 ChartKind::EpochTime, ChartKind::Tried}) {
            const int next = (tabs->currentIndex() + 1) % tabs->count();
            QTest::mouseClick(tabs, Qt::LeftButton, {}, tabs->tabRect(next).center());
            QTRY_VERIFY(
                chart(kind) && fullyVisible(chart(kind)) && chart(kind)->isAncestorOf(tabs));
        }
        QCOMPARE(find<ChartColumn>()->openCharts(), chosen);
    }

    void causesAppearInTheEnlargedChart() {
        openEagerRun();
        QTest::mouseClick(find<WorkerPanel>(), Qt::LeftButton);
        ChartPanel* waiting = chart(ChartKind::Waiting);
        QTRY_COMPARE(waiting->figure().bars.rows.size(), 8);
        QVERIFY(!paintedText(waiting).contains("link"));
        QVERIFY(waiting->figure().bars.notes[0].contains("waiting, link"));
        waiting->findChild<EnlargeButton*>()->click();
        QTRY_VERIFY(paintedText(waiting).contains("waiting, link"));
    }

    void theWorkloadHasItsOwnTabs_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<int>("added");
        QTest::newRow("ZeRO") << "zero-adam" << int(ChartKind::Memory);
        QTest::newRow("regression") << "hyperplane" << int(ChartKind::Loss);
    }
    void theWorkloadHasItsOwnTabs() {
        QFETCH(QString, name);
        QFETCH(int, added);
        const QString file = m_folder.filePath(name + ".ringside");
        for (const BuiltInScenario& builtIn : builtInScenarios())
            if (const Scenario scenario = scenarioFromJson(builtIn.text);
                scenario.name == name.toStdString())
                simulate(
                    withSetting(scenario, "training.steps=2"), {.recordPath = file.toStdString()});
        start();
        const QStringList chosen = find<ChartColumn>()->openCharts();
        openAndWait(m_window->session(), file);
        QVERIFY(chart(ChartKind(added)) && chart(ChartKind::Progress)->isVisible());
        find<ChartColumn>()->showChart(ChartKind(added));
        QTRY_VERIFY(chart(ChartKind(added)) && !chart(ChartKind(added))->figure().isEmpty());
        QVERIFY(chart(ChartKind(added))->isVisible());
        QTRY_COMPARE(
            find<ChartColumn>()->findChild<QScrollArea*>()->verticalScrollBar()->maximum(), 0);
        QCOMPARE(find<ChartColumn>()->openCharts(), chosen);
        openAndWait(m_window->session(), m_folder.filePath("eager.ringside"));
        QTRY_VERIFY(chart(ChartKind::Accuracy) && !chart(ChartKind::Loss));
    }

    void detailsMovesNoOtherPanel() {
        openEagerRun();
        QTRY_VERIFY(find<Headline>()->text().contains(" costs "));
        const auto places = [this] {
            waitForLayout(100);
            QList<QRect> rects;
            for (const QWidget* panel : QWidgetList{find<SetupBar>(), find<StatusStrip>(),
                     find<WorkerPanel>(), chart(ChartKind::Progress)})
                rects << QRect(panel->mapTo(m_window.get(), QPoint()), panel->size());
            return rects;
        };
        const QList<QRect> before = places();
        QTest::keyClick(m_window.get(), Qt::Key_F9);
        QVERIFY(!find<TimelineView>()->isVisible());
        QCOMPARE(places(), before);
        QTest::keyClick(m_window.get(), Qt::Key_F9);
        QVERIFY(find<TimelineView>()->isVisible());
    }

    void thePriceAndTheCauseMoveNothing() {
        start();
        Headline* headline = find<StatusStrip>()->headline();
        waitForLayout(100);
        headline->setAnswer({.lead = "2 s per epoch"});
        const int height = headline->sizeHint().height();
        headline->setAnswer(
            {.lead = "2 s per epoch", .cause = "It costs 1.5 s.", .price = {"Ends lower."}});
        QCOMPARE(headline->sizeHint().height(), height);
    }

    void laterSentencesAreInWhy() {
        Headline headline;
        headline.setAnswer({.lead = "2 s per epoch",
                               .cause = "It costs 1.5 s.",
                               .note = "Its link is busy.",
                               .details = "Some are stale."},
            false, true);
        QCOMPARE(headline.omitted(), "Some are stale.");
        QVERIFY(headline.text().endsWith("It costs 1.5 s. Its link is busy. Some are stale.")
            && !paintedText(&headline).contains("stale"));
    }

    void theSettingsCoverNoResult() {
        openEagerRun();
        emit find<SetupBar>() -> moreWanted();
        waitForLayout(100);
        QVERIFY(!m_window->tabs().drawer().geometry().intersects(
            find<RunPage>()->parentWidget()->geometry()));
        QVERIFY(fullyVisible(chart(ChartKind::Progress)) && fullyVisible(find<WorkerPanel>()));
    }

    void savedChartsBecomeTabs() {
        start();
        find<ChartColumn>()->setOpenCharts({"epoch-time", "waiting", "accuracy"});
        QCOMPARE(find<ChartColumn>()->openCharts(), QStringList());
        find<ChartColumn>()->setOpenCharts({"epoch-time", "accuracy:table", "bytes"});
        QCOMPARE(find<ChartColumn>()->findChild<QTabBar*>()->count(), 6);
        QVERIFY(chart(ChartKind::Bytes) && chart(ChartKind::Accuracy)->isTableShown());
    }

    void aTallWindowAlsoShowsThreeScalingCurves() {
        start();
        QVERIFY(!chart(ChartKind::EpochTime)->isVisible());
        m_window->resize(1440, 900);
        QTRY_COMPARE(chart(ChartKind::EpochTime)->figure().series.size(), 3U);
        QVERIFY(chart(ChartKind::Progress)->isVisible());
        QVERIFY(find<WorkerPanel>()->lastRound() < 0); // a ring has no late gradients
    }

    void everyPanelEnlargesAndReturns() {
        openEagerRun();
        for (const bool presenting : {false, true}) {
            m_window->part<Presentation>().set(presenting);
            // The verdict makes the headline taller, and each nested layout takes one more pass.
            QTRY_VERIFY(find<Headline>()->text().contains(" costs "));
            waitForLayout(100);
            for (QWidget* panel : presenting ? QWidgetList{panels()[0], panels()[2]} : panels()) {
                const QSize before = panel->size();
                panel->setFocus();
                QTest::keyClick(panel, Qt::Key_M, Qt::ControlModifier);
                QTRY_VERIFY(panel->width() > 1100 && panel->height() > 475);
                QVERIFY(find<PlaybackBar>()->isVisible());
                QTest::keyClick(m_window.get(), Qt::Key_Escape);
                QTRY_COMPARE(panel->size(), before);
            }
        }
    }

    void anEnlargedChartCanBeClosed() {
        start();
        find<ChartColumn>()->showChart(ChartKind::Bytes);
        chart(ChartKind::Bytes)->findChild<EnlargeButton*>()->click();
        QVERIFY(!find<StageView>()->isVisible());
        emit chart(ChartKind::Bytes)->closeWanted();
        QVERIFY(find<StageView>()->isVisible() && !chart(ChartKind::Bytes));
    }

    void presentingTurnsDetailsOffUntilItEnds() {
        openEagerRun();
        const FigureChart& plot = chart(ChartKind::Progress)->chart();
        m_window->part<Presentation>().set(true);
        QTRY_COMPARE(plot.textPixels(), 18.0);
        QTRY_VERIFY(fullyVisible(find<SetupBar>()) && fullyVisible(find<WorkerPanel>()));
        QVERIFY(!chart(ChartKind::Waiting)->isVisible() && !find<TimelineView>()->isVisible());
        QTRY_COMPARE(m_window->size(), QSize(1280, 720));
        m_window->part<Presentation>().set(false);
        QTRY_COMPARE(plot.textPixels(), 11.0);
        QTRY_VERIFY(std::ranges::all_of(panels(), fullyVisible));
    }

    void savedSplitsScaleWithTheWindow() {
        start();
        auto* columns
            = qobject_cast<QSplitter*>(find<WorkerPanel>()->parentWidget()->parentWidget());
        columns->setSizes({600, 600});
        emit columns->splitterMoved(600, 1);
        m_window->saveSettings();
        start();
        m_window->resize(1920, 1080);
        QTRY_VERIFY(find<ChartColumn>()->width() > 880 && find<ChartColumn>()->width() < 950);
    }

    void aPanelClosedInTheDockLayoutStaysHidden() {
        // Saved by the docked window. The byte after a dock's name says whether it is visible.
        QByteArray state = QByteArray::fromBase64(
            "AAAA/wABkcr9AAAAAwAAAAAAAADsAAAB2PwCAAAAAfsAAAAKAHMAZQB0AHUAcAEAAAAKAAAB2AAAAEIA////"
            "AAAAAQAAAaAAAAHY/AIAAAAB/AAAAAoAAAHYAAAA+QEAACP6AAAAAAIAAAAC+wAAAAwAYwBoAGEAcgB0AHMB"
            "AAAAAP////8AAABgAP////sAAAAOAGwAaQBiAHIAYQByAHkBAAAAAP////8AAADVAP///wAAAAMAAAJMAAAA"
            "qvwBAAAAAfwAAAEAAAACTAAAAUQA////+gAAAAIBAAAAA/sAAAAQAHQAaQBtAGUAbABpAG4AZQEAAAAA////"
            "/wAAAUQA////+wAAABIAaQBuAHMAcABlAGMAdABvAHIBAAAAAP////8AAAC6AP////sAAAAaAGMAbwBuAHQA"
            "cgBpAGIAdQB0AGkAbwBuAHMBAAAAAP////8AAAFEAP///wAAAkwAAAEkAAAAAQAAAAIAAAABAAAAAvwAAAAA");
        const QByteArray name = QByteArray::fromHex("00740069006d0065006c0069006e0065"); // timeline
        state[state.indexOf(name) + name.size()] = 0;
        QFile file(settingsFile());
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QJsonDocument(
            QJsonObject{{"version", 1}, {"panels/standard", QString("base64:" + state.toBase64())}})
                .toJson());
        file.close();
        start();
        QCOMPARE(m_window->bench().settings.hiddenPanels(), QStringList{"timeline"});
        QVERIFY(!find<TimelineView>()->isVisible() && find<ChartColumn>()->isVisible());
        for (QAction* action : m_window->findChildren<QAction*>())
            if (action->text() == "&Reset layout")
                action->trigger();
        QVERIFY(find<TimelineView>()->isVisible());
    }

    void shortcutsOfFormerWindowsSelectTheirTabs() {
        start();
        const std::pair<Qt::Key, Tab> keys[]{{Qt::Key_G, Tab::Compare}, {Qt::Key_X, Tab::WhatIf},
            {Qt::Key_D, Tab::Compare}, {Qt::Key_R, Tab::Run}, {Qt::Key_W, Tab::Compare}};
        for (const auto& [key, tab] : keys) {
            QTest::keyClick(m_window.get(), key, Qt::ControlModifier | Qt::ShiftModifier);
            QCOMPARE(m_window->tabs().current(), tab);
        }
        openAndWait(m_window->session(), m_folder.filePath("eager.ringside"));
        QTRY_COMPARE(m_window->tabs().current(), Tab::Run);
    }

    void switchingTabsResizesNoPanel() {
        struct ResizeCounter : QObject {
            int count = 0;
            bool eventFilter(QObject*, QEvent* event) override {
                count += event->type() == QEvent::Resize ? 1 : 0;
                return false;
            }
        } resizes;
        const auto visitAll = [this] {
            for (const Tab tab : {Tab::Compare, Tab::WhatIf, Tab::Run, Tab::Lessons, Tab::Run}) {
                m_window->tabs().select(tab);
                QCoreApplication::processEvents();
            }
        };
        start();
        visitAll();
        for (StageView* view : m_window->findChildren<StageView*>())
            view->installEventFilter(&resizes);
        visitAll();
        QCOMPARE(resizes.count, 0);
    }

    void preloadingLeavesTheWindowAsItIs() {
        start();
        const QWidget* focused = m_window->focusWidget();
        const QSize size = m_window->size();
        const qsizetype animations = m_window->findChildren<StageView*>().size();
        m_window->bench().preloader.start();
        QTRY_VERIFY(m_window->bench().preloader.isDone());
        QCOMPARE(m_window->focusWidget(), focused);
        QCOMPARE(m_window->size(), size);
        const QList<StageView*> preloaded = m_window->findChildren<StageView*>();
        QVERIFY(preloaded.size() > animations);
        m_window->tabs().select(Tab::Compare);
        QCOMPARE(m_window->findChildren<StageView*>().size(), preloaded.size());
        QCOMPARE(std::ranges::count_if(preloaded, &QWidget::isVisible), 2);
    }

    void examplesShowTheirNotesBeforeARun() {
        start();
        for (const BuiltInScenario& example : builtInScenarios()) {
            const Scenario scenario = scenarioFromJson(example.text);
            m_window->bench().setup.edit(scenario);
            const QString painted = paintedText(find<StageView>());
            QVERIFY2(painted.contains(QString::fromStdString(scenario.notes).left(40)),
                qPrintable(painted));
        }
    }
};

int main(int argc, char* argv[]) {
    const QTemporaryDir folder;
    qputenv("QT_QPA_PLATFORM", screenPlatform(folder.path(), "1280x720"));
    const QApplication application(argc, argv);
    QApplication::setQuitOnLastWindowClosed(false);
    dressApplication();
    loadLanguage("en");
    MainTabsTest test;
    return QTest::qExec(&test, argc, argv);
}

#include "tst_main_tabs.moc"
