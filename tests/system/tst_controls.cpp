// SPDX-License-Identifier: GPL-3.0-or-later
// The controls describe the run on screen, whenever and however the user changes them.
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/open_file.h"
#include "tests/support/paths.h"
#include "views/playback/playback_bar.h"
#include "views/setup/setup_bar.h"
#include "views/stage/cluster_controls.h"
#include "views/stage/stage_view.h"
#include "views/window/fork_dialog.h"
#include "views/window/forks.h"
#include "views/window/main_window.h"
#include "views/window/run_page.h"

#include <QApplication>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFile>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>
#include <string>
#include <vector>

using namespace ringside;

class ControlsTest : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window;

    Session& session() { return m_window->session(); }
    SetupEdits& setup() { return m_window->bench().setup; }
    StageView& stage() { return *m_window->findChild<RunPage*>()->animation(); }
    static bool eventually(const std::function<bool()>& holds) {
        return QTest::qWaitFor(holds, 60000);
    }
    bool trains() {
        return eventually([this] {
            return session().state() == SessionState::Running
                && m_window->bench().player->hasSlice();
        });
    }
    bool ends() {
        return eventually([this] { return session().state() == SessionState::Idle; });
    }
    /// In real time, so that the run outlasts the test unless it is finished.
    void start(const std::vector<std::string>& settings = {}) {
        setup().replace(withSettings(setup().scenario(), settings));
        session().setPace(1);
        session().start();
    }
    bool runToTheEnd() {
        start({"training.epochs=1"});
        session().finishNow();
        return ends() && !session().failed();
    }
    QComboBox* list(const char* name) {
        for (QComboBox* box : m_window->findChild<SetupBar*>()->findChildren<QComboBox*>())
            if (box->accessibleName() == QLatin1String(name))
                return box;
        return nullptr;
    }
    void choose(const char* name, const QString& text) {
        const int index = list(name)->findText(text, Qt::MatchStartsWith);
        QVERIFY2(index >= 0, qPrintable(text));
        list(name)->setCurrentIndex(index);
        emit list(name)->activated(index);
    }
    void command(Rank worker, const QString& text) {
        auto* controls = stage().findChild<ClusterControls*>();
        controls->showFor(Selected::ofNode(worker));
        for (QToolButton* button : controls->findChildren<QToolButton*>())
            if (button->isVisible() && button->accessibleName().endsWith(": " + text))
                return button->click();
        emit stage().menuWanted(Selected::ofNode(worker), {});
        const std::unique_ptr<QMenu> menu(qobject_cast<QMenu*>(QApplication::activePopupWidget()));
        QVERIFY(menu);
        const QList<QAction*> actions = menu->actions();
        const auto action = std::ranges::find_if(
            actions, [&](const QAction* entry) { return entry->text().startsWith(text); });
        QVERIFY2(action != actions.end() && (*action)->isEnabled(), qPrintable(text));
        (*action)->trigger();
    }
    /// The replay is held, so only a jump can bring these slowdowns on screen.
    bool shows(const std::vector<long>& slowdowns) {
        return eventually([&] {
            const LensPlayer& player = *m_window->bench().player;
            stage().setMoment(player.moment(), {});
            std::vector<long> shown;
            for (const NodeFrame& node : stage().frame().nodes)
                if (!node.server)
                    shown.push_back(std::lround(node.slowdown));
            return shown == slowdowns;
        });
    }
    QPushButton* liveButton() {
        return m_window->findChild<RunPage*>()->findChild<PlaybackBar*>()->findChild<QPushButton*>(
            "toggle");
    }

    bool fork(const char* setting, bool atEnd) {
        session().stop();
        if (!ends())
            return false;
        m_window->part<Forks>().action()->trigger();
        auto* dialog = m_window->findChild<ForkDialog*>();
        auto* step = dialog->findChild<QSpinBox*>();
        step->setValue(atEnd ? step->maximum() : 0);
        auto* changes = dialog->findChild<QComboBox*>();
        changes->setCurrentIndex(changes->count() - 1);
        dialog->findChild<QLineEdit*>(QString(), Qt::FindDirectChildrenOnly)->setText(setting);
        emit dialog->findChild<QDialogButtonBox*>()->accepted();
        return trains();
    }

private slots:
    void initTestCase() { QApplication::setQuitOnLastWindowClosed(false); }
    void init() {
        QFile::remove(m_folder.filePath("settings.json"));
        m_window = std::make_unique<MainWindow>(
            SessionPaths{buildPath("bin/ringside-cli"), m_folder.filePath("runs")},
            m_folder.filePath("settings.json"));
        m_window->show();
        m_window->bench().player->setShown(false);
    }
    void cleanup() {
        session().stop();
        QVERIFY(ends());
        m_window.reset();
    }

    void theAnimationJumpsToEachChange_data() {
        QTest::addColumn<QString>("architecture");
        for (const char* name : {"Ring", "Parameter server", "Eager, solo", "Pipeline"})
            QTest::newRow(name) << name;
    }
    void theAnimationJumpsToEachChange() {
        QFETCH(QString, architecture);
        choose("Architecture", architecture);
        start();
        QVERIFY(trains());
        const int generation = session().generation();
        QSignalSpy resets(m_window->bench().navigator, &RunNavigator::replaced);
        choose("Stragglers", "one straggler × 4");
        QVERIFY(shows({0, 0, 0, 4}));
        m_window->bench().player->setPlaying(false);
        setup().undoStack().undo();
        QCOMPARE(list("Stragglers")->currentText(), "no stragglers");
        m_window->bench().player->setPlaying(true);
        QVERIFY(shows({0, 0, 0, 0}));
        setup().undoStack().redo();
        QVERIFY(shows({0, 0, 0, 4}));
        QCOMPARE(session().generation(), generation);
        QCOMPARE(resets.count(), 0);
    }

    /// The replay is held, so only a jump can leave its first step.
    void theReplayMovesToATypicalStep() {
        const LensPlayer& player = *m_window->bench().player;
        choose("Architecture", "Local SGD");
        start();
        QVERIFY(eventually([&] { return player.hasSlice() && !player.slice().messages.empty(); }));
        choose("Architecture", "Eager, majority");
        QVERIFY(eventually([&] { return player.slice().round.step >= 15; }));
        choose("Stragglers", "one straggler × 4");
        QVERIFY(eventually([&] { return !session().store().changes().empty(); }));
        const RunStore& store = session().store();
        QVERIFY(eventually([&] { // the whole grid of rounds comes after the change
            const Step first = player.slice().round.step - 15;
            return store.rounds()[std::size_t(first)].begin >= store.changes().front().at;
        }));
    }

    void aChoiceInTheLastQuarterStartsANewRun() {
        for (const bool hasFault : {false, true}) {
            start({"training.epochs=6"});
            QVERIFY(trains());
            if (hasFault)
                session().order(
                    {{"do", "fault"}, {"node", "worker-1"}, {"action", "slow"}, {"factor", 1.1}});
            QVERIFY(eventually([&] { return session().store().epochIndex().progress() > 0.75; }));
            const int generation = session().generation();
            choose("Network", hasFault ? "100 Mbit/s" : "1 Gbit/s");
            QVERIFY(eventually([&] { return session().state() == SessionState::Running; }));
            QCOMPARE(session().generation() == generation, hasFault);
            session().stop();
            QVERIFY(ends());
        }
    }

    void choicesOutlastTheRunAndComeBackWithItsFile() {
        start({"training.epochs=8"});
        QVERIFY(trains());
        QVERIFY(liveButton()->isChecked());
        command(1, "2× slower");
        choose("Network", "1 Gbit/s");
        command(2, "4× slower");
        QVERIFY(shows({0, 2, 4, 0}));
        session().finishNow();
        QVERIFY(ends());
        const auto describesTheRun = [this] {
            return session().showsScenario() && m_window->bench().navigator->isShown()
                && list("Stragglers")->currentText() == u"W1 × 2, W2 × 4"
                && list("Network")->currentText().startsWith(u"1 Gbit/s");
        };
        QVERIFY(describesTheRun());
        QVERIFY(!liveButton()->isChecked() && !liveButton()->isEnabled());
        const QString file = session().recordPath();
        setup().begin(ScenarioRequest(scenarioFromJson(builtInScenarios().front().text)));
        openAndWait(session(), file);
        QVERIFY(describesTheRun());
        choose("Stragglers", "no stragglers"); // an opened run is only a starting point
        QCOMPARE(session().state(), SessionState::Idle);
    }

    void resetReachesTheCluster() {
        session().setPace(1);
        session().start();
        choose("Stragglers", "one straggler × 2"); // while the processes start
        QVERIFY(shows({0, 0, 0, 2}));
        const int generation = session().generation();
        setup().reset();
        QVERIFY(shows({0, 0, 0, 0}));
        QCOMPARE(session().generation(), generation);
    }

    void aChangeAfterTheEndStartsARun() {
        QVERIFY(runToTheEnd());
        choose("Stragglers", "one straggler × 2");
        QCOMPARE(session().state(), SessionState::Starting);
        QCOMPARE(session().store().scenario().cluster.stragglers.size(), std::size_t(1));
        QVERIFY(ends());
        setup().edit(withSetting(setup().scenario(), "cluster.latency_s=0.001"));
        QCOMPARE(session().state(), SessionState::Starting);
        QVERIFY(ends());
        setup().edit(withSetting(setup().scenario(), "seed=5"));
        QCOMPARE(session().state(), SessionState::Starting);
    }

    void nothingStartsAfterStopOrOnAnotherTab() {
        QVERIFY(runToTheEnd());
        m_window->bench().tabs->select(Tab::Compare);
        choose("Stragglers", "one straggler × 2");
        QCOMPARE(session().state(), SessionState::Idle);
        start({"training.epochs=20"});
        QVERIFY(trains());
        session().stop();
        QVERIFY(ends());
        choose("Stragglers", "one straggler × 4");
        QCOMPARE(session().state(), SessionState::Idle);
    }

    void aCommandAfterTheEndStartsARun() {
        start({"training.epochs=20"});
        QVERIFY(trains());
        command(2, "Kill");
        QVERIFY(ends() && session().failed());
        command(1, "Freeze");
        QVERIFY(eventually([this] { return stage().frame().nodes.at(1).frozen; }));
        QVERIFY(!stage().frame().nodes.at(2).dead);
        QVERIFY(!session().store().rounds().empty());
    }

    void aChangeThatComesTooLateGetsItsOwnRun() {
        start({"training.epochs=1"});
        QVERIFY(trains());
        const int generation = session().generation();
        // The cluster never learns of this change, as if its run had just ended.
        const QSignalBlocker unsent(&setup());
        choose("Stragglers", "one straggler × 2");
        QVERIFY(eventually([&] { return session().generation() > generation; }));
        QCOMPARE(session().store().scenario().cluster.stragglers.size(), std::size_t(1));
    }

    void aRunThatStoppedBeforeAChangeDoesNotIllustrateIt() {
        start();
        QVERIFY(trains());
        session().setPaused(true);
        QVERIFY(eventually([this] { return session().paused(); }));
        choose("Stragglers", "one straggler × 2");
        session().stop();
        QVERIFY(ends());
        QCOMPARE(list("Stragglers")->currentText(), "one straggler × 2");
        QVERIFY(!m_window->bench().navigator->isShown());
        setup().undoStack().undo();
        QVERIFY(m_window->bench().navigator->isShown());
    }

    void aSimulatedWorkloadIsSimulatedAgain() {
        start({"cluster.gradient_bytes=1e6", "training.steps=5"});
        QVERIFY(ends() && !session().failed());
        command(1, "2× slower");
        QVERIFY(ends() && shows({0, 2, 0, 0}));
        choose("Stragglers", "no stragglers");
        QVERIFY(ends() && shows({0, 0, 0, 0}));
    }

    void aForksComputeTimeFollowsItsBatch() {
        start();
        QVERIFY(trains());
        const Scenario parent = session().scenario();
        QVERIFY(fork("training.batch=100", false));
        QCOMPARE(session().store().scenario().cluster.compute.seconds,
            parent.cluster.compute.seconds * 100 / parent.training.batch);
    }

    void aForkKeepsLiveChangesAsSettings() {
        start();
        QVERIFY(trains());
        choose("Stragglers", "one straggler × 2");
        QVERIFY(shows({0, 0, 0, 2}));
        const int generation = session().generation();
        QVERIFY(fork("training.learning_rate=0.01", true));
        QVERIFY(eventually([&] { return session().generation() > generation; }) && trains());
        QCOMPARE(list("Stragglers")->currentText(), "one straggler × 2");
        QVERIFY(session().scenario().changes.empty());
        QVERIFY(shows({0, 0, 0, 2}));
    }
};

QTEST_MAIN(ControlsTest)
#include "tst_controls.moc"
