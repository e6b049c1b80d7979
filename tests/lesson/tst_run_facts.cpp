// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lesson/run_facts.h"

#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"

#include <QTemporaryDir>
#include <QTest>

#include <cmath>

using namespace ringside;

namespace {

Scenario firstRun(const std::vector<std::string>& settings) {
    return withSettings(scenarioFromJson(builtInScenarios().front().text), settings);
}

RunFacts factsWith(const std::vector<std::string>& settings, bool train = false) {
    SimulateOptions options;
    options.train = train;
    return RunFacts(simulate(firstRun(settings), options));
}

} // namespace

class RunFactsTest : public QObject {
    Q_OBJECT
private slots:
    void timesAddUp() {
        const RunFacts facts = factsWith({"training.epochs=2"});
        const auto seconds = [&](const char* name) { return facts.fact(name).value; };
        QCOMPARE(seconds("compute_s") + seconds("exchange_s"), seconds("epoch_s"));
        QCOMPARE(seconds("compute_s"), 50 * 0.02); // 5,000 samples, 4 workers, batches of 25
        QVERIFY(std::abs(seconds("predicted.epoch_s") / seconds("epoch_s") - 1) < 0.01);
        QCOMPARE(facts.fact("epoch_s").seconds, 1);
        QCOMPARE(seconds("rounds"), 100.0);
        QCOMPARE(seconds("on_time.2"), 100.0);
        QCOMPARE(seconds("streak.2"), 0.0);
    }

    void countsGradientsSent() {
        QVERIFY(std::abs(factsWith({}).fact("sent").value - 1.5) < 1e-9); // 2 (w - 1) / w
        QCOMPARE(factsWith({"architecture.kind=p2p"}).fact("sent").value, 3.0);
    }

    void aQuorumIsTheMeanOfAllRounds() {
        const RunFacts fixed
            = factsWith({"architecture.kind=eager-quorum", "architecture.quorum=3"});
        QCOMPARE(fixed.fact("quorum").value, 3.0);
        // One that is always late makes the others wait, so after five rounds three must do; these
        // do not wait, so it stays there for the other 45.
        const RunFacts moving
            = factsWith({"architecture.kind=eager-quorum", "architecture.quorum=4",
                "architecture.adapt_every=5", "training.epochs=1", "training.epoch_by=rounds",
                "cluster.stragglers=[{\"kind\":\"fixed\",\"worker\":3,\"factor\":9}]"});
        QCOMPARE(moving.fact("quorum").value, 3.1);
    }

    void neverIsInfinite() {
        const RunFacts facts = factsWith({"training.epochs=1"}, true);
        QVERIFY(std::isinf(facts.fact("to_99_s").value));
        QVERIFY(facts.fact("to_5_s").value <= facts.clusterSeconds());
        QVERIFY(facts.fact("accuracy").value > 0.3);
    }

    /// A fact is the same whether its run has just been simulated or was kept.
    void recordsSayTheSame() {
        const QTemporaryDir folder;
        SimulateOptions options;
        options.train = true;
        options.recordPath = folder.filePath("a.ringside").toStdString();
        const RunFacts simulated(
            simulate(firstRun({"architecture.kind=eager-solo", "training.epochs=1",
                         "cluster.stragglers=[{\"kind\":\"fixed\",\"worker\":3,\"factor\":3}]"}),
                options));
        const RunFacts recorded(resultFromRecord(options.recordPath));
        for (const char* name : {"epoch_s", "compute_s", "exchange_s", "sent", "rounds", "accuracy",
                 "to_50_s", "on_time.0", "on_time.3", "streak.3", "predicted.epoch_s"})
            QCOMPARE(recorded.fact(name).value, simulated.fact(name).value);
        QVERIFY(simulated.fact("on_time.3").value < simulated.fact("on_time.0").value / 2);
    }

    void knowsItsNames() {
        const Scenario ring = firstRun({});
        QCOMPARE(factFault("a", ring, "exchange_s"), std::string());
        QCOMPARE(factFault("a", ring, "reported.epoch_s"), std::string());
        QCOMPARE(factFault("a", firstRun({"architecture.kind=gossip"}), "reported.epoch_s"),
            std::string("Run \"a\" has no published equation for its architecture."));
        QCOMPARE(factFault("a", ring, "on_time.4"), std::string("Run \"a\" has no worker-4."));
        QCOMPARE(factFault("a", ring, "quorum"), std::string("Run \"a\" has no quorum."));
        QCOMPARE(factFault("a", ring, "to_x_s"),
            std::string("Run \"a\" has no metric \"to_x_s\"; did you mean \"to_72_s\"?"));
    }
};

QTEST_GUILESS_MAIN(RunFactsTest)
#include "tst_run_facts.moc"
