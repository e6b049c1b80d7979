// SPDX-License-Identifier: GPL-3.0-or-later
// Planned faults in virtual time: what they cost, what they end, and what the record says of them.
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/schema/words.h"
#include "engine/simulated/simulate.h"
#include "engine/strategies/live_change.h"
#include "tests/support/adapted.h"

#include <QTemporaryDir>
#include <QtTest>

#include <nlohmann/json.hpp>

#include <set>

using namespace ringside;

namespace {

Scenario ring(const std::string& faults, int workers = 4) {
    Scenario scenario;
    scenario.cluster.workers = workers;
    scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.01};
    scenario.training.batch = 20;
    scenario.training.steps = 12;
    return withSetting(scenario, "faults=" + faults);
}

double secondsOf(const Scenario& scenario) {
    return simulate(scenario, {}).end.cluster.seconds();
}

} // namespace

class SimulatedFaults : public QObject {
    Q_OBJECT
private slots:
    void slowCostsItsFactorFromItsStepOn() {
        const double plain = secondsOf(ring("[]"));
        const double slow = secondsOf(
            ring(R"([{"at":{"step":4},"node":"worker-2","action":"slow","factor":3}])"));
        QVERIFY2(
            std::abs(slow - plain - 8 * 0.02) < 0.002, qPrintable(QString::number(slow - plain)));
        const double back
            = secondsOf(ring(R"([{"at":{"step":4},"node":"worker-2","action":"slow","factor":3},
                     {"at":{"step":6},"node":"worker-2","action":"slow","factor":1}])"));
        QVERIFY(std::abs(back - plain - 2 * 0.02) < 0.002);
    }
    void killEndsTheRunWithItsSentence() {
        for (const char* kind : {"ring", "ps", "p2p"}) {
            Scenario scenario
                = withSetting(ring(R"([{"at":{"step":5},"node":"worker-1","action":"kill"}])"),
                    std::string("architecture.kind=") + kind);
            const RunResult result = simulate(scenario, {});
            QCOMPARE(result.end.outcome, Outcome::Failed);
            QCOMPARE(reasonOf(result), std::string("worker-1 was killed by an injected fault"));
            QVERIFY(result.end.cluster > Time::fromSeconds(0.05));
            QVERIFY(result.end.cluster < Time::fromSeconds(0.1));
        }
    }
    /// The run ends when its nodes have ended, not when nothing is planned any more.
    void aKillAfterTheEndTakesNoTime() {
        const std::string kill = R"([{"at":{"cluster_s":500},"node":"worker-2","action":"kill"}])";
        const RunResult result = simulate(ring(kill), {});
        QCOMPARE(result.end.cluster.seconds(), secondsOf(ring("[]")));
        QCOMPARE(result.end.outcome, Outcome::Finished);
        QCOMPARE(result.missedFaults.size(), std::size_t{1});
    }
    void nanNamesWorkerAndStep() {
        const RunResult result
            = simulate(ring(R"([{"at":{"step":3},"node":"worker-3","action":"nan"}])"), {});
        QCOMPARE(result.end.outcome, Outcome::Failed);
        QVERIFY(reasonOf(result).find("worker-3") != std::string::npos);
        QVERIFY(reasonOf(result).find("step 3") != std::string::npos);
    }
    void dropNamesTheMessage() {
        const RunResult result = simulate(
            ring(R"([{"at":{"step":3},"node":"worker-1","action":"drop","peer":"worker-2"}])"), {});
        QCOMPARE(result.end.outcome, Outcome::Failed);
        QCOMPARE(reasonOf(result),
            std::string("a fault dropped a message of step 3 from worker-1 to worker-2, and the "
                        "workers are waiting for that message"));
        QVERIFY(result.changes.back().sequel == Sequel::Fatal);
    }
    /// The others on the same link come, also that chunk on its first way round.
    void dropTakesTheMessageThatWasChosen() {
        QTemporaryDir folder;
        SimulateOptions options;
        options.recordPath = folder.filePath("lost.ringside").toStdString();
        simulate(
            ring(
                R"([{"at":{"step":3},"node":"worker-1","action":"drop","peer":"worker-2","message":"chunk","part":5}])"),
            options);
        RunReader reader(options.recordPath);
        std::vector<std::int32_t> parts;
        for (const MessageEvent& message : reader.read().messages)
            if (message.from == 1 && message.step == 3)
                parts.push_back(message.part);
        QCOMPARE(parts, (std::vector<std::int32_t>{1, 0, 3, 6, 4}));
    }
    void aKindOfMessageThatThereIsNotIsRefused() {
        try {
            simulate(
                ring(
                    R"([{"at":{"step":3},"node":"worker-1","action":"drop","peer":"worker-2","message":"letter"}])"),
                {});
            QFAIL("nothing sends letters");
        } catch (const ScenarioError& error) {
            QCOMPARE(error.faults().front().path, std::string("faults[0].message"));
            QCOMPARE(error.faults().front().sentence.english(),
                std::string("must be a message type that ring sends: chunk; got \"letter\""));
        }
    }
    /// Each architecture's list of its messages is what its nodes really send.
    void everyMessageThatIsSentCanBeDropped() {
        QTemporaryDir folder;
        for (const auto& kind : vocabulary<ArchitectureKind>().words) {
            Scenario scenario = adaptedTo(ring("[]"), kind.value);
            scenario.architecture.barrierEachRound = kind.value == ArchitectureKind::EagerMajority;
            SimulateOptions options;
            options.recordPath
                = folder.filePath(QString::number(int(kind.value))).toStdString() + ".ringside";
            simulate(scenario, options);
            std::set<MessageKind> sent;
            for (const MessageEvent& message : RunReader(options.recordPath).read().messages)
                sent.insert(message.kind);
            const std::vector<MessageKind> listed = messagesOf(scenario);
            QVERIFY2(
                sent == std::set(listed.begin(), listed.end()), std::string(kind.text).c_str());
        }
    }
    void aFailedRunHasTheLedgerOfItsRecord() {
        QTemporaryDir folder;
        SimulateOptions options;
        options.recordPath = folder.filePath("failed.ringside").toStdString();
        const RunResult result
            = simulate(ring(R"([{"at":{"step":5},"node":"worker-1","action":"kill"}])"), options);
        const auto ledger = resultToJson(result)["ledger"];
        QVERIFY(ledger["pending"] > 0);
        QVERIFY(ledger == resultToJson(resultFromRecord(options.recordPath))["ledger"]);
    }
    void cutAndHealCostTheTimeBetween() {
        const double plain = secondsOf(ring("[]"));
        const double cut = secondsOf(ring(
            R"([{"at":{"cluster_s":0.05},"node":"worker-1","action":"cut","peer":"worker-2"},
                {"at":{"cluster_s":0.55},"node":"worker-1","action":"heal","peer":"worker-2"}])"));
        QVERIFY2(
            cut - plain > 0.48 && cut - plain < 0.51, qPrintable(QString::number(cut - plain)));
    }
    void everyFaultIsARowOfTheRecord() {
        QTemporaryDir folder;
        SimulateOptions options;
        options.recordPath = folder.filePath("faults.ringside").toStdString();
        simulate(ring(R"([{"at":{"step":2},"node":"worker-0","action":"slow","factor":2},
                          {"at":{"step":4},"node":"worker-1","action":"cut","peer":"worker-2"},
                          {"at":{"cluster_s":0.5},"node":"worker-1","action":"heal","peer":"worker-2"}])"),
            options);
        RunReader reader(options.recordPath);
        const RunBatch batch = reader.read();
        QCOMPARE(batch.changes.size(), std::size_t{3});
        QCOMPARE(batch.changes[0].action, ChangeAction::Slow);
        QCOMPARE(batch.changes[0].step, Step{2});
        QCOMPARE(batch.changes[0].node, 0);
        QCOMPARE(batch.changes[1].action, ChangeAction::Cut);
        QCOMPARE(batch.changes[1].peer, 2);
        QCOMPARE(batch.changes[1].step, Step{4});
        QCOMPARE(batch.changes[2].action, ChangeAction::Heal);
        QCOMPARE(batch.changes[2].at, Time::fromSeconds(0.5));
        QCOMPARE(batch.changes[0].factor, 2.0);
    }
    void impossibleFaultsAreRefused_data() {
        QTest::addColumn<QString>("fault");
        QTest::addColumn<QString>("path");
        const auto row = [](const char* name, const char* fault, const char* path) {
            QTest::newRow(name) << QString::fromUtf8(fault) << QString::fromUtf8(path);
        };
        row("no such node", R"({"at":{"step":1},"node":"worker-4","action":"kill"})",
            "faults[0].node");
        row("no link", R"({"at":{"step":1},"node":"worker-0","action":"cut","peer":"worker-2"})",
            "faults[0].peer");
        row("drop against the ring",
            R"({"at":{"step":1},"node":"worker-1","action":"drop","peer":"worker-0"})",
            "faults[0].peer");
        row("heal at a step that never comes",
            R"({"at":{"step":9},"node":"worker-0","action":"heal","peer":"worker-1"})",
            "faults[0].at");
        row("restart", R"({"at":{"step":1},"node":"worker-1","action":"restart"})",
            "faults[0].action");
    }
    void impossibleFaultsAreRefused() {
        QFETCH(QString, fault);
        QFETCH(QString, path);
        try {
            ring('[' + fault.toStdString() + ']');
            QFAIL("was accepted");
        } catch (const ScenarioError& error) {
            QCOMPARE(error.faults().size(), std::size_t{1});
            QCOMPARE(error.faults()[0].path, path.toStdString());
        }
    }
    /// Nobody else is held, but a ring waits for its slowest.
    void frozenCostsTheTimeUntilItIsResumed() {
        for (const char* kind : {"ring", "ps", "p2p", "halving-doubling"}) {
            const auto with = [&](const std::string& faults) {
                return withSetting(ring(faults), std::string("architecture.kind=") + kind);
            };
            const double plain = secondsOf(with("[]"));
            // In the middle of a computation of 10 ms, which would have ended 5 ms later.
            const RunResult frozen
                = simulate(with(R"([{"at":{"cluster_s":0.005},"node":"worker-1","action":"freeze"},
                         {"at":{"cluster_s":0.3},"node":"worker-1","action":"resume"}])"),
                    {});
            QCOMPARE(frozen.end.outcome, Outcome::Finished);
            const double cost = frozen.end.cluster.seconds() - plain;
            QVERIFY2(cost > 0.28 && cost < 0.295, qPrintable(QString::number(cost)));
            QCOMPARE(frozen.changes.size(), std::size_t{2});
            QCOMPARE(frozen.changes[0].at, Time::fromSeconds(0.005));
            QCOMPARE(frozen.changes[1].at, Time::fromSeconds(0.3));
            QVERIFY(frozen.missedFaults.empty());
        }
    }
    void othersGoOnWithoutTheFrozenOne() {
        Scenario scenario = withSettings(
            ring("[]"), {"architecture.kind=ps-async", "architecture.quota=per_worker"});
        const auto finish = [](const RunResult& result, std::size_t node) {
            return result.accounts[node].finish;
        };
        const RunResult plain = simulate(scenario, {});
        scenario = withSetting(scenario,
            R"(faults=[{"at":{"step":4},"node":"worker-1","action":"freeze"},
                       {"at":{"cluster_s":2},"node":"worker-1","action":"resume"}])");
        const RunResult frozen = simulate(scenario, {});
        QCOMPARE(frozen.end.outcome, Outcome::Finished);
        QVERIFY(finish(frozen, 1) > Time::fromSeconds(2));
        for (const std::size_t other : {0, 2, 3})
            QVERIFY(finish(frozen, other) <= finish(plain, other));
        QCOMPARE(frozen.changes[0].step, Step{4});
    }
    void frozenForEverEndsTheRunByName() {
        const std::string freeze = R"([{"at":{"step":5},"node":"worker-1","action":"freeze"}])";
        for (const char* kind : {"ring", "ps-async", "gossip", "eager-majority"}) {
            const RunResult result
                = simulate(withSetting(ring(freeze), std::string("architecture.kind=") + kind), {});
            QCOMPARE(result.end.outcome, Outcome::Failed);
            QCOMPARE(
                reasonOf(result), std::string("worker-1 was frozen, and no resume is scheduled"));
        }
    }
    /// A frozen worker can be killed, and its new process is not frozen.
    void whoIsKilledWhileFrozenComesBack() {
        for (const char* kind : {"gossip", "eager-solo", "ps-async", "local-sgd"}) {
            Scenario scenario = ring("[]");
            scenario.training.steps = 100;
            scenario = withSettings(scenario,
                {std::string("architecture.kind=") + kind, "architecture.on_death=continue",
                    R"(faults=[{"at":{"cluster_s":0.103},"node":"worker-1","action":"freeze"},
                               {"at":{"cluster_s":0.2},"node":"worker-1","action":"kill"},
                               {"at":{"cluster_s":0.3},"node":"worker-1","action":"restart"}])"});
            const RunResult result = simulate(scenario, {});
            QVERIFY2(result.end.outcome == Outcome::Finished, reasonOf(result).c_str());
            QCOMPARE(result.changes.size(), std::size_t{4});
            QCOMPARE(result.changes.back().action, ChangeAction::Restart);
            QVERIFY(result.changes.back().sequel == Sequel::GoesOn);
            QVERIFY(result.changes.back().ownStep > 0);
        }
    }
    /// The others need the frozen one's word before they can go on without the dead.
    void ordersWaitForTheFrozenOne() {
        Scenario scenario = withSettings(ring("[]"),
            {"architecture.kind=gossip", "architecture.on_death=continue", "training.steps=60",
                R"(faults=[{"at":{"cluster_s":0.1},"node":"worker-1","action":"freeze"},
                           {"at":{"cluster_s":0.15},"node":"worker-3","action":"kill"},
                           {"at":{"cluster_s":0.7},"node":"worker-1","action":"resume"}])"});
        const RunResult result = simulate(scenario, {});
        QVERIFY2(result.end.outcome == Outcome::Finished, reasonOf(result).c_str());
        QCOMPARE(result.changes.back().action, ChangeAction::Depart);
        QVERIFY(result.changes.back().at >= Time::fromSeconds(0.7));
    }
    void jitterAndLossAreRepeatable() {
        Scenario scenario = ring("[]");
        const double plain = secondsOf(scenario);
        scenario.cluster.jitterS = 0.002;
        const double jittered = secondsOf(scenario);
        QVERIFY(jittered > plain + 12 * 0.002); // six hops a step, the slowest counts
        QVERIFY(jittered < plain + 12 * 6 * 0.002);
        QCOMPARE(secondsOf(scenario), jittered);
        scenario.cluster.loss = 0.02;
        QVERIFY(secondsOf(scenario) > jittered + 0.2);
        const double lossy = secondsOf(scenario);
        scenario.cluster.nodes = {{.node = "worker-0", .jitterS = 0, .loss = 0}};
        QCOMPARE(secondsOf(scenario), lossy); // a link is as bad as the worse of its ends
        scenario.cluster.jitterS = scenario.cluster.loss = 0;
        QCOMPARE(secondsOf(scenario), plain);
        scenario.cluster.nodes = {{.node = "worker-0", .jitterS = 0.002}};
        const double one = secondsOf(scenario);
        QVERIFY(one > plain && one < jittered);
    }
};

QTEST_GUILESS_MAIN(SimulatedFaults)
#include "tst_simulated_faults.moc"
