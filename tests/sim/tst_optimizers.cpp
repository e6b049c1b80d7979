// SPDX-License-Identifier: GPL-3.0-or-later
// Adam, AdamW, the cosine schedule and gradient accumulation. The reference weights come from
// PyTorch; see tests/golden/make_optimizers.py.
#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/model_partition.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/sim/simulation.h"
#include "engine/trace/drift.h"
#include "tests/strategies/golden_problem.h"
#include "tests/support/trace_list.h"

#include <QtTest>

using namespace ringside;
using nlohmann::json;

namespace {

const json& reference() {
    static const json file = golden("optimizers");
    return file;
}

std::shared_ptr<Dataset> referenceData() {
    auto data = std::make_shared<Dataset>();
    data->values = SharedArray(reference()["inputs"].get<std::vector<float>>());
    data->labels = SharedArray(reference()["labels"].get<std::vector<std::int32_t>>());
    data->samples = std::ssize(data->labels);
    data->features = reference()["layers"].front();
    data->classes = reference()["layers"].back();
    return data;
}

/// `layout` is merged into the scenario's JSON. The batch size gives the reference's global batch.
Scenario referenceScenario(const std::string& caseName, const QByteArray& layout) {
    json text{{"seed", reference()["seed"]}, {"model", {{"layers", reference()["layers"]}}},
        {"data", {{"source", "csv"}, {"path", "unused.csv"}}},
        {"cluster", {{"workers", 4}, {"compute", {{"kind", "fixed"}, {"seconds", 0.01}}}}},
        {"training", reference()["cases"][caseName]["training"]}};
    text["training"]["epochs"] = 5;
    text.merge_patch(json::parse(layout.toStdString()));
    Scenario scenario = scenarioFromJson(text.dump());
    scenario.training.batch = reference()["global_batch"].get<int>() / replicaCount(scenario)
        / scenario.training.accumulationSteps;
    return scenario;
}

TraceList trained(
    const Scenario& scenario, const std::shared_ptr<const Dataset>& data = referenceData()) {
    const auto start = std::make_shared<TrainingStart>();
    start->weights = reference()["initial_weights"].get<std::vector<float>>();
    TraceList trace;
    Simulation(scenario, planOf(scenario, data->samples, 0, start), data, trace).run();
    return trace;
}

std::vector<float> finalWeights(const Scenario& scenario, const TraceList& trace) {
    std::vector<float> weights = trace.snapshots.rbegin()->second;
    weights.resize(std::size_t(parameterCount(scenario.model.layers))); // without optimizer state
    return splitsModel(scenario.architecture.kind) ? ModelPartition(scenario).assemble(weights)
                                                   : weights;
}

double maxDifference(const std::vector<float>& a, const std::vector<float>& b) {
    double largest = a.size() == b.size() ? 0 : INFINITY;
    for (std::size_t i = 0; i < std::min(a.size(), b.size()); ++i)
        if (const double difference = std::abs(double(a[i]) - double(b[i]));
            !(difference <= largest))
            largest = std::isnan(difference) ? INFINITY : difference;
    return largest;
}

void addLayouts(std::initializer_list<const char*> layouts) {
    QTest::addColumn<QByteArray>("layout");
    for (const char* layout : layouts)
        QTest::newRow(layout) << QByteArray(layout);
}

Scenario withRestart(Scenario scenario) {
    scenario.architecture.onDeath = OnDeath::Continue;
    PlannedFault restart;
    restart.step = 6;
    restart.node = "worker-1";
    restart.action = FaultAction::Restart;
    scenario.faults = {restart};
    return scenario;
}

bool rejoined(const TraceList& trace) {
    return std::ranges::any_of(trace.steps, [](const StepEvent& row) {
        return row.node == 1 && row.step > 15;
    }) && std::ranges::count(trace.changes, ChangeAction::Restart, &ChangeEvent::action) > 0;
}

} // namespace

class Optimizers : public QObject {
    Q_OBJECT
private slots:
    void equalsPyTorch_data() {
        addLayouts({R"({"cluster":{"workers":1}})", R"({"architecture":{"kind":"ring"}})",
            R"({"architecture":{"kind":"ring","overlap":"within_step"}})",
            R"({"architecture":{"kind":"ring","overlap":"across_steps"}})",
            R"({"architecture":{"kind":"p2p"}})", R"({"architecture":{"kind":"tree"}})",
            R"({"architecture":{"kind":"ps","servers":3}})",
            R"({"architecture":{"kind":"ps","servers":3,"placement":"whole_variables"}})",
            R"({"architecture":{"kind":"sharded","zero_stage":1},"cluster":{"workers":3}})",
            R"({"architecture":{"kind":"sharded","zero_stage":2},"cluster":{"workers":3}})",
            R"({"architecture":{"kind":"sharded","zero_stage":3},"cluster":{"workers":3}})",
            R"({"architecture":{"kind":"sharded","overlap":"within_step"}})",
            R"({"architecture":{"kind":"pipeline"}})",
            R"({"architecture":{"kind":"pipeline","schedule":"zb-h1","data_parallel":2}})",
            R"({"architecture":{"kind":"tensor"}})",
            R"({"architecture":{"kind":"ps-async","servers":2},"cluster":{"workers":1}})",
            R"({"architecture":{"kind":"eager-quorum","quorum":4}})",
            R"({"architecture":{"kind":"local-sgd"},"cluster":{"workers":1}})"});
    }
    void equalsPyTorch() {
        QFETCH(QByteArray, layout);
        double largest = 0;
        for (const auto& [name, expected] : reference()["cases"].items()) {
            Scenario scenario = referenceScenario(name, layout);
            for (int pass = 0; pass < (splitsModel(scenario.architecture.kind) ? 1 : 2); ++pass) {
                const double difference = maxDifference(finalWeights(scenario, trained(scenario)),
                    expected["weights"].get<std::vector<float>>());
                QVERIFY2(difference < 1e-5,
                    qPrintable(
                        QString("%1, pass %2: %3").arg(name.c_str()).arg(pass).arg(difference)));
                largest = std::max(largest, difference);
                scenario.training.batch /= 2;
                scenario.training.accumulationSteps = 2;
            }
        }
        qInfo("largest difference %.2g", largest);
    }

    void accumulationEqualsALargerBatch_data() {
        addLayouts({"{}", R"({"architecture":{"overlap":"within_step","buckets":3}})",
            R"({"architecture":{"overlap":"across_steps"}})", R"({"data":{"deal":"by_class"}})",
            R"({"architecture":{"kind":"sharded","zero_stage":2}})",
            R"({"architecture":{"kind":"gossip"}})"});
    }
    void accumulationEqualsALargerBatch() {
        QFETCH(QByteArray, layout);
        Scenario scenario = referenceScenario("sgd, momentum, cosine", layout);
        const TraceList whole = trained(scenario);
        scenario.training.batch /= 3;
        scenario.training.accumulationSteps = 3;
        const TraceList parts = trained(scenario);
        QVERIFY(maxDifference(finalWeights(scenario, parts), finalWeights(scenario, whole)) < 1e-5);
        QCOMPARE(parts.messages.size(), whole.messages.size());
        QCOMPARE(parts.steps.size(), whole.steps.size());
        const auto meanLoss = [](const TraceList& trace) {
            double sum = 0;
            for (const StepEvent& row : trace.steps)
                sum += double(row.loss);
            return sum / double(trace.steps.size());
        };
        QVERIFY(std::abs(meanLoss(parts) - meanLoss(whole)) < 1e-5);
    }

    void onlyTheLastBatchOverlaps_data() {
        addLayouts({"{}", R"({"architecture":{"overlap":"within_step"}})",
            R"({"architecture":{"kind":"ps","overlap":"within_step"}})",
            R"({"architecture":{"kind":"sharded","zero_stage":2}})"});
    }
    /// Each further batch adds its compute time to a step, and hides no communication.
    void onlyTheLastBatchOverlaps() {
        QFETCH(QByteArray, layout);
        Scenario scenario = referenceScenario("adam", layout);
        scenario.training.steps = 1;
        scenario.cluster.latencyS = 0.002;
        const auto seconds = [&](int batches) {
            scenario.training.accumulationSteps = batches;
            TraceList trace;
            Simulation simulation(scenario, planOf(scenario, 96, 0), nullptr, trace);
            simulation.run();
            return simulation.end().seconds();
        };
        QVERIFY(std::abs(seconds(4) - seconds(1) - 3 * 0.01) < 1e-9);
    }

    void cosineScheduleSpansTheRun() {
        Scenario scenario;
        scenario.training = {.epochs = 3,
            .learningRate = 2,
            .learningRateSchedule = LearningRateSchedule::Cosine,
            .warmupEpochs = 1};
        QCOMPARE(effectiveLearningRate(scenario, 4, 10), 1.0);
        QCOMPARE(effectiveLearningRate(scenario, 10, 10), 2.0);
        QCOMPARE(effectiveLearningRate(scenario, 20, 10), 1.0);
        QCOMPARE(effectiveLearningRate(scenario, 45, 10), 0.0); // eager-SGD can pass the end
        scenario.training.steps = 50;
        QCOMPARE(effectiveLearningRate(scenario, 30, 10), 1.0);
        scenario.training.warmupEpochs = 5;
        QCOMPARE(effectiveLearningRate(scenario, 49, 10), 2.0);
    }

    void aRestartedWorkerGetsAdamsState_data() {
        addLayouts(
            {R"({"architecture":{"kind":"gossip"}})", R"({"architecture":{"kind":"local-sgd"}})",
                R"({"architecture":{"kind":"local-sgd","outer":{"learning_rate":0.7}}})"});
    }
    /// With identical samples all workers follow one path, unless one loses its optimizer state.
    void aRestartedWorkerGetsAdamsState() {
        QFETCH(QByteArray, layout);
        const auto data = referenceData();
        std::vector<float> values(data->values.size());
        for (std::size_t i = 0; i < values.size(); ++i)
            values[i] = data->values[i % std::size_t(data->features)];
        data->values = SharedArray(values);
        data->labels = SharedArray(std::vector<std::int32_t>(data->labels.size()));
        const Scenario scenario = referenceScenario("adam, other constants", layout);
        const TraceList restarted = trained(withRestart(scenario), data);
        QVERIFY(rejoined(restarted));
        const double difference = maxDifference(
            restarted.replicas.at({19, 1}), trained(scenario, data).replicas.at({19, 1}));
        QVERIFY2(difference < 1e-5, qPrintable(QString::number(difference)));
    }

    void eagerReplicasStayEqualAfterARestart() {
        const TraceList trace = trained(withRestart(referenceScenario("adamw",
            R"({"architecture":{"kind":"eager-majority"},"training":{"epoch_by":"rounds"}})")));
        QVERIFY(rejoined(trace));
        QCOMPARE(trace.replicas.at({19, 1}), trace.replicas.at({19, 0}));
    }

    void theStepCountSurvivesSerialization() {
        const TrainingSettings adam{.optimizer = Optimizer::Adam};
        constexpr Step updates = 5'000'000'001;
        OptimizerState state(adam, std::vector<float>(2), updates);
        std::vector<float> weight{1}, gradient{1};
        state.update(weight, gradient, 0.1, 1);
        QCOMPARE(state.serialized().size(), serializedStateSize(adam, 1));
        QCOMPARE(serializedStepCount(state.serialized()), updates + 1);
    }

    void driftIsNotMeasuredWithAdam() {
        Scenario scenario;
        scenario.architecture.kind = ArchitectureKind::EagerSolo;
        QVERIFY(measuresDrift(scenario));
        scenario.training.optimizer = Optimizer::Adam;
        QVERIFY(!measuresDrift(scenario));
    }
};

QTEST_GUILESS_MAIN(Optimizers)
#include "tst_optimizers.moc"
