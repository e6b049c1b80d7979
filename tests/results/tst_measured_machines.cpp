// SPDX-License-Identifier: GPL-3.0-or-later
// Machines whose nodes share a link: against closed forms, and as the model of a measured run.
#include "engine/prediction/estimator.h"
#include "engine/prediction/variant_estimates.h"
#include "engine/record/measured_scenario.h"
#include "engine/record/record.h"
#include "engine/record/recorder.h"
#include "engine/results/result.h"
#include "engine/scenario/cluster/network_as_measured.h"
#include "engine/scenario/cluster/slow_links.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/sim/simulation.h"
#include "engine/simulated/simulate.h"

#include <QTemporaryDir>
#include <QTest>

using namespace ringside;

namespace {

Scenario nativeRoom(const std::string& kind, int workers) {
    return withSettings(Scenario(),
        {"architecture.kind=" + kind, "cluster.workers=" + std::to_string(workers),
            "cluster.emulate=false", "model.layers=[196,1024,10]", "training.steps=8",
            "training.batch=50", "training.epoch_by=rounds"});
}

std::vector<MachineRow> fourMachines() {
    std::vector<MachineRow> machines;
    for (const Rank rank : {0, 1, 2, 3})
        machines.push_back({.name = "pc" + std::to_string(rank + 1),
            .cores = 1,
            .firstNode = rank,
            .lastNode = rank});
    return machines;
}

/// pc2 has 20 Mbit/s, and the others have 100 Mbit/s with some noise.
std::vector<MachineLinkRow> linksWithASlowOne() {
    std::vector<MachineLinkRow> links;
    for (const Rank from : {0, 1, 2, 3})
        for (const Rank to : {(from + 1) % 4, (from + 2) % 4})
            links.push_back(
                {from, to, 1e-4 + 1e-5 * to, from == 1 || to == 1 ? 2e7 : 1e8 - 1e6 * from});
    return links;
}

/// A run file without emulation whose times are those of `actual`. As in earlier releases, it has
/// no measured scenario.
RunResult recordedRun(const QTemporaryDir& folder, const Scenario& native, const Scenario& actual) {
    const std::string path = folder.filePath("run.ringside").toStdString();
    {
        Recorder recorder(path, native, {.cores = 1});
        for (const MachineRow& machine : fourMachines())
            recorder.machine(machine);
        for (const MachineLinkRow& link : linksWithASlowOne())
            recorder.machineLink(link);
        recorder.run({.samples = 1600,
            .stepsPerEpoch = 8,
            .steps = 8,
            .calibratedComputeS = 0.01,
            .linkLatencyS = 1e-4,
            .linkBandwidthBitsPerS = 2e7});
        Simulation simulation(actual, planOf(actual, 1600, 0), nullptr, recorder);
        simulation.run();
        for (const NodeAccount& account : simulation.accounts())
            recorder.account(account);
        EndRow end;
        end.cluster = simulation.end();
        recorder.finish(end);
    }
    return resultFromRecord(path, stepEstimator());
}

Scenario modelOf(const Scenario& native) {
    return measuredScenario(native, fourMachines(), linksWithASlowOne(), std::vector{0.01});
}

} // namespace

class MeasuredMachines : public QObject {
    Q_OBJECT
private slots:
    /// The busiest link carries `models` times the model's size per step.
    void aStepTakesAsLongAsItsBusiestLink_data() {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<int>("workers");
        QTest::addColumn<double>("secondRate");
        QTest::addColumn<double>("models");
        QTest::newRow("4 x 4 gradients leave a machine") << "p2p" << 8 << 1e8 << 16.0;
        QTest::newRow("one worker of a ring uses the link") << "ring" << 8 << 1e8 << 2 * 7 / 8.0;
        QTest::newRow("a ring with a slow link") << "ring" << 8 << 2e7 << 2 * 7 / 8.0;
        QTest::newRow("4 of 7 workers are not with the server") << "ps" << 7 << 1e8 << 8.0;
    }
    void aStepTakesAsLongAsItsBusiestLink() {
        QFETCH(QString, kind);
        QFETCH(int, workers);
        QFETCH(double, secondRate);
        QFETCH(double, models);
        Scenario scenario
            = withNetworkAsMeasured(nativeRoom(kind.toStdString(), workers), 1e-7, 1e8);
        scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 1e-6};
        scenario.cluster.machines = {{.name = "a"}, {.name = "b", .bandwidthBitsPerS = secondRate}};
        const double expected = models * 8 * gradientBytes(scenario) / secondRate;
        const double step = estimateEpoch(modelInput(scenario, 4000, 0)).stepSeconds;
        // The last segment of a message adds its time at the receiver.
        QVERIFY2(
            std::abs(step / expected - 1) < 0.03, qPrintable(QString::number(step / expected)));
    }

    /// Clusters that are too large to simulate get this approximation.
    void theFormulaUsesTheBusiestLink() {
        for (const char* kind : {"ring", "p2p", "ps"}) {
            const ModelInput input = modelInput(
                withMeasuredCluster(nativeRoom(kind, 11), modelOf(nativeRoom("ring", 4))), 4000, 0);
            const double ratio
                = formulaEstimate(input).stepSeconds / estimateEpoch(input).stepSeconds;
            QVERIFY2(std::abs(ratio - 1) < 0.1, qPrintable(QString("%1: %2").arg(kind).arg(ratio)));
        }
    }

    void onlyRealDifferencesEnterTheScenario() {
        const Scenario native = nativeRoom("ring", 4);
        const Scenario measured = measuredScenario(
            native, fourMachines(), linksWithASlowOne(), std::vector{0.01, 0.011, 0.01, 0.03});
        const std::vector<MachineSettings> expected{
            {"pc1"}, {.name = "pc2", .bandwidthBitsPerS = 2e7}, {"pc3"}, {"pc4"}};
        QVERIFY(measured.cluster.machines == expected);
        QCOMPARE(measured.cluster.compute.perWorker, (std::vector{0.01, 0.01, 0.01, 0.03}));
        QVERIFY(scenarioFromJson(measuredScenarioText(measured)) == measured);

        // With two workers per machine and twice the batch, pc4 is still the slow one.
        const Scenario larger = withMeasuredCluster(
            withSetting(nativeRoom("p2p", 8), "training.batch=100"), measured);
        QCOMPARE(larger.cluster.compute.perWorker,
            (std::vector{0.02, 0.02, 0.02, 0.02, 0.02, 0.02, 0.06, 0.06}));
    }

    void theVerdictNamesTheSlowLink_data() {
        QTest::addColumn<QString>("kind");
        for (const char* kind : {"ring", "p2p", "eager-solo"})
            QTest::newRow(kind) << kind;
    }
    void theVerdictNamesTheSlowLink() {
        QFETCH(QString, kind);
        const QTemporaryDir folder;
        const Scenario native = nativeRoom(kind.toStdString(), 4);
        Scenario actual = modelOf(native);
        const RunResult run = recordedRun(folder, native, actual);
        const RunVerdict verdict = run.verdict.value_or(RunVerdict());
        const QString text = QString::fromStdString(verdictText(verdict));
        QVERIFY2(text.contains("The slow link of pc2 costs") && !text.contains("core"),
            qPrintable(text));
        QVERIFY2(std::abs(verdict.unexplainedSeconds.value_or(1e9)) < 0.02 * verdict.totalSeconds,
            qPrintable(text));

        actual.cluster.machines[1].bandwidthBitsPerS.reset();
        const QTemporaryDir other;
        const double saved = verdict.totalSeconds
            - recordedRun(other, native, actual).verdict.value_or(RunVerdict()).totalSeconds;
        QVERIFY2(std::abs(verdict.slowLinkSeconds / saved - 1) < 0.03, qPrintable(text));
    }

    void busyCoresAreNamedOnlyIfTheyCostTime() {
        const Scenario native = nativeRoom("ring", 4);
        for (const double factor : {2.0, 40.0}) {
            const QTemporaryDir folder;
            Scenario actual = modelOf(native);
            actual.cluster.compute.seconds *= factor;
            const RunVerdict verdict
                = recordedRun(folder, native, actual).verdict.value_or(RunVerdict());
            QCOMPARE(verdict.slowerThanCalibrated, factor > 10 ? factor : 0);
            QVERIFY(verdict.unexplainedSeconds.value_or(1e9) < 0.03 * verdict.totalSeconds);
        }
    }

    void slowLinksAreFoundWhereMostAreSlow() {
        std::vector<MachineRow> machines = fourMachines();
        machines.push_back({.name = "pc5", .cores = 1, .firstNode = 4, .lastNode = 4});
        std::vector<MachineLinkRow> links;
        for (const Rank from : {0, 1, 2, 3, 4})
            links.push_back({from, (from + 1) % 5, 1e-4, 2e7});
        const auto measured = [&] {
            return measuredScenario(nativeRoom("ring", 5), machines, links, std::vector{0.01});
        };
        links.push_back({3, 3, 1e-4, 8e7});
        QCOMPARE(measured().cluster.machines[3].bandwidthBitsPerS, 8e7);
        QVERIFY(nodesWithSlowLinks(measured()).empty());
        links.back() = {1, 3, 1e-4, 1e8};
        links.push_back({3, 1, 1e-4, 1e8});
        QCOMPARE(nodesWithSlowLinks(measured()), (std::vector<Rank>{0, 2, 4}));
    }

    /// The model's sentences must not depend on how long the run took.
    void noSentenceMixesMeasuredAndModelledTimes() {
        for (const char* kind : {"ring", "eager-solo"}) {
            const Scenario native = nativeRoom(kind, 4);
            QStringList texts;
            for (const double rate : {2.2e7, 1.8e7}) {
                const QTemporaryDir folder;
                Scenario actual = modelOf(native);
                actual.cluster.machines[1].bandwidthBitsPerS = rate;
                texts << QString::fromStdString(verdictText(
                    recordedRun(folder, native, actual).verdict.value_or(RunVerdict())));
            }
            QVERIFY2(
                texts[0].startsWith("In the model:") && texts[0] != texts[1], qPrintable(texts[0]));
            QCOMPARE(texts[0].section("The run is", 0, 0), texts[1].section("The run is", 0, 0));
        }
    }

    void aRepairedLinkIsNotBlamed() {
        const QTemporaryDir folder;
        const Scenario native = nativeRoom("ring", 4);
        Scenario actual = modelOf(native);
        actual.cluster.machines[1].bandwidthBitsPerS.reset();
        const std::string text
            = verdictText(recordedRun(folder, native, actual).verdict.value_or(RunVerdict()));
        QVERIFY2(
            text.ends_with("so no cause can be named.") && text.find("pc2") == std::string::npos,
            text.c_str());
    }

    void aSlowerNetworkStaysUnexplained() {
        const QTemporaryDir folder;
        const Scenario native = nativeRoom("ring", 4);
        Scenario actual = modelOf(native);
        actual.cluster.machines[1].bandwidthBitsPerS = 1e7;
        const RunVerdict verdict
            = recordedRun(folder, native, actual).verdict.value_or(RunVerdict());
        QVERIFY(
            std::abs(verdict.unexplainedSeconds.value_or(0) / verdict.totalSeconds - 0.5) < 0.03);
        QCOMPARE(verdict.busyCoreSeconds, 0);
    }
};

QTEST_GUILESS_MAIN(MeasuredMachines)
#include "tst_measured_machines.moc"
