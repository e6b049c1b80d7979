// SPDX-License-Identifier: GPL-3.0-or-later
// The one sentence of the status bar, before a run and of one.
#include "engine/scenario/scenario_json.h"
#include "views/session/status_sentence.h"

#include <QTest>

using namespace ringside;

namespace {

Scenario firstRun() {
    return scenarioFromJson(builtInScenarios().front().text);
}

} // namespace

class TestStatusSentence : public QObject {
    Q_OBJECT
private slots:
    void sentencesSayWhatMatters() {
        RunStore store;
        Scenario scenario = firstRun();
        scenario.cluster.workers = 2;
        store.begin(scenario);
        QCOMPARE(StatusSentence::ofRun(store), QStringLiteral("Waiting for the first step."));
        RunBatch batch;
        for (Step step = 0; step < 10; ++step) {
            const auto t
                = [step](double offset) { return Time::fromSeconds(double(step) + offset); };
            batch.steps.push_back({0, step, t(0), t(0.5), t(1)});
            batch.steps.push_back({1, step, t(0), t(0.5), t(1)});
            batch.rounds.push_back({step, t(0), t(1), t(0.5), 0, true, 1, true});
        }
        NodeAccount account;
        account.node = 0;
        account.compute = Time::fromSeconds(7.4);
        account.wait = Time::fromSeconds(2.6);
        batch.accounts.push_back(account);
        store.append(batch);
        QCOMPARE(StatusSentence::ofRun(store),
            QStringLiteral("No stragglers: communication takes 26 % of every step."));
    }

    void nobodyArrivesLastInAPipeline() {
        Scenario scenario = firstRun();
        scenario.architecture.kind = ArchitectureKind::Pipeline;
        scenario.architecture.microbatches = 5;
        scenario.cluster.workers = 2;
        RunStore store;
        store.begin(scenario);
        const auto s = Time::fromSeconds;
        RunBatch batch;
        batch.steps = {{0, 0, s(0), s(1), s(1)}, {1, 0, s(0.1), s(0.6), s(0.6)}};
        batch.rounds.push_back({.end = s(1)});
        batch.accounts = {{.node = 0, .compute = s(0.8), .wait = s(0.2)},
            {.node = 1, .compute = s(0.4), .wait = s(0.6)}};
        store.append(batch);
        QCOMPARE(StatusSentence::ofRun(store),
            "Workers compute 60 % of the time; the rest is pipeline bubble and communication. "
            "Worker 0 computes 2.0× as long as the median.");
    }

    void theLargestPartIsNotCalledMost() {
        RunStore store;
        store.begin(firstRun()); // of four workers
        RunBatch batch;
        for (Step step = 0; step < 7; ++step) // workers 0 to 2 are late twice, 3 only once
            for (Rank worker = 0; worker < 4; ++worker) {
                const auto t = [step](double s) { return Time::fromSeconds(double(step) + s); };
                batch.steps.push_back(
                    {worker, step, t(0), t(worker == step % 4 ? 0.9 : 0.5), t(1)});
            }
        batch.rounds.push_back({.step = 6, .end = Time::fromSeconds(7)});
        store.append(batch);
        const QString sentence = StatusSentence::ofRun(store);
        QVERIFY2(
            sentence.endsWith("Worker 0 causes the largest share (29 %)."), qPrintable(sentence));
    }

    void timeSpentDeadIsNotWaiting() {
        Scenario scenario = firstRun();
        scenario.architecture.kind = ArchitectureKind::EagerSolo;
        RunStore store;
        store.begin(scenario);
        RunBatch batch;
        batch.rounds.push_back({.end = Time::fromSeconds(9)});
        batch.accounts.push_back({.node = 2, .wait = Time::fromSeconds(5)});
        batch.changes = {{.at = Time::fromSeconds(1), .node = 2, .action = ChangeAction::Depart},
            {.at = Time::fromSeconds(4), .node = 2, .action = ChangeAction::Restart}};
        store.append(batch);
        QVERIFY(!StatusSentence::ofRun(store).contains("waited"));
        RunBatch last;
        last.end.emplace();
        store.append(last);
        const QString sentence = StatusSentence::ofRun(store);
        QVERIFY2(sentence.contains("waited more than 2 s"), qPrintable(sentence));
    }

    void whatTheSetUpLacksIsSaidBeforeTheRun() {
        Scenario scenario = firstRun();
        QVERIFY(StatusSentence::beforeRun(scenario).endsWith("Press Run (F5)."));
        scenario.data.source = DataSource::Csv;
        QCOMPARE(StatusSentence::beforeRun(scenario),
            QStringLiteral("Not ready. File or folder: must name the CSV file"));
    }
};

QTEST_GUILESS_MAIN(TestStatusSentence)
#include "tst_status_sentence.moc"
