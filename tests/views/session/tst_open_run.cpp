// SPDX-License-Identifier: GPL-3.0-or-later
// A run file that is opened: the newest round first, everything in the end.
#include "engine/base/export_file.h"
#include "engine/record/database.h"
#include "engine/record/record.h"
#include "engine/record/recorder.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/open_file.h"
#include "tests/support/paths.h"
#include "tests/support/waiting.h"
#include "tests/views/session/recorded_run.h"
#include "views/session/session.h"
#include "views/timeline/lanes.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include <sqlite3.h>

#include <algorithm>

using namespace ringside;

namespace {

/// All rows of a run file, a few at a time.
std::vector<RunBatch> pieces(const QString& path, std::int64_t limit) {
    RunReader reader(path.toStdString());
    std::vector<RunBatch> all;
    do
        all.push_back(reader.read(limit));
    while (all.back().more);
    return all;
}

/// Rounds and states from anywhere, as they are read ahead.
RunBatch ahead(const std::vector<RunBatch>& pieces) {
    RunBatch all;
    for (const RunBatch& piece : pieces) {
        all.rounds.insert(all.rounds.end(), piece.rounds.begin(), piece.rounds.end());
        all.states.insert(all.states.end(), piece.states.begin(), piece.states.end());
        all.epochs.insert(all.epochs.end(), piece.epochs.begin(), piece.epochs.end());
        all.notes.insert(all.notes.end(), piece.notes.begin(), piece.notes.end());
        all.end = piece.end;
    }
    return all;
}

Scenario quick(int epochs) {
    Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
    scenario.notes = "quick"; // the coordinator's manner
    scenario.training.epochs = epochs;
    return scenario;
}

} // namespace

class TestOpenRun : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    QString m_path;
    Scenario m_scenario = smallScenario(ArchitectureKind::Ring, 4, true, 120);

private slots:
    void initTestCase() {
        m_path = m_folder.filePath("run.ringside");
        record(m_scenario, m_path);
    }

    void theNewestRoundComesFirst() {
        Session session({QString(), m_folder.path()});
        QStringList order;
        Step newest = -1;
        connect(&session, &Session::newestRoundRead, this, [&](const RoundSlicePointer& slice) {
            order << "newest";
            newest = slice->round.step;
            QCOMPARE(slice->messages.size(), std::size_t(24));
            QCOMPARE(slice->states.size(), std::size_t(4));
        });
        connect(&session, &Session::rowsAhead, this, [&] { order << "ahead"; });
        connect(&session, &Session::rowsArrived, this, [&] { order << "rows"; });
        openAndWait(session, m_path);
        QCOMPARE(newest, Step(119));
        order.removeDuplicates();
        QCOMPARE(order, (QStringList{"ahead", "newest", "rows"}));
        QCOMPARE(session.store().rounds().size(), std::size_t(120));
        QVERIFY(session.store().end());
    }

    /// In the last round no server sends weights any more: the one before it shows all.
    void aServersLastAnswerIsSeen() {
        const QString path = m_folder.filePath("server.ringside");
        record(smallScenario(ArchitectureKind::Ps, 4, true, 12), path);
        Session session({QString(), m_folder.path()});
        RoundSlicePointer newest;
        connect(&session, &Session::newestRoundRead, this,
            [&](const RoundSlicePointer& slice) { newest = slice; });
        openAndWait(session, path);
        QCOMPARE(session.store().rounds().back().step, Step(11));
        QCOMPARE(session.store().newestRound(), std::optional<Step>(10));
        QVERIFY(newest && newest->round.step == 10);
        QCOMPARE(
            std::ranges::count(newest->messages, MessageKind::Weights, &MessageEvent::kind), 8);
    }

    /// The file is read on another thread: what is asked for is its run, not the one before.
    void startBeforeAFileIsOpenWaitsForIt_data() {
        QTest::addColumn<bool>("run");
        QTest::newRow("scenario") << false;
        QTest::newRow("run") << true;
    }
    void startBeforeAFileIsOpenWaitsForIt() {
        QFETCH(bool, run);
        Scenario wanted = quick(2);
        wanted.seed = 77;
        const QString path = m_folder.filePath(run ? "wanted.ringside" : "wanted.json");
        if (run)
            Recorder(path.toStdString(), wanted, {}).finish({{}, Outcome::Stopped});
        else
            writeFile(path.toStdString(), scenarioToText(wanted));
        Session session({buildPath("tests/fake_coordinator"), m_folder.filePath("runs")});
        session.setScenario(quick(1));
        session.open(path);
        session.start();
        // Opening was the first; a run as short as the second can be over before anybody looks.
        QVERIFY(QTest::qWaitFor([&] { return session.generation() == 2; }, hangTimeoutMs));
        QVERIFY(
            QTest::qWaitFor([&] { return session.state() == SessionState::Idle; }, hangTimeoutMs));
        QCOMPARE(session.store().scenario().seed, std::uint64_t(77));
        QCOMPARE(session.store().epochs().size(), std::size_t(2));
        session.open(m_folder.filePath("missing.json"));
        session.start();
        QSignalSpy failed(&session, &Session::openFailed);
        QVERIFY(failed.wait(hangTimeoutMs));
        QTest::qWait(50);
        QCOMPARE(session.state(), SessionState::Idle); // nothing else runs in its place
    }

    void aDamagedRunIsNotOnScreen() {
        const QString damaged = m_folder.filePath("damaged.ringside");
        QVERIFY(QFile::copy(m_path, damaged));
        Database(damaged.toStdString(), SQLITE_OPEN_READWRITE)
            .execute("UPDATE node SET gradients = 'none'");
        Session session({QString(), m_folder.path()});
        QSignalSpy failed(&session, &Session::openFailed);
        session.open(damaged);
        QVERIFY(failed.wait(hangTimeoutMs));
        QVERIFY(session.store().empty() && session.recordPath().isEmpty());
    }

    void whatWasReadAheadIsThereOnce() {
        const std::vector<RunBatch> all = pieces(m_path, 500);
        QVERIFY(all.size() > 5);
        RunStore plain, hurried;
        plain.begin(m_scenario);
        hurried.begin(m_scenario);
        hurried.appendAhead(ahead(all));
        QVERIFY(hurried.isAhead() && !plain.isAhead());
        QCOMPARE(hurried.rounds().size(), std::size_t(120));
        QVERIFY(!hurried.newestRound());
        QVERIFY(!hurried.holds(119) && !hurried.holds(0));
        for (const RunBatch& piece : all) {
            plain.append(piece);
            hurried.append(piece);
            QVERIFY(hurried.holds(0) == plain.holds(0));
        }
        QVERIFY(!hurried.isAhead());
        QCOMPARE(hurried.newestRound(), std::optional<Step>(119));
        QCOMPARE(hurried.rounds().size(), plain.rounds().size());
        QCOMPARE(hurried.epochs().size(), plain.epochs().size());
        QCOMPARE(hurried.notes().size(), plain.notes().size());
        QCOMPARE(hurried.messagesKept(), plain.messagesKept());
        QCOMPARE(hurried.slice(60).states[2].size(), plain.slice(60).states[2].size());
    }

    void lanesReadAheadAreTheSame() {
        const std::vector<RunBatch> all = pieces(m_path, 500);
        Lanes plain, hurried;
        plain.begin(m_scenario);
        hurried.begin(m_scenario);
        hurried.appendAhead(ahead(all));
        const std::size_t count = hurried.count();
        for (const RunBatch& piece : all) {
            plain.append(piece);
            hurried.append(piece);
            QCOMPARE(hurried.count(), count);
        }
        QCOMPARE(plain.count(), count);
        for (Rank node = 0; node < plain.nodes(); ++node)
            for (std::size_t i = 0; i < plain.count(node); ++i)
                QCOMPARE(hurried.at(node, i).begin, plain.at(node, i).begin);
        QCOMPARE(hurried.now(), plain.now());
        RunBatch more; // a run that grows after all
        more.states = {{0, plain.now() + Time{5}, NodeState::Compute, 500}};
        hurried.append(more);
        QCOMPARE(hurried.count(), count + 1);
    }
};

QTEST_GUILESS_MAIN(TestOpenRun)
#include "tst_open_run.moc"
