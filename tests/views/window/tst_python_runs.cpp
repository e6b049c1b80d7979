// SPDX-License-Identifier: GPL-3.0-or-later
// Python code in the window, with real processes and interpreters.
#include "engine/base/export_file.h"
#include "engine/base/file_text.h"
#include "engine/record/recorder.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/paths.h"
#include "tests/support/waiting.h"
#include "views/code/consent_dialog.h"
#include "views/code/source_panel.h"
#include "views/code/source_view.h"
#include "views/portable/lesson/prepared_lesson.h"
#include "views/stage/cluster_controls.h"
#include "views/stage/stage_view.h"
#include "views/window/file_opener.h"
#include "views/window/lessons.h"
#include "views/window/main_window.h"

#include <QApplication>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <algorithm>

using namespace ringside;

namespace {

constexpr int receiveLine = 6;

/// Passes one array around the ring. Without the send, every worker waits for its neighbour.
std::string passingCode(bool sends) {
    return std::string("import numpy as np\n"
                       "def allreduce(comm, grad):\n"
                       "    r, w = comm.rank, comm.size\n"
                       "    got = np.empty_like(grad)\n")
        + (sends ? "    comm.isend(grad, (r + 1) % w)\n" : "    pass\n")
        + "    comm.recv(got, (r - 1) % w)\n";
}

Scenario shortScenario() {
    return withSetting(scenarioFromJson(builtInScenarios().front().text), "training.steps=4");
}

ConsentDialog* shownDialog(const MainWindow& window) {
    for (ConsentDialog* dialog : window.findChildren<ConsentDialog*>())
        if (dialog->isVisible())
            return dialog;
    return nullptr;
}

SourceView& sourceOf(const MainWindow& window) {
    return *window.findChild<SourcePanel*>()->view();
}

} // namespace

class PythonRunsTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_folder;

    std::unique_ptr<MainWindow> newWindow() const {
        auto window = std::make_unique<MainWindow>(
            SessionPaths{buildPath("bin/ringside-cli"), m_folder->filePath("runs")},
            m_folder->filePath("settings.ini"));
        window->resize(1280, 720);
        window->show();
        return window;
    }
    QString written(const char* name, const std::string& text) const {
        writeFile(m_folder->filePath(name).toStdString(), text); // replaces it, as editors do
        return m_folder->filePath(name);
    }

    /// Replaces Python by a program that only creates the returned file.
    QString spyOnPython() const {
        QString marker = m_folder->filePath("started");
        const QString spy = written("spy", "#!/bin/sh\n: > '" + marker.toStdString() + "'\n");
        QFile::setPermissions(spy, QFile::ReadOwner | QFile::ExeOwner);
        qputenv("RINGSIDE_PYTHON", spy.toLocal8Bit());
        return marker;
    }

private slots:
    void initTestCase() { QApplication::setQuitOnLastWindowClosed(false); }
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void cleanup() { qunsetenv("RINGSIDE_PYTHON"); }

    void ranksAreListedInRanges() {
        QCOMPARE(rankListText({0, 1, 2, 5, 7, 8}), QString::fromUtf8("W0–2,5,7–8"));
    }

    void showsADeadlockAndRunsAgainAfterSaving() {
        const auto window = newWindow();
        Session& session = window->session();
        session.setScenario(shortScenario());
        window->part<FileOpener>().open({written("ring.py", passingCode(false))});
        QTRY_VERIFY(shownDialog(*window));
        shownDialog(*window)->accept();
        const StageView& stage = *window->findChild<StageView*>();
        QTRY_VERIFY(!stage.frame().waits.empty());
        QVERIFY(stage.frame().waits == (std::vector<Link>{{0, 3}, {3, 2}, {2, 1}, {1, 0}}));
        QVERIFY2(
            session.reason().startsWith(u"Deadlock: W0 waits for W3 on line 6; W3 waits for W2"),
            qPrintable(session.reason()));
        const SourceView::Marks allReceive{{receiveLine, {0, 1, 2, 3}}};
        QVERIFY(sourceOf(*window).isVisible() && sourceOf(*window).marks() == allReceive);

        LensPlayer& player = *window->bench().player;
        player.seek(0); // the step up to the deadlock can be replayed
        QVERIFY(stage.frame().waits.empty() && sourceOf(*window).marks().empty());
        QVERIFY(stage.frame().nodes.front().state == NodeState::Compute);
        player.seek(1);
        QCOMPARE(stage.frame().waits.size(), std::size_t(4));

        QSignalSpy finished(&session, &Session::runFinished);
        written("ring.py", passingCode(true));
        QVERIFY(finished.wait(hangTimeoutMs));
        QVERIFY(!shownDialog(*window));
        QTRY_VERIFY(player.hasSlice());
        QVERIFY(stage.frame().waits.empty());
        const Time start = player.slice().round.begin,
                   sending = player.slice().messages.front().firstBit;
        for (const Time moment : {start, sending, start}) { // forwards, then backwards
            player.seekTo(moment);
            QVERIFY(
                sourceOf(*window).marks() == (moment == start ? SourceView::Marks() : allReceive));
        }

        emit window->findChild<SourcePanel*>()->closeRequested();
        QVERIFY(!session.scenario().python && !sourceOf(*window).isVisible());
        QSignalSpy started(&session, &Session::stateChanged);
        written("ring.py", passingCode(false));
        QVERIFY(!started.wait(500));
    }

    void showsTheVerdictOfTheCheckAfterEachSave() {
        const auto window = newWindow();
        window->session().setScenario(shortScenario());
        const auto shows = [&](const QString& text) {
            return std::ranges::any_of(window->findChild<SourcePanel*>()->findChildren<QLabel*>(),
                [&](const QLabel* label) {
                    return label->isVisible() && label->text().contains(text);
                });
        };
        window->part<FileOpener>().open({written("ring.py", passingCode(true))});
        QTRY_VERIFY(shownDialog(*window));
        shownDialog(*window)->accept();
        QTRY_VERIFY(shows("Not correct with 2 worker"));
        QVERIFY(shows("Wrong sum: on W0"));

        written("ring.py",
            fileText(
                sourcePath("resources/python/ring_allreduce_solution.py").toStdString(), 1 << 20));
        QTRY_VERIFY(shows("Correct for 1 to 8 workers, 10 of 10 points"));
        QVERIFY(!shows("Wrong sum"));
    }

    void lessonsRefuseCode() {
        const QString marker = spyOnPython();
        const QString original = sourcePath("resources/lessons/bill-a-batch.md");
        QString text = QString::fromStdString(fileText(original.toStdString(), 1 << 20));
        const QString start = "\"from\": \"first-run\"";
        text.replace(
            start, start + ", \"python\": {\"file_name\": \"a.py\", \"source\": \"pass\"} ");
        const LessonSource lesson(written("lesson.md", text.toStdString()));
        for (const auto open : {&Lessons::open, &Lessons::openInClass}) {
            const auto window = newWindow();
            (window->part<Lessons>().*open)(lesson);
            const auto refuses
                = [](const QLabel* label) { return label->text().contains(u"was not run"); };
            QTRY_VERIFY(std::ranges::any_of(window->findChildren<QLabel*>(), refuses));
        }
        QVERIFY(!QFile::exists(marker));
    }

    void noWorkerCommandStartsCodeWithoutConsent() {
        const auto window = newWindow();
        Scenario scenario = shortScenario();
        scenario.python = PythonCode{"code.py", passingCode(true)};
        window->session().setScenario(scenario);
        emit window->findChild<StageView*>()->menuWanted(Selected::ofNode(1), {});
        const auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        QVERIFY(menu && menu->actions().front()->text().contains(u"allow the Python code"));
        const auto isCommand = [](const QAction* action) {
            return action->text().startsWith(u"Custom slowdown")
                || action->text().startsWith(u"Kill");
        };
        QCOMPARE(std::ranges::count_if(menu->actions(), isCommand), 2);
        for (const QAction* action : menu->actions())
            QVERIFY(!isCommand(action) || !action->isEnabled());
        auto* controls = window->findChild<ClusterControls*>();
        controls->showFor(Selected::ofNode(1));
        for (const QAbstractButton* button : controls->findChildren<QAbstractButton*>())
            QVERIFY(!button->isVisible());
    }

    void embeddedCodeNeedsConsent_data() {
        QTest::addColumn<QString>("name");
        for (const char* name :
            {"code.py", "scenario.json", "page.html", "run.ringside", "restored"})
            QTest::newRow(name) << name;
    }
    void embeddedCodeNeedsConsent() {
        QFETCH(QString, name);
        const QString marker = spyOnPython();
        Scenario scenario = shortScenario();
        const PythonCode code{"code.py", passingCode(true)};
        scenario.python = code;
        written("code.py", code.source);
        written("scenario.json", scenarioToText(scenario));
        written("page.html",
            "<!DOCTYPE html><script class=\"ringside-scenario\">" + scenarioToText(scenario)
                + "</script>");
        Recorder(m_folder->filePath("run.ringside").toStdString(), scenario, {}).finish({});
        if (name == u"restored") {
            const auto earlier = newWindow();
            earlier->session().setScenario(scenario);
            earlier->session().allowCode(code);
            earlier->saveSettings();
        }

        const auto window = newWindow();
        Session& session = window->session();
        session.allowCode({"code.py", code.source + '#'}); // other bytes
        if (name != u"restored")
            window->part<FileOpener>().open({m_folder->filePath(name)});
        if (name != u"code.py") {
            QTRY_VERIFY(session.scenario().python == scenario.python);
            for (const Tab tab : {Tab::Compare, Tab::WhatIf, Tab::Run}) {
                window->tabs().select(tab);
                QTest::qWait(100);
            }
            session.start();
        }
        QTRY_VERIFY(shownDialog(*window));
        QCOMPARE(shownDialog(*window)->findChild<SourceView*>()->toPlainText().toStdString(),
            code.source);
        QTest::keyClick(shownDialog(*window), Qt::Key_Return);
        QVERIFY(!shownDialog(*window));
        QTest::qWait(200);
        QVERIFY(session.state() == SessionState::Idle && !QFile::exists(marker));

        if (name == u"code.py")
            window->part<FileOpener>().open({m_folder->filePath(name)});
        else
            session.start();
        QTRY_VERIFY(shownDialog(*window));
        shownDialog(*window)->accept();
        QTRY_VERIFY(session.failed());
        QVERIFY(QFile::exists(marker));
        QVERIFY2(session.reason().contains(u"NumPy"), qPrintable(session.reason()));
    }
};

QTEST_MAIN(PythonRunsTest)
#include "tst_python_runs.moc"
