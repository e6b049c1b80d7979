// SPDX-License-Identifier: GPL-3.0-or-later
// Every way to ask for an epoch time gives that of a full simulation.
#include "engine/advice/advice.h"
#include "engine/advice/what_if.h"
#include "engine/catalog/catalog.h"
#include "engine/prediction/calculation.h"
#include "engine/prediction/estimator.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "tests/support/numbers.h"
#include "tests/support/tier.h"

#include <QRandomGenerator>
#include <QTest>

using namespace ringside;

namespace {

constexpr std::int64_t datasetSize = 5000;

Scenario firstRunWith(const std::vector<std::string>& settings) {
    return withSettings(
        scenarioFromJson(
            std::ranges::find(builtInScenarios(), "first-run", &BuiltInScenario::name)->text),
        settings);
}

class RandomRuns {
public:
    explicit RandomRuns(quint32 seed)
        : m_random(seed) { }

    /// Longer than the budget for a whole plan, so that no estimate can simulate all of it.
    Scenario next() {
        std::optional<Scenario> resized;
        while (!resized || stepsPerEpoch(*resized, datasetSize) < 1)
            resized = scalingVariant(firstRunWith({}),
                catalog()[m_random.bounded(quint32(catalog().size()))].kind,
                pick({4, 7, 16, 32, 48, 64}));
        Scenario scenario = comparableScenario(*resized);
        scenario.seed = m_random.bounded(1000U);
        scenario.cluster.jitterS = pick({0.0, 0.0, 0.002});
        addStraggler(scenario);
        const double perEpoch
            = transfersPerStep(scenario) * double(stepsPerEpoch(scenario, datasetSize));
        scenario.training.epochs
            = std::clamp(int(1.1 * budget::plannedRun / perEpoch) + 1, 1, 10000);
        const double seconds = scenario.training.epochs
            * formulaEstimate(modelInput(scenario, datasetSize, 0)).epoch.epochSeconds;
        for (int count = m_random.bounded(3); count > 0; --count)
            addChange(scenario, seconds);
        return scenario;
    }

private:
    template <typename Value>
    Value pick(std::initializer_list<Value> values) {
        return values.begin()[m_random.bounded(int(values.size()))];
    }

    void addStraggler(Scenario& scenario) {
        const Straggler none;
        const Straggler chosen = pick({none, Straggler{.worker = 1, .factor = 3},
            Straggler{.kind = StragglerKind::Random, .delayS = 0.03},
            Straggler{.kind = StragglerKind::Bursty, .factor = 3, .probability = 0.01},
            Straggler{.kind = StragglerKind::VideoLike}});
        if (chosen != none)
            scenario.cluster.stragglers = {chosen};
    }

    void addChange(Scenario& scenario, double runSeconds) {
        const double part = 0.1 + 0.8 * m_random.generateDouble();
        const int kind = m_random.bounded(4);
        if (kind == 0)
            scenario.faults.push_back(
                {.step = Step(part * double(totalSteps(scenario, datasetSize))),
                    .node = "worker-3",
                    .action = FaultAction::Slow,
                    .factor = 4});
        else
            scenario.changes.push_back(kind == 1
                    ? PlannedChange{part * runSeconds, "cluster.latency_s", "0.005"}
                    : kind == 2
                    ? PlannedChange{part * runSeconds, "cluster.bandwidth_bits_per_s", "2e7"}
                    : PlannedChange{part * runSeconds, "cluster.stragglers", "[]"});
    }

    QRandomGenerator m_random;
};

} // namespace

class EstimatorTest : public QObject {
    Q_OBJECT
private slots:
    void everyEstimateIsNearTheFullSimulation() {
        QStringList wrong;
        for (const std::uint64_t number : scenarioNumbers(byTier(1, 2, 6))) {
            const auto seed = quint32(number + 1);
            const Scenario scenario = RandomRuns(seed).next();
            const ModelInput input = modelInput(scenario, datasetSize, 0);
            const RunResult run = simulate(scenario, {.causes = false});
            const RunMetrics metrics = runMetrics(run);
            const double predicted = estimateEpoch(input).wholeEpochSeconds();
            const double advised = simulatedEstimate(scenario, 0).wholeEpochSeconds();
            const double afterwards = estimateWithChanges(input, run.changes, metrics.epochs)
                                          .value_or(EpochEstimate())
                                          .wholeEpochSeconds();
            double worst = 0;
            for (const double seconds : {predicted, advised, afterwards})
                worst = std::max(worst, std::abs(seconds / metrics.wholeEpochSeconds - 1));
            const QString line
                = QString::asprintf("seed %u: %s, %d workers, %.1f %% off: %g, %g and %g for %g s",
                    seed, std::string(architecture(scenario.architecture.kind).id).c_str(),
                    scenario.cluster.workers, 100 * worst, predicted, advised, afterwards,
                    metrics.wholeEpochSeconds);
            qInfo().noquote() << line;
            if (worst > 0.05)
                wrong << line;
        }
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
    }

    /// A step takes 20 ms + 126 x (66 us + latency), which is 41 ms before the change and 658 ms
    /// after it.
    void aLateChangeCountsWithItsSteps() {
        const Scenario scenario = firstRunWith({"workers=64", "epochs=1000",
            R"(changes=[{"at":{"cluster_s":61.4},"path":"cluster.latency_s","value":0.005}])"});
        const EpochEstimate estimate = estimateEpoch(modelInput(scenario, datasetSize, 0));
        QCOMPARE(estimate.source, EstimateSource::Formula);
        QCOMPARE(estimate.phases, 2);
        QVERIFY(std::abs(estimate.stepSeconds / ((0.04095 + 0.65835) / 2) - 1) < 0.005);
        QCOMPARE(predictedAdvice({scenario}).epochSeconds, estimate.wholeEpochSeconds());
    }

    void faultsThatWereNotSimulatedMakeItApproximate() {
        const Scenario scenario = firstRunWith({"workers=64", "epochs=1000",
            R"(faults=[{"at":{"cluster_s":60},"node":"worker-1","action":"freeze"},{"at":{"cluster_s":90},"node":"worker-1","action":"resume"}])"});
        const EpochEstimate estimate = estimateEpoch(modelInput(scenario, datasetSize, 0));
        QCOMPARE(estimate.source, EstimateSource::Approximation);
        QVERIFY(estimate.formulaLimit.find("faults") != std::string_view::npos);
    }

    void aLargeClusterSaysHowFarItWasSimulated() {
        const Scenario scenario
            = firstRunWith({"data.samples=512000", "workers=2048", "jitter=2ms"});
        const EpochEstimate estimate = estimateEpoch(modelInput(scenario, 0));
        QCOMPARE(simulatedEstimate(scenario, 0).wholeEpochSeconds(), estimate.wholeEpochSeconds());
        QVERIFY(estimate.simulatedWorkers > 64);
        QCOMPARE(sourceWithExtent(estimate),
            "approximate (from 8 steps of " + std::to_string(estimate.simulatedWorkers)
                + " workers)");
        QVERIFY(estimate.stepSeconds > 4094 * 0.001); // every hop has 1 ms of jitter on average
    }

    void manyChangesHaveABoundedCost() {
        Scenario scenario = firstRunWith({"workers=64", "epochs=5000", "jitter=1ms"});
        for (int change = 1; change <= 200; ++change)
            scenario.changes.push_back(
                {1.0 * change, "cluster.latency_s", std::to_string(change * 1e-6)});
        double transfers = 0;
        const auto counting = [&](const SimulationJob& job) -> std::optional<EpochTime> {
            transfers += transfersPerStep(job.input.scenario) * double(job.maxSteps);
            return std::nullopt;
        };
        QCOMPARE(estimateEpoch(modelInput(scenario, datasetSize, 0), {Effort::Standard, counting})
                     .phases,
            201);
        QVERIFY(transfers > 0 && transfers <= budget::phases + budget::sample);
    }
};

QTEST_GUILESS_MAIN(EstimatorTest)
#include "tst_estimator.moc"
