// SPDX-License-Identifier: GPL-3.0-or-later
// Before Run, the Run tab plays simulated steps of the setup.
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "tests/support/open_file.h"
#include "views/charts/worker_panel.h"
#include "views/stage/stage_view.h"
#include "views/theme/window_style.h"
#include "views/timeline/timeline_view.h"
#include "views/window/main_window.h"
#include "views/window/run_page.h"

#include <QDir>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

using namespace ringside;

class SetupPreviewTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;
    RunPage* m_page = nullptr;

    Workbench& bench() const { return m_window->bench(); }
    static Scenario firstRun(const std::vector<std::string>& settings) {
        return withSettings(scenarioFromJson(builtInScenarios().front().text), settings);
    }
    bool previews(int workers) const {
        return bench().navigator->isPreview() && bench().player->hasSlice()
            && bench().navigator->store().scenario().cluster.workers == workers;
    }

private slots:
    void initTestCase() { dressApplication(); }
    void init() { // without a coordinator, so that no process can start
        m_window = std::make_unique<MainWindow>(SessionPaths{"none", m_folder.filePath("runs")},
            m_folder.filePath(QString(QTest::currentTestFunction()) + ".json"));
        m_window->resize(1280, 720);
        m_window->show();
        m_page = m_window->findChild<RunPage*>();
        m_page->enablePreview();
        QTRY_VERIFY(previews(4));
    }
    void cleanup() { m_window.reset(); }

    void theFirstScreenMovesAndRestsWhileHidden() {
        QTRY_VERIFY(!m_page->animation()->frame().messages.empty());
        const Time first = bench().player->moment();
        QTRY_VERIFY(bench().player->moment() != first);
        QTRY_VERIFY(m_page->timeline()->shownSteps());
        QVERIFY(
            m_window->findChild<WorkerPanel*>()->waits().headings().first().contains("simulated"));
        QVERIFY(bench().session.store().empty() && bench().displayed().empty());
        QVERIFY(QDir(m_folder.filePath("runs")).entryList({"*.ringside"}).isEmpty());

        m_window->hide();
        const Time resting = bench().player->moment();
        QTest::qWait(150);
        QCOMPARE(bench().player->moment(), resting);
    }

    void itStartsAgainAfterItsLastStep() {
        const Step last = bench().navigator->store().rounds().back().step;
        for (Step step = 0; step < last + 2; ++step)
            bench().player->advance(100);
        QVERIFY(bench().player->isPlaying() && bench().player->slice().round.step < last);
    }

    void eightWorkersHaveARowEach() {
        bench().setup.begin(ScenarioRequest(
            firstRun({"workers=8", R"(stragglers=[{"kind":"fixed","worker":7,"factor":4}])"})));
        QTRY_VERIFY(previews(8));
        m_page->setPresenting(true);
        const WorkerRows rows = m_window->findChild<WorkerPanel*>()->workerRows();
        QCOMPARE(rows.rows().size(), 8U);
        QVERIFY(rows.rows()[7].isStraggler && rows.rows()[0].seconds > 10 * rows.rows()[7].seconds);
    }

    void aRunComesBackAfterThePreviewOfAnotherSetup() {
        const QString file = m_folder.filePath("run.ringside");
        simulate(firstRun({"workers=3", "steps=70"}), {.recordPath = file.toStdString()});
        openAndWait(bench().session, file);
        const Time end = bench().session.store().rounds().back().end;
        QVERIFY(!bench().navigator->isPreview());
        const Scenario recorded = bench().session.scenario();
        bench().session.setScenario(withSetting(recorded, "workers=6"));
        QTRY_VERIFY(previews(6));
        bench().session.setScenario(recorded);
        QVERIFY(!bench().navigator->isPreview());
        QCOMPARE(bench().navigator->rounds(), 70U);
        QTRY_COMPARE(m_page->timeline()->lanes().nodes(), 3);
        QTRY_VERIFY(m_page->timeline()->lanes().now() >= end);
    }
};

QTEST_MAIN(SetupPreviewTest)
#include "tst_setup_preview.moc"
