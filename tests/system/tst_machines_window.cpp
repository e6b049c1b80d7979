// SPDX-License-Identifier: GPL-3.0-or-later
// The window trains on other machines: real agents join, through the real dialog.
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/paths.h"
#include "tests/system/command_line.h"
#include "tests/system/row_difference.h"
#include "views/machines/machine_table.h"
#include "views/machines/machines_window.h"
#include "views/machines/speed_panel.h"
#include "views/window/main_window.h"
#include "views/window/menus.h"
#include "views/window/run_bar.h"

#include <QLabel>
#include <QPushButton>
#include <QtTest>

using namespace ringside;

class TestMachinesWindow : public QObject {
    Q_OBJECT
    static constexpr int patience = 60000;
    QTemporaryDir m_folder;

    static Scenario smallScenario() {
        Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
        scenario.model.layers = {196, 16, 10};
        scenario.training.steps = 12;
        return scenario;
    }
    std::unique_ptr<MainWindow> makeWindow() {
        auto window = std::make_unique<MainWindow>(
            SessionPaths{buildPath("bin/ringside-cli"), m_folder.filePath("runs")},
            m_folder.filePath("settings.ini"));
        window->session().setScenario(smallScenario());
        window->show();
        return window;
    }
    static MachinesWindow* openDialog(MainWindow& window) {
        window.part<ClusterMenu>().showMachines();
        return window.findChild<MachinesWindow*>();
    }
    /// As somebody types there what the window shows.
    static std::unique_ptr<QProcess> join(CommandLine& commands, const JoinedMachines& machines) {
        const QStringList typed = machines.command(QStringLiteral("127.0.0.1")).split(u' ');
        return commands.start(typed.mid(1), {"/usr/bin/env", "RINGSIDE_CODE=" + machines.code()});
    }
    static std::size_t present(const JoinedMachines& machines) {
        return std::size_t(std::ranges::count(machines.list(), true, &GuestMachine::isHere));
    }
    static bool runsToItsEnd(const Session& session) {
        return QTest::qWaitFor([&] { return session.store().end().has_value(); }, patience)
            && QTest::qWaitFor([&] { return session.state() == SessionState::Idle; }, patience);
    }

private slots:
    void initTestCase() { QApplication::setQuitOnLastWindowClosed(false); }

    void trainsOnThreeMachinesAndHereAgain() {
        const auto window = makeWindow();
        Session& session = window->session();
        JoinedMachines& machines = session.machines();
        MachinesWindow* dialog = openDialog(*window);
        QVERIFY2(QTest::qWaitFor([&] { return !machines.code().isEmpty(); }, patience),
            qPrintable(machines.fault()));
        auto* run = dialog->findChild<QPushButton*>(QStringLiteral("run"));
        QVERIFY(!run->isEnabled());

        CommandLine commands;
        std::vector<std::unique_ptr<QProcess>> agents;
        for (int i = 0; i < 3; ++i)
            agents.push_back(join(commands, machines));
        QVERIFY(QTest::qWaitFor([&] { return present(machines) == 3; }, patience));
        auto* table = dialog->findChild<MachineTable*>();
        QCOMPARE(table->rowCount(), 3);
        QVERIFY(QTest::qWaitFor([&] { return dialog->speed().speeds().has_value(); }, patience));
        QVERIFY(dialog->speed().speeds()->there > 0);

        run->setFocus();
        QTest::keyClick(run, Qt::Key_Space);
        QTRY_VERIFY(!dialog->isVisible());
        QVERIFY2(runsToItsEnd(session), qPrintable(session.reason()));
        QVERIFY2(!session.failed(), qPrintable(session.reason()));
        const QString there = session.recordPath();
        const std::vector<MachineRow> rows = session.store().machines();
        QCOMPARE(rows.size(), std::size_t(3));
        QCOMPARE(rows.front().firstNode, 0);
        QCOMPARE(rows.back().lastNode, 3);
        QVERIFY(rows.front().roundTripS > 0);
        QVERIFY(!session.store().crew().machineOf(2).isEmpty());

        // They come back by themselves, and the next run needs no typing.
        session.start();
        QVERIFY2(runsToItsEnd(session), qPrintable(session.reason()));
        QCOMPARE(session.store().machines().size(), std::size_t(3));
        const QString again = session.recordPath();
        QVERIFY(QTest::qWaitFor([&] { return present(machines) == 3; }, patience));

        machines.dismiss();
        for (const auto& agent : agents) {
            QTRY_COMPARE_WITH_TIMEOUT(agent->state(), QProcess::NotRunning, patience);
            const CallResult left = ended(*agent);
            QVERIFY2(left.code == 0, left.error.constData());
        }
        QCOMPARE(commands.runtimeFolders(), QStringList());
        session.start();
        QVERIFY2(runsToItsEnd(session), qPrintable(session.reason()));
        QVERIFY(session.store().machines().empty());
        QCOMPARE(difference(there, session.recordPath()), QString());
        QCOMPARE(difference(again, session.recordPath()), QString());
    }

    void aMachineThatIsLostIsNamed() {
        const auto window = makeWindow();
        Session& session = window->session();
        Scenario endless = smallScenario();
        endless.training.steps = 100000;
        session.setScenario(endless);
        session.machines().open();
        QVERIFY(QTest::qWaitFor([&] { return !session.machines().code().isEmpty(); }, patience));
        CommandLine commands;
        const auto one = join(commands, session.machines());
        QVERIFY(QTest::qWaitFor([&] { return present(session.machines()) == 1; }, patience));
        session.start();
        QVERIFY2(QTest::qWaitFor([&] { return session.store().rounds().size() > 2; }, patience),
            qPrintable(session.reason()));
        const QString name = session.store().crew().machineOf(0);
        one->kill();
        QVERIFY(QTest::qWaitFor([&] { return session.state() == SessionState::Idle; }, patience));
        QVERIFY(session.failed());
        QVERIFY2(session.reason().contains(name), qPrintable(session.reason()));
    }
};

QTEST_MAIN(TestMachinesWindow)
#include "tst_machines_window.moc"
