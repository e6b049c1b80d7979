// SPDX-License-Identifier: GPL-3.0-or-later
// The formulas of pipeline and tensor parallelism, ZeRO and gradient accumulation against the
// simulator.
#include "engine/prediction/epoch_estimate.h"
#include "engine/prediction/estimator.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/validation/split_validation.h"
#include "engine/simulated/simulate.h"
#include "engine/theory/coverage.h"
#include "engine/theory/pipeline_bubble.h"
#include "engine/theory/units.h"
#include "tests/support/tier.h"

#include <QTest>

#include <algorithm>
#include <cmath>
#include <map>
#include <random>

using namespace ringside;
using enum PipelineSchedule;

namespace {

constexpr Step steps = 6;
constexpr std::int64_t samples = 1'000'000;
constexpr double freeBandwidth = 1e13;

/// The textbook pipeline: equal layers of width 64, b = 96 and t_c = 96 ms.
Scenario textbook(PipelineSchedule schedule, int stages = 4, int microbatches = 8) {
    Scenario scenario;
    scenario.architecture = {.kind = ArchitectureKind::Pipeline,
        .microbatches = microbatches,
        .schedule = schedule,
        .layerTimes = {.equal = true}};
    scenario.model.layers.assign(2 * static_cast<std::size_t>(stages) + 1, 64);
    scenario.cluster.workers = stages;
    scenario.cluster.bandwidthBitsPerS = freeBandwidth;
    scenario.cluster.latencyS = 0;
    scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.096};
    scenario.data = {.source = DataSource::Idx, .path = "unused", .samples = samples};
    scenario.training.batch = 96;
    scenario.training.steps = steps;
    return scenario;
}

theory::Constants constantsFor(const Scenario& scenario) {
    return theory::constantsOf(scenario, samples, scenario.cluster.compute.seconds);
}
double formulaStep(const Scenario& scenario) {
    return theory::stepSeconds(scenario.architecture.kind, constantsFor(scenario));
}
RunResult simulated(const Scenario& scenario) {
    return simulate(scenario, {.causes = false});
}
double simulatedStep(const Scenario& scenario) {
    return simulated(scenario).end.cluster.seconds() / steps;
}
bool isNear(double value, double expected, double tolerance = 1e-6) {
    return std::abs(value - expected) <= tolerance * expected;
}
QByteArray described(const Scenario& scenario) {
    return QStringLiteral("formula %1, simulated %2: %3")
        .arg(formulaStep(scenario), 0, 'g', 12)
        .arg(simulatedStep(scenario), 0, 'g', 12)
        .arg(QString::fromStdString(scenarioToText(scenario, -1)))
        .toUtf8();
}

Scenario randomSplit(std::mt19937& random) {
    const auto pick = [&]<typename Value>(std::initializer_list<Value> values) {
        return values.begin()[random() % values.size()];
    };
    const int stages = pick({1, 2, 3, 4, 6}), ranks = pick({1, 1, 2, 3, 4}),
              replicas = pick({1, 1, 2, 3});
    Scenario scenario = textbook(
        pick({GPipe, OneFOneB, ZeroBubbleH1, Interleaved}), stages, pick({1, 2, 3, 4, 6, 8, 12}));
    ArchitectureSettings& settings = scenario.architecture;
    if (stages == 1 && pick({false, true}))
        settings.kind = ArchitectureKind::Tensor;
    settings.tensorParallel = ranks;
    settings.dataParallel = replicas;
    settings.layerTimes.equal = pick({false, true, true});
    const int layers = stages * pick({2, 4}) + pick({0, 0, 0, 2});
    scenario.model.layers.assign(static_cast<std::size_t>(layers) + 1, 48);
    if (pick({false, false, true}))
        for (int& width : scenario.model.layers)
            width = pick({10, 24, 48, 100, 196});
    ClusterSettings& cluster = scenario.cluster;
    cluster.workers = stages * ranks * replicas;
    cluster.bandwidthBitsPerS = pick({1e7, 1e8, 1e9, 1e10, freeBandwidth});
    cluster.latencyS = pick({0.0, 1e-5, 1e-4, 2e-3});
    cluster.sharing = pick({Sharing::Fair, Sharing::Fifo});
    cluster.racks = pick({1, 1, 1, stages, stages * replicas, cluster.workers % 2 == 0 ? 2 : 1});
    cluster.betweenRacks = {pick({1e8, 1e10}), pick({1e-4, 1e-3}), pick({false, true})};
    return scenario;
}

/// Time and memory of a data-parallel run equal their closed forms.
void compareExactly(const Scenario& scenario) {
    const ArchitectureKind kind = scenario.architecture.kind;
    const RunResult run = simulated(scenario);
    const auto seconds = theory::runSeconds(kind, constantsFor(scenario), steps);
    QVERIFY2(isNear(seconds.value_or(0), run.end.cluster.seconds()), described(scenario));
    const theory::Memory memory = theory::memoryOf(kind, constantsFor(scenario));
    QVERIFY2(isNear(memory.heldBytes, run.accounts.front().memoryHeld.value), described(scenario));
    QVERIFY2(isNear(memory.peakBytes, run.accounts.front().memoryPeak.value), described(scenario));
}

Scenario dataParallel(ArchitectureKind kind, int workers) {
    Scenario scenario = textbook(GPipe);
    scenario.architecture = {.kind = kind};
    scenario.cluster.workers = workers;
    scenario.cluster.gradientBytes = 1.2e6;
    scenario.cluster.bandwidthBitsPerS = 2e8;
    scenario.cluster.latencyS = 3e-4;
    scenario.cluster.sharing = Sharing::Fifo;
    scenario.architecture.units.listed
        = {{0.2, 0.1, 0.15}, {0.3, 0.1, 0.1}, {0.1, 0.05, 0.2}, {0.4, 0.1, 0.2}};
    return scenario;
}

} // namespace

class ModelParallelTheory : public QObject {
    Q_OBJECT
private slots:
    void textbookStepTimes() {
        const std::tuple<PipelineSchedule, double, double> rows[]{{GPipe, 33, 37.5},
            {OneFOneB, 33, 44.9}, {ZeroBubbleH1, 27, 36.9}, {Interleaved, 28.5, 39.9}};
        for (const auto& [schedule, freeMs, slowMs] : rows) {
            Scenario scenario = textbook(schedule);
            QVERIFY2(isNear(simulatedStep(scenario), freeMs / 1000, 1e-5), described(scenario));
            QVERIFY2(isNear(formulaStep(scenario), freeMs / 1000, 1e-5), described(scenario));
            scenario.cluster.bandwidthBitsPerS = 1e8;
            scenario.cluster.latencyS = 5e-4;
            QVERIFY2(std::abs(1000 * simulatedStep(scenario) - slowMs) < 0.05, described(scenario));
            const EpochEstimate estimate = estimateEpoch(modelInput(scenario, samples, 0));
            QCOMPARE(estimate.source == EstimateSource::Formula, schedule == GPipe);
            QVERIFY(std::abs(1000 * estimate.stepSeconds - slowMs) < 0.05);
            QVERIFY(isNear(estimate.samplesPerSecond, 96 / estimate.stepSeconds, 1e-3));
            QVERIFY(isNear(estimate.scalingEfficiency, 0.024 / estimate.stepSeconds, 1e-3));
        }
    }

    void idealBubbleEqualsTheSimulatedIdleTime() {
        for (const PipelineSchedule schedule : {GPipe, OneFOneB, ZeroBubbleH1, Interleaved}) {
            int compared = 0;
            for (int stages = 1; stages <= 6; ++stages)
                for (const int microbatches : {1, 2, 3, 4, 6, 12})
                    if (const Scenario scenario = textbook(schedule, stages, microbatches);
                        hasValidSplit(scenario)) {
                        const double idle = 1 - 0.096 / stages / simulatedStep(scenario);
                        QVERIFY2(
                            std::abs(theory::idealBubbleFraction(gridOf(scenario)) - idle) < 1e-5,
                            described(scenario));
                        ++compared;
                    }
            QVERIFY(compared > 0);
        }
    }

    void randomSplitsAgreeWhereTheFormulaClaimsTo() {
        std::mt19937 random(39); // NOLINT(cert-msc51-cpp): the cases must be repeatable
        std::map<QString, int> counts;
        const int splits = byTier(600, 1200, 3000);
        for (int i = 0; i < splits; ++i) {
            const Scenario scenario = randomSplit(random);
            if (!validate(scenario).empty())
                continue;
            const ArchitectureKind kind = scenario.architecture.kind;
            const theory::Constants constants = constantsFor(scenario);
            const theory::Prediction prediction = theory::predict(kind, constants);
            QVERIFY(!prediction.corrected.terms.empty());
            for (const theory::Term& term : prediction.corrected.terms)
                QCOMPARE(theory::unitOf(term.symbol, theory::Notation::ModelParallel),
                    theory::secondsPerEpoch);
            if (!theory::formulaLimit(scenario, constants).empty())
                continue;
            const RunResult run = simulated(scenario);
            const double seconds = run.end.cluster.seconds();
            const auto exact = theory::runSeconds(kind, constants, steps);
            ++counts[exact ? "exact" : "covered"];
            QVERIFY2(isNear(exact.value_or(steps * formulaStep(scenario)), seconds,
                         exact ? 1e-6 : theory::coverageTolerance),
                described(scenario));
            const auto sent = [](const NodeAccount& account) { return account.bytesSent.value; };
            QVERIFY2(isNear(steps * prediction.bytesPerStepWorker,
                         sent(std::ranges::max(run.accounts, {}, sent)), 0.01),
                described(scenario));
        }
        qInfo() << "exact:" << counts["exact"] << "covered:" << counts["covered"];
        QVERIFY(counts["exact"] > splits / 30 && counts["covered"] > splits / 30);
    }

    void oneFOneBIsALowerBound() {
        for (const double bandwidth : {1e6, 1e7, 1e8, freeBandwidth})
            for (int stages = 2; stages <= 6; ++stages)
                for (const int microbatches : {1, 3, 4, 12}) {
                    Scenario scenario = textbook(OneFOneB, stages, microbatches);
                    scenario.cluster.bandwidthBitsPerS = bandwidth;
                    scenario.cluster.latencyS = 1e-3;
                    const double ratio = simulatedStep(scenario) / formulaStep(scenario);
                    QVERIFY2(ratio > 1 - 1e-6, described(scenario));
                    QVERIFY2(bandwidth < freeBandwidth || ratio < 1 + 1e-5, described(scenario));
                }
    }

    void stragglersAreSimulated() {
        Scenario scenario = textbook(GPipe);
        scenario.cluster.stragglers = {{.worker = 2, .factor = 3}};
        QVERIFY(!theory::runSeconds(ArchitectureKind::Pipeline, constantsFor(scenario), steps));
        const EpochEstimate estimate = estimateEpoch(modelInput(scenario, samples, 0));
        QCOMPARE(estimate.source, EstimateSource::Simulation);
        QVERIFY(isNear(estimate.stepSeconds, simulatedStep(scenario)));
    }

    void scalingKeepsTheReplicas() {
        Scenario scenario = textbook(OneFOneB); // 8 layers
        scenario.architecture.dataParallel = 2;
        const auto stagesWith = [&](int workers) {
            const auto variant = scalingVariant(scenario, ArchitectureKind::Pipeline, workers);
            return variant && replicaCount(*variant) == 2 ? gridOf(*variant).stages : 0;
        };
        QCOMPARE(stagesWith(16), 8);
        QCOMPARE(stagesWith(3), 0);
        QCOMPARE(stagesWith(32), 0);
        scenario.cluster.workers = 32;
        QVERIFY(!constantsFor(scenario).caveats.empty());
        QVERIFY(formulaStep(scenario) > 0);
    }

    void zeroStagesEqualTheSimulator() {
        for (const int stage : {1, 2, 3})
            for (const int batches : {1, 3})
                for (const int workers : {1, 2, 5})
                    for (int options = 0; options < 8; ++options) {
                        Scenario scenario = dataParallel(ArchitectureKind::Sharded, workers);
                        scenario.architecture.zeroStage = stage;
                        scenario.training.accumulationSteps = batches;
                        scenario.training.optimizer
                            = options % 2 ? Optimizer::Adam : Optimizer::Sgd;
                        scenario.architecture.reshardAfterForward = options / 2 % 2 == 0;
                        if (options / 4 > 0)
                            scenario.architecture.overlap = Overlap::WithinStep;
                        if (validate(scenario).empty())
                            compareExactly(scenario);
                    }
    }

    void adamBytesPerParameter() {
        Scenario scenario = dataParallel(ArchitectureKind::Sharded, 8);
        scenario.training.optimizer = Optimizer::Adam;
        for (const auto& [stage, bytes] :
            {std::pair{1, 8 + 8 / 8.0}, {2, 4 + 12 / 8.0}, {3, 16 / 8.0}}) {
            scenario.architecture.zeroStage = stage;
            QCOMPARE(theory::memoryOf(ArchitectureKind::Sharded, constantsFor(scenario)).heldBytes,
                bytes * gradientBytes(scenario) / 4);
        }
    }

    void accumulationEqualsTheSimulator() {
        int compared = 0;
        for (const Architecture& row : catalog())
            for (const Overlap overlap :
                {Overlap::None, Overlap::WithinStep, Overlap::AcrossSteps}) {
                Scenario scenario = dataParallel(row.kind, 4);
                scenario.architecture.overlap = overlap;
                scenario.training.accumulationSteps = 3;
                scenario.training.optimizer = Optimizer::Adam;
                if (!validate(scenario).empty()
                    || !theory::runSeconds(row.kind, constantsFor(scenario), steps))
                    continue;
                compareExactly(scenario);
                QVERIFY(
                    isNear(theory::predict(row.kind, constantsFor(scenario)).throughputSamplesPerS,
                        4 * 3 * 96 / formulaStep(scenario)));
                ++compared;
            }
        QVERIFY(compared >= 12);
    }
};

QTEST_GUILESS_MAIN(ModelParallelTheory)
#include "tst_model_parallel_theory.moc"
