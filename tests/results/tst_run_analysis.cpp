// SPDX-License-Identifier: GPL-3.0-or-later
// Causes of waiting and verdicts, against values worked out by hand and against runs without the
// cause.
#include "engine/prediction/estimator.h"
#include "engine/prediction/variant_estimates.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/adaptation/adaptation.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "tests/support/numbers.h"

#include <QTemporaryDir>
#include <QTest>

#include <numeric>

using namespace ringside;

namespace {

using VerdictKind = RunVerdict::Kind;

/// Four workers, 20 ms per step, 50 steps per epoch, 53,032 bytes at 100 Mbit/s.
Scenario analysedScenario(ArchitectureKind kind, std::vector<Straggler> stragglers = {}) {
    Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
    scenario.training.epochs = 2;
    scenario = adapt(scenario, kind).scenario;
    scenario.cluster.stragglers = std::move(stragglers);
    return scenario;
}

Scenario onInstantLinks(Scenario scenario) {
    scenario.cluster.bandwidthBitsPerS = scenario.cluster.betweenRacks.bandwidthBitsPerS = 1e13;
    scenario.cluster.latencyS = scenario.cluster.betweenRacks.latencyS = 0;
    return scenario;
}

RunResult analysed(const Scenario& scenario) {
    const QTemporaryDir folder;
    const std::string path = folder.filePath("run.ringside").toStdString();
    simulate(scenario, {.causes = false, .recordPath = path});
    return resultFromRecord(path, stepEstimator());
}

RunVerdict verdictIn(const RunResult& result) {
    return result.verdict.value_or(RunVerdict());
}

double waitedFor(const RunResult& result, Rank node, WaitCause cause) {
    return result.waits[std::size_t(node)][std::size_t(cause)].seconds();
}

/// Seconds for the 5,000 samples of the data set.
double secondsForAllSamples(const Scenario& scenario) {
    const RunMetrics metrics = runMetrics(simulate(scenario, {.causes = false}));
    return hasSampleEpochs(scenario) ? metrics.wholeEpochSeconds : 5000 / metrics.samplesPerSecond;
}

} // namespace

#define COMPARE_WITHIN(actual, expected, tolerance)                                                \
    QVERIFY2(std::abs((actual) - (expected)) <= (tolerance),                                       \
        qPrintable(QString("%1, expected %2").arg(actual).arg(expected)))

class RunAnalysisTest : public QObject {
    Q_OBJECT
private slots:
    /// Between a worker's pull and its push, each of the three others pushes once.
    void anAsynchronousServerReportsItsStaleness() {
        const Scenario scenario = analysedScenario(ArchitectureKind::PsAsync);
        for (const RunResult& run :
            {analysed(scenario), simulate(scenario, {.verdict = stepEstimator()})}) {
            const RunVerdict verdict = verdictIn(run);
            COMPARE_WITHIN(verdict.staleness.value_or(RunVerdict::Staleness()).mean, 3.0, 0.05);
            QVERIFY(verdictText(verdict).ends_with(" Mean staleness: 3.0 updates (max. 3)."));
        }
        QVERIFY(!verdictIn(analysed(analysedScenario(ArchitectureKind::Ps))).staleness);
    }

    /// Every step is 20 ms longer, and the three others wait that much longer.
    void aStragglerCostsItsExtraTime() {
        for (const auto kind : {ArchitectureKind::Ring, ArchitectureKind::P2p}) {
            const RunResult run = analysed(analysedScenario(kind, {{.worker = 3, .factor = 2}}));
            QCOMPARE(verdictIn(run).kind, VerdictKind::Stragglers);
            COMPARE_WITHIN(verdictIn(run).costSeconds, 50 * 0.02, 0.015);
            for (const Rank worker : {0, 1, 2})
                COMPARE_WITHIN(waitedFor(run, worker, WaitCause::Straggler), 100 * 0.02, 0.03);
            COMPARE_WITHIN(waitedFor(run, 3, WaitCause::Straggler), 0, 0.01);
        }
        QCOMPARE(verdictText(verdictIn(analysed(analysedScenario(
                                 ArchitectureKind::Ring, {{.worker = 3, .factor = 3}}))))
                     .substr(0, 21),
            "The straggler costs 1");
    }

    void aSlowMajorityCostsWhatItsStragglersWould() {
        Scenario listed = analysedScenario(ArchitectureKind::Ring);
        listed.cluster.compute
            = {.kind = ComputeKind::PerWorker, .perWorker = {0.02, 0.06, 0.06, 0.06}};
        const Scenario stated = analysedScenario(ArchitectureKind::Ring,
            {{.worker = 1, .factor = 3}, {.worker = 2, .factor = 3}, {.worker = 3, .factor = 3}});
        for (const Scenario& scenario : {listed, stated})
            QCOMPARE(verdictText(verdictIn(analysed(scenario))),
                "The stragglers cost 2 s of 3.35 s per epoch.");
    }

    void oneSlowLinkIsNamedAndBlamed() {
        Scenario scenario = analysedScenario(ArchitectureKind::Ring);
        scenario.cluster.workers = 8;
        scenario.cluster.bandwidthBitsPerS = 1e9;
        const double normal = secondsForAllSamples(scenario);
        scenario.cluster.nodes = {{.node = "worker-2", .bandwidthBitsPerS = 1e7}};
        const RunResult run = analysed(scenario);
        QVERIFY(verdictText(verdictIn(run)).starts_with("The slow link of worker 2 costs "));
        COMPARE_WITHIN(verdictIn(run).costSeconds, secondsForAllSamples(scenario) - normal, 0.01);
        double others = 0;
        for (const Rank worker : {0, 1, 3, 4, 5, 6, 7})
            others += run.blame.chargedTo(worker).seconds();
        QVERIFY(others < 0.03 * run.blame.total().seconds());
    }

    void aServersSlowLinkIsNamed() {
        Scenario scenario = analysedScenario(ArchitectureKind::Ps);
        scenario.cluster.nodes = {{.node = "server-0", .latencyS = 0.1}};
        QVERIFY(
            verdictText(verdictIn(analysed(scenario))).starts_with("The slow link of server 0 "));
    }

    /// For 10 s, a step takes 167 ms instead of 27 ms.
    void aCauseThatTookMostOfTheRunIsNamedAfterItsEnd() {
        Scenario scenario = analysedScenario(ArchitectureKind::Ring, {{.worker = 1, .factor = 8}});
        scenario.changes = {{10, "cluster.stragglers", "[]"}};
        const RunVerdict verdict = verdictIn(analysed(scenario));
        COMPARE_WITHIN(
            verdict.earlier.value_or(RunVerdict::EarlierCost()).seconds, 10 * 140.0 / 167, 0.1);
        QVERIFY(
            verdictText(verdict).find(" Before that, the straggler cost 8.") != std::string::npos);
        scenario.changes.front().clusterS = 1;
        QVERIFY(!verdictIn(analysed(scenario)).earlier);
    }

    /// The slowest sets the pace: 60 ms. The worker with 40 ms waits 20 ms for it.
    void theSlowestOfTwoStragglersIsBlamed() {
        const RunResult run = analysed(onInstantLinks(analysedScenario(
            ArchitectureKind::Ring, {{.worker = 1, .factor = 2}, {.worker = 2, .factor = 3}})));
        QCOMPARE(verdictText(verdictIn(run)), "The stragglers cost 2 s of 3 s per epoch.");
        COMPARE_WITHIN(waitedFor(run, 0, WaitCause::Straggler), 100 * 0.04, 1e-3);
        COMPARE_WITHIN(waitedFor(run, 1, WaitCause::Straggler), 100 * 0.02, 1e-3);
        COMPARE_WITHIN(run.blame.chargedTo(2, WaitCause::Straggler).seconds(), 4 + 2 + 4, 0.01);
    }

    /// Computing and the other links take no time, so every wait is one for the slow link.
    void aSlowLinkIsNotBlamedOnItsSenders() {
        for (const auto kind : {ArchitectureKind::Ring, ArchitectureKind::P2p,
                 ArchitectureKind::Tree, ArchitectureKind::RecursiveDoubling}) {
            Scenario scenario = onInstantLinks(analysedScenario(kind));
            scenario.cluster.nodes = {{.node = "worker-2", .bandwidthBitsPerS = 1e7}};
            scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 1e-6};
            const RunResult run = analysed(scenario);
            QVERIFY(run.blame.chargedTo(2).seconds() > 1);
            for (const Rank healthy : {0, 1, 3})
                COMPARE_WITHIN(run.blame.chargedTo(healthy).seconds(), 0, 1e-3);
        }
    }

    /// Eight workers push and pull 53,032 bytes each, at 12.5 MB/s.
    void theServersLinkIsBusyWhileItReceives() {
        Scenario scenario = analysedScenario(ArchitectureKind::Ps);
        scenario.cluster.workers = 8;
        const RunResult run = analysed(scenario);
        const double step = run.end.cluster.seconds() / 50;
        COMPARE_WITHIN(verdictIn(run).serverLinkBusy, 2 * 8 * 53032 / 12.5e6 / step, 0.01);
        COMPARE_WITHIN(verdictIn(run).costSeconds, 25 * (step - 0.02), 1e-4); // by the formula
        QVERIFY(
            verdictText(verdictIn(run)).starts_with("The server's link is busy 79 % of the time"));
    }

    /// Nobody waits, but the run lasts until the straggler has done its own steps.
    void aStragglerCanCostTimeWithoutCausingWaits() {
        Scenario scenario = onInstantLinks(
            analysedScenario(ArchitectureKind::PsAsync, {{.worker = 3, .factor = 2}}));
        scenario.architecture.quota = Quota::PerWorker;
        const RunResult run = analysed(scenario);
        QVERIFY(verdictText(verdictIn(run))
                .starts_with("The straggler costs 1 s of 2 s per epoch. Mean staleness: "));
        COMPARE_WITHIN(waitedFor(run, 0, WaitCause::Straggler), 0, 1e-3);
    }

    /// With equal compute times, workers take turns on the server's link. With unequal ones they
    /// queue there, but only a staleness bound makes them wait for a slower worker.
    void queueingAtAnAsynchronousServerIsNoWaitForAStraggler() {
        Scenario scenario
            = analysedScenario(ArchitectureKind::PsAsync, {{.kind = StragglerKind::VideoLike}});
        const RunResult run = analysed(scenario);
        const RunResult even = analysed(analysedScenario(ArchitectureKind::PsAsync));
        for (const Rank worker : {0, 1, 2, 3}) {
            QCOMPARE(waitedFor(run, worker, WaitCause::Straggler), 0.0);
            QVERIFY(waitedFor(run, worker, WaitCause::Hub)
                > waitedFor(even, worker, WaitCause::Hub) + 0.2);
        }
        scenario.architecture.stalenessBound = 0;
        QVERIFY(waitedFor(analysed(scenario), 0, WaitCause::Straggler) > 0.1);
    }

    void aStalenessBoundThatIsNeverReachedChangesNoCause() {
        Scenario scenario
            = analysedScenario(ArchitectureKind::PsAsync, {{.kind = StragglerKind::VideoLike}});
        const RunResult unbounded = analysed(scenario);
        scenario.architecture.stalenessBound = 1000;
        const RunResult bounded = analysed(scenario);
        for (const Rank worker : {0, 1, 2, 3})
            for (const WaitCause cause : {WaitCause::Straggler, WaitCause::Hub, WaitCause::Link})
                QVERIFY(std::abs(
                            waitedFor(bounded, worker, cause) - waitedFor(unbounded, worker, cause))
                    < 1e-3);
    }

    /// 3.5 gradients per 20 ms, against 4 per 40 ms. The straggler skips every other round.
    void eagerSgdSavesTheStragglersTime() {
        Scenario scenario = onInstantLinks(
            analysedScenario(ArchitectureKind::EagerSolo, {{.worker = 3, .factor = 2}}));
        const RunVerdict verdict = verdictIn(analysed(scenario));
        QCOMPARE(verdict.kind, VerdictKind::EagerSaving);
        COMPARE_WITHIN(verdict.costSeconds, 2 - 200 * 0.02 / 3.5, 0.02);
        COMPARE_WITHIN(verdict.skippedShare, 0.125, 0.01);
    }

    /// (p - 1) / (m + p - 1) of the time, for equal stages.
    void theBubbleHasItsClosedForm() {
        Scenario scenario = onInstantLinks(analysedScenario(ArchitectureKind::Pipeline));
        scenario.architecture.layerTimes = {.equal = true};
        scenario.architecture.microbatches = 5;
        const RunVerdict verdict = verdictIn(analysed(scenario));
        QCOMPARE(verdict.kind, VerdictKind::Bubble);
        COMPARE_WITHIN(verdict.costSeconds / verdict.totalSeconds, 3.0 / 8, 1e-3);
    }

    /// The first of two stages has most of the work, which no number of micro-batches changes.
    void anUnevenSplitIsNotCalledABubble() {
        Scenario scenario = analysedScenario(ArchitectureKind::Ring);
        scenario.architecture.kind = ArchitectureKind::Pipeline;
        scenario.architecture.microbatches = 25;
        scenario.cluster.workers = 2;
        const RunVerdict verdict = verdictIn(analysed(onInstantLinks(scenario)));
        const auto costs = verdict.pipeline.value_or(RunVerdict::PipelineCosts());
        QVERIFY(costs.bubble - costs.unevenSplit < 1.0 / 26);
        QVERIFY(verdictText(verdict).starts_with("The uneven split costs"));
    }

    void anAsynchronousServerIsBusyOnlyIfASecondOneHelps() {
        Scenario scenario = analysedScenario(ArchitectureKind::PsAsync);
        QVERIFY(verdictText(verdictIn(analysed(scenario))).starts_with("Communication costs"));
        scenario.cluster.workers = 16;
        QVERIFY(
            verdictText(verdictIn(analysed(scenario))).starts_with("The server's link is busy"));
    }

    void lateWorkersHelpOnlyIfTheAllreduceTakesTime() {
        const Scenario scenario = withSettings(analysedScenario(ArchitectureKind::EagerSolo),
            {"workers=8",
                R"(cluster.compute={"kind": "uniform", "low_s": 0.005, "high_s": 0.035})"});
        QVERIFY(verdictIn(analysed(scenario)).gainsFromLateWorkers);
        QVERIFY(!verdictIn(analysed(onInstantLinks(scenario))).gainsFromLateWorkers);
    }

    void sideEffectsStandApartFromTheCause() {
        RunVerdict verdict{.kind = VerdictKind::EagerSaving};
        QCOMPARE(verdictSentences(verdict).sideEffects, "");
        verdict.staleShare = 0.5;
        QCOMPARE(verdictSentences(verdict).sideEffects,
            " Of all contributions, 50 % are stale and 0 % are skipped.");
    }

    void aLoneWorkerIsNoStraggler() {
        Scenario scenario = analysedScenario(ArchitectureKind::Ring, {{.worker = 0, .factor = 2}});
        scenario.cluster.workers = 1;
        QCOMPARE(verdictText(verdictIn(analysed(scenario))),
            "A single worker only computes (8 s per epoch).");
    }

    void aTinyStragglerHasATinyShare() {
        Scenario scenario
            = analysedScenario(ArchitectureKind::Tree, {{.worker = 3, .factor = 1.001}});
        scenario.training.epochs = 10; // longer than the simulation without it
        const RunResult run = analysed(scenario);
        for (const Rank worker : {0, 1, 2})
            QVERIFY(waitedFor(run, worker, WaitCause::Straggler) <= 500 * 0.02 * 0.001 + 1e-6);
    }

    void noCauseIsClaimedForAFreeze() {
        Scenario scenario = analysedScenario(ArchitectureKind::Ring);
        scenario.faults = {{.clusterS = 1, .node = "worker-1", .action = FaultAction::Freeze},
            {.clusterS = 3, .node = "worker-1", .action = FaultAction::Resume}};
        const RunResult run = analysed(scenario);
        COMPARE_WITHIN(waitedFor(run, 0, WaitCause::Unexplained), 2, 0.03);
        QCOMPARE(waitedFor(run, 0, WaitCause::Straggler), 0.0);
        QVERIFY(run.blame.chargedTo(1, WaitCause::Unexplained).seconds() > 5.5);
        scenario.faults.clear(); // as if by hand
        QVERIFY(!estimateWithChanges(modelInput(scenario, 5000, 0), run.changes, 2));
    }

    void thePredictionHasTheChangesOfTheRun() {
        const Scenario start = analysedScenario(ArchitectureKind::Ring);
        Scenario scenario = start;
        scenario.faults
            = {{.clusterS = 1, .node = "worker-1", .action = FaultAction::Slow, .factor = 4}};
        scenario.changes = {{3, "cluster.bandwidth_bits_per_s", "1e9"}};
        const RunResult run = analysed(scenario);
        const auto estimate = estimateWithChanges(modelInput(start, 5000, 0), run.changes, 2);
        COMPARE_WITHIN(
            estimate.value_or(EpochEstimate()).epoch.epochSeconds / runMetrics(run).epochSeconds, 1,
            0.02);
    }

    void removingTheCauseSavesWhatTheVerdictSays_data() {
        QTest::addColumn<int>("kind");
        QTest::addColumn<int>("variant");
        for (const Architecture& row : catalog())
            for (const int variant : {0, 1, 2})
                if (isSampled(int(row.kind) + variant, 3))
                    QTest::addRow("%s %d", std::string(row.id).c_str(), variant)
                        << int(row.kind) << variant;
    }

    /// Variant 0 has equal workers, 1 a straggler, and 2 random times.
    void removingTheCauseSavesWhatTheVerdictSays() {
        QFETCH(int, kind);
        QFETCH(int, variant);
        Scenario equal = analysedScenario(ArchitectureKind(kind));
        equal.training.epochs = 4;
        Scenario scenario = equal;
        if (variant == 1)
            scenario.cluster.stragglers = {{.worker = 3, .factor = 3}};
        if (variant == 2)
            scenario.cluster.compute = {
                .kind = ComputeKind::Lognormal, .meanS = equal.cluster.compute.seconds, .cv = 0.8};
        const RunResult run = analysed(scenario);
        const RunVerdict verdict = verdictIn(run);
        const double seconds = secondsForAllSamples(scenario);
        COMPARE_WITHIN(verdict.totalSeconds, seconds, 1e-6);
        if (verdict.stragglerSeconds)
            COMPARE_WITHIN(
                *verdict.stragglerSeconds, seconds - secondsForAllSamples(equal), 0.01 * seconds);
        if (verdict.kind == VerdictKind::Communication)
            COMPARE_WITHIN(verdict.costSeconds, // stragglers are removed first
                secondsForAllSamples(equal) - secondsForAllSamples(onInstantLinks(equal)),
                0.01 * seconds);
        if (verdict.kind == VerdictKind::Communication)
            COMPARE_WITHIN(verdict.communicationShare.value_or(0) * seconds,
                std::max(0.0, seconds - secondsForAllSamples(onInstantLinks(scenario))),
                0.01 * seconds);
        if (verdict.kind == VerdictKind::EagerSaving) {
            scenario.architecture = {};
            COMPARE_WITHIN(
                verdict.costSeconds, secondsForAllSamples(scenario) - seconds, 0.01 * seconds);
        }
        QCOMPARE(
            verdict.stragglerSeconds.has_value(), variant > 0 && !isEager(ArchitectureKind(kind)));

        const RunResult direct = simulate(run.scenario, {.verdict = stepEstimator()});
        QCOMPARE(verdictText(verdictIn(direct)), verdictText(verdict));
        QVERIFY(direct.waits == run.waits);
        Time allWaits;
        for (const NodeAccount& account : run.accounts) {
            const WaitSums& waits = run.waits[std::size_t(account.node)];
            QCOMPARE(std::accumulate(waits.begin(), waits.end(), Time{}).ps, account.wait.ps);
            allWaits += account.wait;
        }
        QCOMPARE(run.blame.total().ps, allWaits.ps);
        for (const Rank normal : {0, 1, 2})
            QVERIFY(variant == 2 || run.blame.chargedTo(normal, WaitCause::Straggler) == Time{});
    }
};

QTEST_GUILESS_MAIN(RunAnalysisTest)
#include "tst_run_analysis.moc"
