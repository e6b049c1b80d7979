// SPDX-License-Identifier: GPL-3.0-or-later
// The one sentence of the status bar, before a run and of one.
#include "engine/scenario/scenario_json.h"
#include "tests/views/session/recorded_run.h"
#include "views/charts/run_tally.h"
#include "views/session/status_sentence.h"

#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

Scenario firstRun() {
    return scenarioFromJson(builtInScenarios().front().text);
}

/// The sentence after 40 simulated steps.
QString sentenceAfter(Scenario scenario) {
    scenario.training.steps = 40;
    const QTemporaryDir folder;
    const QString file = folder.filePath("run.ringside");
    record(scenario, file);
    RunStore store;
    readInto(store, file);
    RunTally tally(scenario);
    RunReader reader(file.toStdString());
    readBatches(reader, [&](const RunBatch& batch) { tally.add(batch); });
    const RunTotals totals = tally.totals();
    return StatusSentence::ofRun(store, &totals);
}

} // namespace

class TestStatusSentence : public QObject {
    Q_OBJECT
private slots:
    void sentencesSayWhatMatters() {
        RunStore store;
        store.begin(firstRun());
        QCOMPARE(StatusSentence::ofRun(store, nullptr), "Waiting for the first step.");
        QCOMPARE(
            sentenceAfter(firstRun()), "No stragglers: communication takes 26 % of elapsed time.");
    }

    void nobodyArrivesLastInAPipeline() {
        Scenario scenario = firstRun();
        scenario.architecture.kind = ArchitectureKind::Pipeline;
        scenario.architecture.microbatches = 5;
        scenario.cluster.workers = 2;
        const QString sentence = sentenceAfter(scenario);
        QVERIFY2(sentence.contains("the rest is pipeline bubble and communication. The split is "
                                   "uneven: worker 0 computes"),
            qPrintable(sentence));
    }

    void theLargestPartIsNotCalledMost() {
        Scenario scenario = firstRun();
        scenario.cluster.stragglers = {{.kind = StragglerKind::RotatingSkew, .maxS = 0.03}};
        const QString sentence = sentenceAfter(scenario);
        QVERIFY2(sentence.contains("causes the largest share (2"), qPrintable(sentence));
    }

    void randomComputeTimesBlameNoWorker() {
        Scenario scenario = firstRun();
        scenario.cluster.workers = 2;
        scenario.cluster.compute = {.kind = ComputeKind::Uniform, .lowS = 0.015, .highS = 0.025};
        const QString sentence = sentenceAfter(scenario);
        QVERIFY2(
            sentence.startsWith("Every step waits for the slowest worker."), qPrintable(sentence));
        QVERIFY(!sentence.contains("Worker"));
    }

    void aMildStragglerIsNotDenied() {
        Scenario scenario = firstRun();
        scenario.cluster.stragglers = {{.worker = 1, .factor = 1.01}};
        const QString sentence = sentenceAfter(scenario);
        QVERIFY2(sentence.startsWith("Stragglers cause little waiting"), qPrintable(sentence));
    }

    void timeSpentDeadIsNotWaiting() {
        Scenario scenario = firstRun();
        scenario.architecture.kind = ArchitectureKind::EagerSolo;
        RunStore store;
        store.begin(scenario);
        const auto s = Time::fromSeconds;
        RunBatch batch;
        batch.rounds.push_back({.end = s(9)});
        batch.states = {{2, s(0), NodeState::Wait, 0}, {2, s(5), NodeState::Finished, 0}};
        batch.changes = {{.at = s(1), .node = 2, .action = ChangeAction::Depart},
            {.at = s(4), .node = 2, .action = ChangeAction::Restart}};
        batch.end.emplace();
        store.append(batch);
        RunTally tally(scenario);
        tally.add(batch);
        const RunTotals totals = tally.totals();
        const QString sentence = StatusSentence::ofRun(store, &totals);
        QVERIFY2(sentence.contains("waited more than 2 s"), qPrintable(sentence));
        QVERIFY(sentence.endsWith("Downtime is not counted."));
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
