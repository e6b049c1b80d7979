// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/price.h"
#include "engine/answer/win_hint.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/workload.h"
#include "engine/setup/architecture_options.h"
#include "engine/setup/model_list.h"

#include <QTest>

using namespace ringside;

class WinHintsTest : public QObject {
    Q_OBJECT

    static ScenarioRequest first() {
        return ScenarioRequest(scenarioFromJson(builtInScenarios().front().text));
    }
    static ScenarioRequest with(const ScenarioRequest& request, const Choice& choice) {
        const Scenario shown = request.adapted().scenario;
        Scenario edited = shown;
        choice.apply(edited);
        return request.withEdit(shown, edited);
    }
    static ScenarioRequest withStraggler() {
        const ScenarioRequest eight = first().withWorkers(8);
        return with(eight, stragglerChoices(eight.scenario()).at(2));
    }
    static ComparedSetup choosing(const ScenarioRequest& start, ArchitectureKind kind) {
        const ScenarioRequest from
            = start.architecture() == kind ? start.withArchitecture(ArchitectureKind::Ps) : start;
        return afterChoice(ComparedSetup(from), from.withArchitecture(kind));
    }

    static Scenario vggOnFourServers(const std::string& overlap) {
        const auto& all = builtInScenarios();
        const ScenarioRequest request(
            scenarioFromJson(std::ranges::find(all, "vgg-16", &BuiltInScenario::name)->text));
        return withSettings(
            request.withWorkers(4).withArchitecture(ArchitectureKind::Ps).adapted().scenario,
            {"cluster.gpus_per_node=null", "servers=4", "bandwidth=2G", "latency=44us",
                "overlap=" + overlap});
    }

    static QString conditionAgainst(ArchitectureKind rival, const Scenario& scenario) {
        const ScenarioRequest request(scenario);
        const ComparedSetup setup(request, {.chosen = request.withArchitecture(rival)});
        return winHint(setup, directAnswerEstimator()).condition;
    }

    /// Returns whether the setup wins, or offers a click.
    static bool winsOrOffers(const ComparedSetup& setup) {
        if (!setup.baseline)
            return false;
        const AnswerEstimator estimate = directAnswerEstimator();
        const auto wins = [&](const Scenario& own, const Scenario& other) {
            return estimate(modelInput(own, 0)).wholeEpochSeconds()
                <= 0.9 * estimate(modelInput(other, 0)).wholeEpochSeconds();
        };
        const Scenario& before = setup.baseline->scenario;
        const std::optional<WinOffer> offer = winHint(setup, estimate).offer;
        if (!offer)
            return wins(setup.scenario, before)
                || peakWorkerMemory(setup.scenario).total()
                <= 0.9 * peakWorkerMemory(before).total();
        Scenario own = offer->setup.scenario,
                 other = offer->setup.baseline.value_or(Baseline()).scenario;
        const QByteArray name
            = architecture(own.architecture.kind).id.data() + (": " + offer->text).toUtf8();
        [&] {
            QVERIFY2(other.architecture.kind == before.architecture.kind && wins(own, other), name);
            if (!supports(own, Capability::Training)) {
                QVERIFY2(
                    networkSpeed(own.cluster).latencyS == networkSpeed(before.cluster).latencyS,
                    name);
                if (own.cluster.workers > before.cluster.workers) // that is the whole change
                    return;
            }
            for (Scenario* side : {&own, &other}) { // the workers stay as offered
                setNetworkSpeed(side->cluster, networkSpeed(setup.scenario.cluster));
                side->cluster.stragglers = setup.scenario.cluster.stragglers;
                side->model = setup.scenario.model;
            }
            QVERIFY2(!wins(own, other), name);
        }();
        qInfo("%s", name.data());
        return true;
    }

    static int walk(const ScenarioRequest& start) {
        int count = 0;
        for (const Architecture& row : catalog()) {
            if (!suitsWorkload(row.kind, start.scenario()))
                continue;
            const ComparedSetup setup = choosing(start, row.kind);
            count += winsOrOffers(setup) ? 1 : 0;
            for (const ArchitectureOption& option : mainOptions(setup.scenario))
                for (const Choice& choice : option.choices)
                    if (row.kind == ArchitectureKind::Ring || row.trigger == Trigger::Quorum)
                        winsOrOffers(afterChoice(setup, with(setup.request, choice)));
        }
        return count;
    }

private slots:
    void everyArchitectureWinsFromTheFirstRun() { QCOMPARE(walk(first()), 17); }
    /// All but the ring, which is compared with solo, and tensor parallelism.
    void offersWinWithAStraggler() {
        QCOMPARE(walk(withStraggler().withArchitecture(ArchitectureKind::EagerSolo)), 15);
    }
    /// The techniques against latency lose to a ring that keeps its nodes and its overlap.
    void offersWinForResNet() {
        const ModelList models(first());
        QCOMPARE(walk(models.choose(static_cast<int>(models.mlpCount()))), 8);
    }

    void aPipelineThatLosesThroughLatencySaysSo() {
        const ScenarioRequest eight = first().withWorkers(8);
        const auto factsAt = [&eight](double latency) {
            const Choice link{{}, [latency](Scenario& one) {
                                  one.cluster.bandwidthBitsPerS = 1e7;
                                  one.cluster.latencyS = latency;
                              }};
            return simulatedFacts(choosing(with(eight, link), ArchitectureKind::Pipeline), false);
        };
        const AnswerFacts slow = factsAt(5e-3), fast = factsAt(1e-6);
        QVERIFY(slow.own.value > slow.other.value && fast.own.value < fast.other.value);
        QCOMPARE(makeAnswer(slow).mainReason().part, StepPart::Latency);
    }

    void recomputationSaysWhenItWins() {
        const ScenarioRequest pipeline = first().withArchitecture(ArchitectureKind::Pipeline);
        const Choice full{{}, [](Scenario& one) { one.training.recompute = Recompute::Full; }};
        const ComparedSetup setup = afterChoice(ComparedSetup(pipeline), with(pipeline, full));
        QVERIFY(simulatedFacts(setup, false).hint.condition.startsWith("Wins when activations"));
        QVERIFY(planPrice(pipeline.adapted().scenario, setup.scenario)
                .text.startsWith("Memory per worker"));
    }

    void aBoundedServerDoesNotPromiseToAvoidSlowWorkers() {
        const auto conditionWith = [](Step bound) {
            Scenario scenario
                = first().withArchitecture(ArchitectureKind::PsAsync).adapted().scenario;
            scenario.cluster.stragglers = {{.worker = 3, .factor = 4}};
            scenario.cluster.bandwidthBitsPerS = 1e11;
            scenario.architecture.stalenessBound = bound;
            return conditionAgainst(ArchitectureKind::Ps, scenario);
        };
        QCOMPARE(conditionWith(0),
            "With a staleness bound of 0, every step waits for the slowest worker.");
        QCOMPARE(conditionWith(2),
            "With a staleness bound, it wins when different workers are slow in different steps.");
    }

    void overlapOnSeveralServersIsTheCause() {
        const ScenarioRequest overlapped(vggOnFourServers("within_step"));
        const ComparedSetup setup(
            overlapped, {.chosen = ScenarioRequest(vggOnFourServers("none"))});
        QCOMPARE(
            makeAnswer(simulatedFacts(setup, false)).mainReason().mechanism, Mechanism::Overlap);
    }

    void aSmallerBatchCostsCommunication() {
        const Scenario usual = first().scenario();
        const ComparedSetup setup = afterChoice(
            ComparedSetup(first()), first().withEdit(usual, withBatchPerWorker(usual, 5)));
        QCOMPARE(makeAnswer(simulatedFacts(setup, false)).cause,
            "An epoch has 250 steps instead of 50 for the same computation, and each adds 6.96 ms "
            "of communication.");
    }

    void theCauseNamesWhatDiffers() {
        using enum ArchitectureKind;
        const auto causeOf = [](const ScenarioRequest& start, ArchitectureKind kind) {
            return makeAnswer(simulatedFacts(choosing(start, kind), false)).cause;
        };
        QCOMPARE(causeOf(first().withWorkers(8), HalvingDoubling),
            "A step has 6 hops instead of 14, saving 20 ms per epoch.");
        QCOMPARE(
            causeOf(withStraggler(), EagerSolo), "Nobody waits for W3, saving 1.42 s per epoch.");
        QVERIFY(causeOf(first().withWorkers(8), Ps)
                .startsWith("All gradients cross the server's link: 424 kB per step instead of a "
                            "worker's 92.8 kB"));
    }
};

QTEST_GUILESS_MAIN(WinHintsTest)
#include "tst_win_hints.moc"
