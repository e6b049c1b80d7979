// SPDX-License-Identifier: GPL-3.0-or-later
// The worker panel and the animation's caption, compared with the run file.
#include "engine/record/record.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "tests/support/open_file.h"
#include "views/charts/worker_panel.h"
#include "views/playback/lens_player.h"
#include "views/playback/run_navigator.h"
#include "views/stage/stage_view.h"
#include "views/theme/window_style.h"
#include "views/window/main_window.h"
#include "views/window/workbench.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

#include <algorithm>
#include <cmath>
#include <map>
#include <memory>

using namespace ringside;

class WorkerPanelTest : public QObject {
    Q_OBJECT
    static constexpr auto straggler
        = R"(cluster.stragglers=[{"kind":"fixed","worker":7,"factor":4}])";
    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;
    WorkerPanel* m_panel = nullptr;
    RunResult m_result;
    int m_runs = 0;

    QString runFile() const { return m_folder.filePath(QString("%1.ringside").arg(m_runs)); }
    void open(const QStringList& settings) {
        Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
        for (const QString& setting :
            QStringList{"cluster.workers=8", "training.epochs=2"} + settings)
            scenario = withSetting(scenario, setting.toStdString());
        ++m_runs;
        m_result = simulate(scenario, {.recordPath = runFile().toStdString()});
        m_window = std::make_unique<MainWindow>(
            SessionPaths{"none", m_folder.filePath("runs")}, runFile() + ".json");
        m_window->resize(1280, 720);
        m_window->show();
        m_panel = m_window->findChild<WorkerPanel*>();
        openAndWait(m_window->session(), runFile());
        QTRY_VERIFY(m_panel->waits().elapsed >= m_result.end.cluster.seconds());
    }

private slots:
    void initTestCase() { dressApplication(); }
    void cleanup() { m_window.reset(); }

    void secondsEqualTheRunAndItsBaseline_data() {
        QTest::addColumn<QString>("kind");
        for (const char* kind : {"ring", "ps", "ps-async", "eager-majority", "local-sgd"})
            QTest::newRow(kind) << kind;
    }
    void secondsEqualTheRunAndItsBaseline() {
        QFETCH(QString, kind);
        open({"architecture.kind=" + kind, straggler});
        QVERIFY(m_panel->waits().baseline.isEmpty());
        m_window->bench().setup.setBaseline({.heldRival = ArchitectureKind::EagerSolo});
        QTRY_VERIFY(!m_panel->waits().baseline.isEmpty());
        const auto baseline = m_window->bench().results.tried().shownSetup()->baseline;
        const RunResult other = simulate(baseline ? baseline->scenario : Scenario(), {});
        const auto samples = [](const RunResult& result) {
            std::int64_t gradients = 0;
            for (std::size_t rank = 0; rank < 8; ++rank)
                gradients += result.accounts[rank].gradients;
            return static_cast<double>(gradients * result.scenario.training.batch);
        };
        QCOMPARE(m_panel->workerRows().rows().size(), 8U);
        for (const WorkerWait& row : m_panel->workerRows().rows()) {
            const auto rank = static_cast<std::size_t>(row.rank);
            QCOMPARE(row.seconds, m_result.accounts[rank].wait.seconds());
            QCOMPARE(row.baselineSeconds,
                other.accounts[rank].wait.seconds() * samples(m_result) / samples(other));
        }
    }

    void marksAndCaptionEqualTheRunFile() {
        open({"architecture.kind=eager-solo", R"(cluster.stragglers=[{"kind":"video_like"}])"});
        std::map<Step, std::vector<ContributionEvent>> rounds;
        RunReader reader(runFile().toStdString(), RowsRead::AllButMessages);
        readBatches(reader, [&](const RunBatch& batch) {
            for (const ContributionEvent& event : batch.contributions)
                rounds[event.round].push_back(event);
        });
        int mixed = 0;
        for (Step round = 5; round < 25; ++round) {
            QCOMPARE(rounds[round].size(), 8U);
            const Time taken
                = std::ranges::max(rounds[round], {}, &ContributionEvent::snapshot).snapshot;
            m_window->bench().player->setPlaying(false);
            m_window->bench().navigator->goToPosition(static_cast<double>(round) + 0.5);
            QTRY_COMPARE(m_panel->lastRound(), round);
            m_window->bench().player->seekTo(taken + Time::fromPicoseconds(1'000'000));
            const StageFrame& frame = m_window->findChild<StageView*>()->frame();
            std::map<QString, int> counts;
            for (const ContributionEvent& event : rounds[round]) {
                const bool isFresh = std::ranges::count(event.ages, 0) > 0;
                WorkerRows::RoundMark expected(
                    isFresh ? Contribution::Fresh : Contribution::Skipped, 0);
                if (!isFresh && !event.ages.empty())
                    expected = {Contribution::Stale, std::ranges::max(event.ages)};
                QVERIFY(m_panel->workerRows().mark(event.worker, round) == expected);
                QVERIFY(frame.nodes[static_cast<std::size_t>(event.worker)].contribution
                    == expected.first);
                ++counts[isFresh ? "%1 fresh" : event.ages.empty() ? "%1 skipped" : "%1 stale"];
                mixed += isFresh && event.ages.size() > 1 ? 1 : 0;
            }
            for (const auto& [text, count] : counts)
                QVERIFY2(frame.headline.contains(text.arg(count)), qPrintable(frame.headline));
        }
        QVERIFY(mixed > 0);
    }

    void barsAreTheDefaultWithoutStragglers() {
        for (const bool hasStraggler : {false, true}) {
            open({"architecture.kind=ps", hasStraggler ? straggler : "latency=1ms"});
            auto* button = m_panel->findChild<QToolButton*>();
            QVERIFY(!m_panel->showsBars() && button->isHidden()); // without a baseline
            m_window->bench().setup.setBaseline({.heldRival = ArchitectureKind::Ring});
            QTRY_VERIFY(m_panel->bars());
            QCOMPARE(m_panel->showsBars(), !hasStraggler);
            QCOMPARE(m_panel->bars()->back().seconds / m_panel->bars()->front().seconds,
                m_window->bench().results.answer().factor.value_or(0));
            QTest::mouseClick(button, Qt::LeftButton);
            QCOMPARE(m_panel->showsBars(), hasStraggler);
        }
    }

    void manyWorkersShowTheStragglerAndTheMedian() {
        open({"cluster.workers=20", straggler});
        const std::vector<WorkerWait> rows = m_panel->workerRows().rows();
        QCOMPARE(rows.size(), 6U);
        QCOMPARE(std::ranges::count(rows, 7, &WorkerWait::rank), 1);
        QCOMPARE(rows.back().name, "median of 20");
        const QSignalSpy clicks(m_panel, &WorkerPanel::clicked);
        QTest::keyClick(m_panel, Qt::Key_Return);
        QCOMPARE(clicks.size(), 1);
    }
};

QTEST_MAIN(WorkerPanelTest)
#include "tst_worker_panel.moc"
