// SPDX-License-Identifier: GPL-3.0-or-later
// What a fork does with Adam's state and with a cosine schedule.
#include "engine/fork/fork.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "engine/strategies/optimizer.h"

#include <QTemporaryDir>
#include <QtTest>

#include <memory>

using namespace ringside;

class TestForkOptimizer : public QObject {
    Q_OBJECT
private slots:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void continuesBitForBit_data() {
        QTest::addColumn<QString>("settings");
        for (const char* settings : {"architecture.kind=ring", "training.accumulation_steps=2",
                 "architecture.overlap=across_steps", "architecture.kind=ps architecture.servers=3",
                 "architecture.kind=ps architecture.placement=whole_variables",
                 "architecture.kind=sharded architecture.zero_stage=1",
                 "architecture.kind=sharded architecture.zero_stage=2", "architecture.kind=sharded",
                 "architecture.kind=pipeline architecture.data_parallel=2",
                 "architecture.kind=tensor"})
            QTest::newRow(settings) << settings;
    }
    void continuesBitForBit() {
        QFETCH(QString, settings);
        const RunResult whole = record(settings);
        Fork first = prepareFork({path("whole"), 3, {}, {}});
        QVERIFY2(
            first.start.origin.source.ends_with("bit for bit"), first.start.origin.source.c_str());
        QCOMPARE(record(std::move(first), "first").end.weightsSha256, whole.end.weightsSha256);
        QCOMPARE(record(prepareFork({path("first"), 4, {}, {}}), "second").end.weightsSha256,
            whole.end.weightsSha256);
    }

    void checkpointsKeepTheState_data() {
        QTest::addColumn<QString>("settings");
        for (const char* settings : {"architecture.kind=eager-quorum architecture.quorum=4",
                 "architecture.kind=ps-async architecture.servers=2 cluster.workers=1",
                 "architecture.kind=local-sgd cluster.workers=1"})
            QTest::newRow(settings) << settings;
    }
    /// In these scenarios the weights do not depend on timing.
    void checkpointsKeepTheState() {
        QFETCH(QString, settings);
        const RunResult whole = record(settings + " training.batch=1000"
            + (settings.contains("quorum") ? " training.batch=250" : ""));
        Fork fork = prepareFork({path("whole"), 5, {}, {}});
        QCOMPARE(serializedStepCount(fork.start.training->velocity), 5);
        QCOMPARE(record(std::move(fork), "fork").end.weightsSha256, whole.end.weightsSha256);
    }

    void theStepCountOutlastsAnotherBatchSize() {
        record("training.batch=250"); // 5 steps per epoch
        const Fork fork
            = prepareFork({path("whole"), 5, {"training.batch=625", "training.steps=8"}, {}});
        QCOMPARE(fork.start.training->step, 2);
        QCOMPARE(serializedStepCount(fork.start.training->velocity), 5);
    }

    void anotherOptimizerStartsAtStepZero() {
        record("training.optimizer=sgd training.momentum=0.9");
        Fork toAdam = prepareFork({path("whole"), 4, {"training.optimizer=adam"}, {}});
        QVERIFY(toAdam.start.training->velocity.empty());
        QVERIFY(toAdam.start.origin.source.ends_with("empty state"));
        record(std::move(toAdam), "adam");
        const Fork toAdamW = prepareFork({path("adam"), 3, {"training.optimizer=adamw"}, {}});
        QCOMPARE(serializedStepCount(toAdamW.start.training->velocity), 3);
    }

    void aLongerForkStretchesTheCosine() {
        record("architecture.kind=ring");
        const Fork fork = prepareFork({path("whole"), 12, {}, 6});
        QVERIFY(fork.start.origin.changes.ends_with("ends at step 18 instead of 12"));
        QCOMPARE(effectiveLearningRate(fork.scenario, 12, 100), 0.001 / 4);
    }

private:
    std::string path(const char* name) const {
        return m_folder->filePath(QString(name) + ".ringside").toStdString();
    }

    RunResult record(const QString& settings) const {
        std::vector<std::string> assignments{"model.layers=[196,12,12,12,10]",
            R"(cluster.compute={"kind":"fixed","seconds":0.01})", "training.batch=8",
            "training.steps=12", "training.optimizer=adamw", "training.learning_rate=0.001",
            "training.weight_decay=0.1", "training.learning_rate_schedule=cosine"};
        for (const QString& setting : settings.split(' '))
            assignments.push_back(setting.toStdString());
        SimulateOptions options;
        options.train = true;
        options.recordPath = path("whole");
        return simulate(withSettings(Scenario{}, assignments), options);
    }

    RunResult record(Fork fork, const char* name) const {
        SimulateOptions options;
        options.train = true;
        options.recordPath = path(name);
        options.fork = std::move(fork.start);
        return simulate(fork.scenario, options);
    }

    std::unique_ptr<QTemporaryDir> m_folder;
};

QTEST_GUILESS_MAIN(TestForkOptimizer)
#include "tst_fork_optimizer.moc"
