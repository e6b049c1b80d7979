// SPDX-License-Identifier: GPL-3.0-or-later
// Pipeline and tensor parallelism: times against an independent reference, weights against one
// process.
#include "engine/results/snapshot_book.h"
#include "engine/scenario/partition/memory_footprint.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/validation/split_validation.h"
#include "engine/sim/simulation.h"
#include "engine/trace/pass_timeline.h"
#include "tests/strategies/golden_problem.h"
#include "tests/support/trace_list.h"

#include <QtTest>

#include <random>

using namespace ringside;

namespace {

struct Split {
    int replicas, stages, tensorRanks, microbatches;
    PipelineSchedule schedule = PipelineSchedule::OneFOneB;
};

Scenario splitScenario(const Split& split) {
    Scenario scenario;
    scenario.architecture.kind = ArchitectureKind::Pipeline;
    scenario.architecture.dataParallel = split.replicas;
    scenario.architecture.tensorParallel = split.tensorRanks;
    scenario.architecture.microbatches = split.microbatches;
    scenario.architecture.schedule = split.schedule;
    scenario.cluster.workers = split.replicas * split.stages * split.tensorRanks;
    scenario.cluster.compute.kind = ComputeKind::Fixed;
    scenario.cluster.compute.seconds = 0.096;
    scenario.model.layers = {196, 29, 16, 23, 12, 17, 20, 13, 10}; // no even tensor split
    scenario.model.activation = Activation::Tanh;
    scenario.training.batch = 24;
    scenario.training.steps = 20;
    scenario.training.learningRate = 0.02;
    scenario.training.momentum = 0.9;
    return scenario;
}

class WeightsTrace : public TraceList {
public:
    explicit WeightsTrace(const Scenario& scenario)
        : m_book(scenario) { }
    void snapshot(const Snapshot& part) override {
        if (auto whole = m_book.add(part))
            weights = std::move(whole->weights);
    }
    std::vector<float> weights;

private:
    SnapshotBook m_book;
};

std::vector<float> trainedWeights(const Scenario& scenario) {
    const auto data = loadData(scenario, Part::Train);
    WeightsTrace trace(scenario);
    Simulation(scenario, planOf(scenario, data->samples, 0), data, trace).run();
    return trace.weights;
}

/// The whole network on the global batch, without any strategy.
std::vector<float> singleProcessWeights(const Scenario& scenario) {
    const auto data = loadData(scenario, Part::Train);
    const auto batch = static_cast<int>(globalBatch(scenario));
    nn::Mlp network(networkShape(scenario), batch);
    Sampler sampler(data->samples, 1, batch, scenario.seed);
    std::vector<float> weights = initialWeights(scenario);
    std::vector<float> gradient(weights.size()), velocity(weights.size());
    Rows rows;
    for (Step step = 0; step < totalSteps(scenario, data->samples); ++step) {
        data->gather(sampler.batch(step, 0), rows);
        network.gradient(weights, {batch, rows.inputs, rows.labels, rows.targets}, gradient);
        nn::sgdStep(weights, gradient, 1, velocity,
            {float(scenario.training.learningRate), float(scenario.training.momentum)});
    }
    return weights;
}

double largestDifference(const std::vector<float>& a, const std::vector<float>& b) {
    double largest = a.size() == b.size() && !a.empty() ? 0 : INFINITY;
    for (std::size_t i = 0; i < std::min(a.size(), b.size()); ++i)
        largest
            = std::max(largest, std::isnan(a[i] - b[i]) ? INFINITY : double(std::abs(a[i] - b[i])));
    return largest;
}

std::vector<NodeAccount> timed(const Scenario& scenario, TraceList& trace) {
    Simulation simulation(scenario, planOf(scenario, 5000, 0), nullptr, trace);
    simulation.run();
    return simulation.accounts();
}

Time finishOf(const std::vector<NodeAccount>& accounts) {
    return std::ranges::max(accounts, {}, &NodeAccount::finish).finish;
}

Scenario randomScenario(std::mt19937& random) {
    const auto between
        = [&](int low, int high) { return low + int(random() % unsigned(high - low + 1)); };
    Scenario scenario = splitScenario({between(1, 3), between(1, 5), between(1, 3), between(1, 12),
        PipelineSchedule(between(0, 3))});
    if (between(0, 3) == 0)
        scenario.architecture.kind = ArchitectureKind::Tensor;
    scenario.architecture.virtualStages = between(1, 3);
    scenario.cluster.workers += between(0, 3) == 0 ? 1 : 0;
    scenario.model.layers.assign(std::size_t(between(3, 14)), between(2, 9));
    scenario.model.layers.front() = 196;
    scenario.model.layers.back() = 10;
    if (between(0, 3) == 0)
        scenario.architecture.stageLayers = StageLayers{{between(1, 4), between(1, 4)}};
    scenario.training.steps = 2;
    return scenario;
}

constexpr std::array allSchedules{PipelineSchedule::GPipe, PipelineSchedule::OneFOneB,
    PipelineSchedule::Interleaved, PipelineSchedule::ZeroBubbleH1};

} // namespace

class ModelParallel : public QObject {
    Q_OBJECT
private slots:
    void recomputationKeepsEveryBit() {
        using enum PipelineSchedule;
        for (const Split& split : {Split{1, 1, 1, 1}, {2, 2, 1, 4}, {1, 2, 1, 3, GPipe},
                 {1, 2, 1, 4, Interleaved}, {1, 1, 3, 2}, {2, 2, 2, 4}}) {
            Scenario scenario = splitScenario(split);
            scenario.training.steps = 5;
            const std::vector<float> stored = trainedWeights(scenario);
            scenario.training.recompute = Recompute::Full;
            for (const std::optional<int> layers :
                {std::optional<int>(), std::optional(1), std::optional(3), std::optional(8)}) {
                scenario.training.recomputeLayers = layers;
                QCOMPARE(largestDifference(trainedWeights(scenario), stored), 0.0);
            }
        }
    }

    /// A stage of n layers with f micro-batches in flight stores f n/c + c - 1 inputs, not f n.
    void recomputationHasItsClosedForms() {
        constexpr int stages = 2, layers = 12, microbatches = 4, width = 196;
        for (const int segment : {1, 2, 3, 4, 12}) {
            Scenario scenario = splitScenario({1, stages, 1, microbatches});
            scenario.model.layers.assign(stages * layers + 1, width);
            scenario.architecture.layerTimes.equal = true;
            scenario.training.steps = 1;
            scenario.training.recompute = Recompute::Full;
            scenario.training.recomputeLayers = segment;
            TraceList trace;
            for (const NodeAccount& account : timed(scenario, trace)) {
                const int inputs = (stages - account.node) * (layers / segment) + segment - 1;
                QCOMPARE(account.activationPeak.value, 4.0 * 24 / microbatches * width * inputs);
                QCOMPARE(memoryFootprint(scenario, account.node).activations,
                    account.activationPeak.value);
                QVERIFY(std::abs(account.compute.seconds() - 0.096 / stages * 4 / 3) < 1e-9);
            }
        }
    }

    void matchesTheReference() {
        const nlohmann::json cases = golden("model_parallel");
        QCOMPARE(cases.size(), 12U);
        for (const nlohmann::json& one : cases) {
            const std::string name = one["name"];
            const nlohmann::json& expected = one["expect"];
            TraceList trace;
            const auto accounts = timed(scenarioFromJson(one["scenario"].dump()), trace);
            QVERIFY2(std::abs(finishOf(accounts).seconds() - double(expected["cluster_s"])) < 1e-9,
                name.c_str());
            for (std::size_t rank = 0; rank < accounts.size(); ++rank) {
                QCOMPARE(accounts[rank].bytesSent.value, double(expected["bytes_sent"][rank]));
                QCOMPARE(accounts[rank].peakMicrobatches,
                    std::int64_t(expected["peak_microbatches"][rank]));
            }
        }
    }

    void learnsLikeOneProcess() {
        double largest = 0;
        for (const PipelineSchedule schedule : allSchedules)
            for (Split split : {Split{1, 4, 1, 8}, {3, 2, 1, 4}, {1, 2, 3, 2}, {2, 2, 2, 6}}) {
                split.schedule = schedule;
                const Scenario scenario = splitScenario(split);
                QVERIFY(validate(scenario).empty());
                largest = std::max(largest,
                    largestDifference(trainedWeights(scenario), singleProcessWeights(scenario)));
            }
        for (const Activation activation : {Activation::Relu, Activation::Sigmoid})
            for (const Loss loss : {Loss::Softmax, Loss::MeanSquaredError}) {
                Scenario scenario = splitScenario({2, 1, 4, 1});
                scenario.architecture.kind = ArchitectureKind::Tensor;
                scenario.model.activation = activation;
                scenario.model.loss = loss;
                largest = std::max(largest,
                    largestDifference(trainedWeights(scenario), singleProcessWeights(scenario)));
            }
        qInfo("largest difference after 20 steps: %.2g", largest);
        QVERIFY(largest < 1e-5);
    }

    void bitsDependOnNeitherScheduleNorStages() {
        const std::vector<float> oneStage = trainedWeights(splitScenario({2, 1, 2, 4}));
        for (const PipelineSchedule schedule : allSchedules)
            QVERIFY(trainedWeights(splitScenario({2, 2, 2, 4, schedule})) == oneStage);
    }

    void oneStageIsARing() {
        Scenario pipeline = splitScenario({5, 1, 1, 1}), ring = pipeline;
        ring.architecture.kind = ArchitectureKind::Ring;
        TraceList a, b;
        const auto first = timed(pipeline, a), second = timed(ring, b);
        QVERIFY(std::abs((finishOf(first) - finishOf(second)).seconds()) < 1e-9);
        QCOMPARE(first[3].bytesSent.value, second[3].bytesSent.value);
        QCOMPARE(first[3].activationPeak.value, second[3].activationPeak.value);
    }

    /// 12 samples per micro-batch, two layers of 64 inputs on the second stage.
    void activationMemoryFollowsTheSchedule() {
        const auto peakOf = [](PipelineSchedule schedule) {
            Scenario scenario = splitScenario({1, 4, 1, 8, schedule});
            scenario.model.layers = {196, 64, 64, 64, 64, 64, 64, 64, 10};
            scenario.training.batch = 96;
            TraceList trace;
            return timed(scenario, trace)[1].activationPeak.value / (4 * 12 * 128);
        };
        QCOMPARE(peakOf(PipelineSchedule::GPipe), 8.0);
        QCOMPARE(peakOf(PipelineSchedule::OneFOneB), 3.0);
        QCOMPARE(peakOf(PipelineSchedule::ZeroBubbleH1), 4.0 + 2); // two deferred weight gradients
    }

    void impossibleSplitsNameTheNearestValidOne() {
        const auto errorOf = [](const Split& split, int workers) {
            Scenario scenario = splitScenario(split);
            scenario.cluster.workers = workers;
            const std::vector<Fault> errors = validate(scenario);
            return errors.size() == 1
                ? QString::fromStdString(errors[0].path + ": " + errors[0].sentence)
                : QString();
        };
        QCOMPARE(errorOf({1, 4, 1, 5}, 4),
            "architecture.microbatches: a batch of 24 samples cannot be split evenly into 5 "
            "micro-batches. The nearest valid split has microbatches 4");
        QVERIFY(errorOf({3, 2, 1, 4}, 8).endsWith("has data_parallel 2"));
        QVERIFY(errorOf({1, 16, 1, 4}, 16).endsWith("has data_parallel 2"));
        QVERIFY(
            errorOf({1, 4, 1, 6, PipelineSchedule::Interleaved}, 4).endsWith("has microbatches 4"));
        QVERIFY(
            errorOf({1, 1, 1, 4, PipelineSchedule::Interleaved}, 1).endsWith("has schedule 1f1b"));
        QVERIFY(errorOf({1, 1, 14, 1}, 14).startsWith("model.layers[7]: 13 hidden units"));
    }

    void anImpossibleSplitNeverRuns() {
        QVERIFY_THROWS_EXCEPTION(ScenarioError, planOf(splitScenario({1, 4, 1, 7}), 5000, 0));
    }

    void theNearestSplitRunsAsScheduled() {
        std::mt19937 random(39);
        for (int trial = 0; trial < 300; ++trial) {
            const Scenario scenario = withNearestValidSplit(randomScenario(random));
            QVERIFY2(validate(scenario).empty(), scenarioToText(scenario).c_str());
            QCOMPARE(scenarioFromJson(scenarioToText(scenario)), scenario);
            TraceList trace;
            const ModelPartition partition(scenario);
            std::int64_t parameters = 0;
            for (const NodeAccount& account : timed(scenario, trace)) {
                const MemoryFootprint memory = memoryFootprint(scenario, account.node);
                QCOMPARE(account.activationPeak.value, memory.activations);
                QCOMPARE(account.memoryPeak.value, memory.modelState());
                parameters += partition.parametersOf(account.node);
            }
            QCOMPARE(parameters, parameterCount(scenario.model.layers) * replicaCount(scenario));
            std::erase_if(trace.holdings,
                [](const MemoryEvent& row) { return row.node != 0 || row.step != 1; });
            std::vector<PipelinePass> recorded;
            for (const PassSpan& span : passSpans(trace.holdings))
                if (span.pass)
                    recorded.push_back(*span.pass);
            QVERIFY(recorded == stageSchedule(partition.grid(), 0));
            QCOMPARE(trace.holdings.back().activations.value, 0.0);
        }
    }
};

QTEST_GUILESS_MAIN(ModelParallel)
#include "tst_model_parallel.moc"
