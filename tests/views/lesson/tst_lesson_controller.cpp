// SPDX-License-Identifier: GPL-3.0-or-later
// The test takes the place of the session: it answers the controller's requests for runs.
#include "views/lesson/lesson_controller.h"
#include "views/widgets/background.h"

#include <QSignalSpy>
#include <QTest>

using namespace ringside;

namespace {

using Source = LessonController::ResultSource;

/// The lesson "one-server": the question has the run "eight", and the variation has two runs.
constexpr int oneServer = 2;

/// Delivers the results of all background work.
void settle() {
    backgroundPool().waitForDone();
    QCoreApplication::processEvents();
}

struct OpenLesson : LessonController {
    explicit OpenLesson(const LessonPlace& first = {}) {
        connect(this, &LessonController::runRequested, [this] { ++requests; });
        open(oneServer);
        settle();
        start(first);
    }
    void goTo(LessonStep step) {
        while (place().step() != step && goOn()) { }
    }
    /// Any run file can stand for the result of a live run.
    QString someRecord() const { return lesson()->record("eight"); }

    int requests = 0;
};

} // namespace

class LessonControllerTest : public QObject {
    Q_OBJECT
private slots:
    void onlyTheLatestLessonIsPrepared() {
        LessonController controller;
        const QSignalSpy prepared(&controller, &LessonController::prepared);
        controller.open(QStringLiteral("no-such-lesson.md"));
        controller.open(oneServer);
        QVERIFY(!controller.goOn());
        settle();
        QCOMPARE(prepared.size(), 1);
        QCOMPARE(controller.lesson()->lesson().name, std::string("one-server"));
        controller.open(oneServer);
        QVERIFY(controller.lesson());
        controller.open(oneServer, "s1001");
        QVERIFY(!controller.lesson());
        settle();
        QCOMPARE(prepared.size(), 2);
    }

    void aFailedPreparationCanBeRetried() {
        LessonController controller;
        const QSignalSpy prepared(&controller, &LessonController::prepared);
        for (const int attempt : {1, 2}) {
            controller.open(QStringLiteral("no-such-lesson.md"));
            settle();
            QCOMPARE(prepared.size(), attempt);
            QVERIFY(!controller.lesson() && controller.error().contains("no-such-lesson.md"));
        }
    }

    void aFinishedRunReplacesItsSimulation() {
        OpenLesson open;
        open.goTo(LessonStep::Question);
        open.change(&LessonPlace::commit, GivenAnswer("B"));
        QCOMPARE(open.requests, 1);
        open.onRunFinished(open.someRecord(), {});
        settle();
        QCOMPARE(open.place().step(), LessonStep::Compare);
        QVERIFY(open.lesson()->isReal("eight") && open.resultSource() == Source::Live);
        open.goTo(LessonStep::Flip);
        QCOMPARE(open.requests, 1); // only a class runs the variation
    }

    void aFailedRunKeepsItsSimulation() {
        OpenLesson open;
        open.goTo(LessonStep::Run);
        open.onRunFinished({}, "Disk full");
        settle();
        QCOMPARE(open.place().step(), LessonStep::Compare);
        QCOMPARE(open.runError(), QString("Disk full"));
        QVERIFY(!open.lesson()->isReal("eight") && open.resultSource() == Source::Simulated);
        open.change(&LessonPlace::runAgain);
        QVERIFY(open.requests == 2 && open.runError().isEmpty());
    }

    void aLateResultDoesNotTurnThePage() {
        OpenLesson open;
        open.goTo(LessonStep::Run);
        open.onRunFinished(open.someRecord(), {});
        open.goOn();
        settle();
        QCOMPARE(open.place().step(), LessonStep::Compare);
        QVERIFY(open.lesson()->isReal("eight"));
    }

    void aStalledRunGivesWayAndTheNextOneStarts() {
        OpenLesson open(LessonPlace::inClass(0));
        open.goTo(LessonStep::Why);
        open.setFallback(
            [&](const std::string&) { return LessonController::Fallback{open.someRecord()}; });
        open.setTimeouts({.start = 600000, .stall = 1});
        open.goOn();
        open.requests = 0;
        QSignalSpy stopped(&open, &LessonController::stopRequested);
        // A session reports the end of a run that was stopped.
        connect(
            &open, &LessonController::stopRequested, &open, [&] { open.onRunFinished({}, {}); },
            Qt::QueuedConnection);
        open.onRunProgressed();
        QTRY_COMPARE(open.requests, 1);
        QVERIFY(stopped.size() == 1 && open.place().runs());
        open.onRunProgressed();
        QTRY_VERIFY(!open.place().runs());
        QVERIFY(open.place().step() == LessonStep::Flip && open.resultSource() == Source::Recorded);
    }

    void aReplayCanBeRunLive() {
        OpenLesson open(LessonPlace::inClass(0));
        open.setFallback([&](const std::string&) {
            return LessonController::Fallback{open.someRecord(), true};
        });
        open.setTimeouts({.replay = 600000});
        open.goTo(LessonStep::Run);
        QVERIFY(open.isReplaying() && open.requests == 0);
        open.runLive();
        QVERIFY(!open.isReplaying() && open.requests == 1);
    }

    void onlyTheLatestTryOfThePageCounts() {
        OpenLesson open;
        open.goTo(LessonStep::Flip);
        const Scenario scenario = open.lesson()->rehearsal().scenario("eight");
        const QSignalSpy finished(&open, &LessonController::tryFinished);
        const QSignalSpy failed(&open, &LessonController::tryRunFailed);
        open.simulateTry(scenario);
        open.simulateTry(scenario);
        settle();
        QCOMPARE(finished.size(), 1);
        QVERIFY(!open.compared()->picture().columns.back().result);
        open.runTry();
        open.onRunFinished(open.someRecord(), {});
        settle();
        QVERIFY(open.compared()->picture().columns.back().result);
        open.runTry();
        open.onRunFinished({}, "Disk full");
        QCOMPARE(failed.size(), 1);
        open.simulateTry(scenario);
        open.goBack();
        settle();
        QVERIFY(finished.size() == 2 && !open.compared());
    }

    /// Leaving the lesson stops its runs, but the page is still there on return.
    void aTryFinishesAfterTheRunsAreStopped() {
        OpenLesson open;
        open.goTo(LessonStep::Flip);
        const QSignalSpy finished(&open, &LessonController::tryFinished);
        open.simulateTry(open.compared()->scenario());
        open.stopRuns();
        settle();
        QCOMPARE(finished.size(), 1);
        QVERIFY(open.pair() && !open.isPairPending());
    }

    void onlyAFinishedTryHasAPair() {
        OpenLesson open;
        open.goTo(LessonStep::Flip);
        Scenario invalid = open.compared()->scenario();
        invalid.cluster.workers = 0;
        open.simulateTry(invalid);
        QVERIFY(!open.pair() && open.isPairPending());
        settle();
        QVERIFY(!open.pair() && !open.isPairPending() && !open.tryError().isEmpty());
        open.goBack();
        QVERIFY(open.pair() && open.tryError().isEmpty());
    }
};

QTEST_GUILESS_MAIN(LessonControllerTest)
#include "tst_lesson_controller.moc"
