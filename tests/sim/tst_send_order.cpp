// SPDX-License-Identifier: GPL-3.0-or-later
// Overlap across steps with each send order: step times against a computation by hand, and weights
// against a run without overlap.
#include "engine/sim/simulation.h"
#include "engine/theory/model.h"
#include "tests/support/trace_list.h"

#include <QtTest>

using namespace ringside;

namespace {

double endSeconds(Scenario scenario, Step steps) {
    scenario.training.steps = steps;
    TraceList trace;
    Simulation simulation(scenario, planOf(scenario, 0, 0), nullptr, trace);
    simulation.run();
    return simulation.end().seconds();
}

/// Of every step that is evaluated.
auto trainedWeights(const Scenario& scenario) {
    static const auto data = loadDataset({}, Part::Train);
    TraceList trace;
    Simulation simulation(scenario, planOf(scenario, data->samples, 0), data, trace);
    simulation.run();
    return trace.snapshots;
}

} // namespace

class SendOrder : public QObject {
    Q_OBJECT
private slots:
    /// Three layers take 4, 2 and 6 ms on a link, 3 ms each forward and 1 ms each backward. So the
    /// gradients of layers 3, 2 and 1 are ready 1, 2 and 3 ms into the backward pass. The comments
    /// give the times at which layers 1, 2 and 3 have their new weights.
    void equalsTheComputationByHand_data() {
        QTest::addColumn<ArchitectureKind>("kind");
        QTest::addColumn<Transmit>("transmit");
        QTest::addColumn<double>("milliseconds");
        using enum ArchitectureKind;
        using enum Transmit;
        QTest::newRow("peers, in order") << P2p << InOrder << 22.0; // 13, 9, 7
        QTest::newRow("peers, first layers") << P2p << FirstLayersFirst << 16.0; // 7, 8, 13
        QTest::newRow("peers, smallest") << P2p << SmallestFirst << 17.0; // 8, 4, 13
        QTest::newRow("peers, largest") << P2p << LargestFirst << 20.0; // 11, 13, 7
        // The pushes arrive at those times, and the pulls follow with the same priorities.
        QTest::newRow("server, in order") << Ps << InOrder << 28.0; // 19, 15, 13
        QTest::newRow("server, first layers") << Ps << FirstLayersFirst << 22.0; // 11, 13, 19
        QTest::newRow("server, smallest") << Ps << SmallestFirst << 22.0; // 12, 6, 19
        QTest::newRow("server, largest") << Ps << LargestFirst << 26.0; // 17, 19, 13
    }
    void equalsTheComputationByHand() {
        QFETCH(ArchitectureKind, kind);
        QFETCH(Transmit, transmit);
        QFETCH(double, milliseconds);
        Scenario scenario;
        scenario.architecture.kind = kind;
        scenario.architecture.overlap = Overlap::AcrossSteps;
        scenario.architecture.transmit = transmit;
        for (const double size : {4, 2, 6})
            scenario.architecture.units.listed.push_back({size / 12, 3.0 / 12, 1.0 / 12});
        ClusterSettings& cluster = scenario.cluster;
        cluster.workers = kind == ArchitectureKind::Ps ? 1 : 2;
        cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.012};
        cluster.gradientBytes = 12000;
        cluster.bandwidthBitsPerS = 8e6;
        cluster.segmentBytes = 1000;
        cluster.latencyS = 0;
        const double step = (endSeconds(scenario, 7) - endSeconds(scenario, 3)) / 4;
        QVERIFY2(std::abs(1e3 * step - milliseconds) < 1e-6, qPrintable(QString::number(step)));
        if (kind == ArchitectureKind::P2p || transmit == Transmit::InOrder)
            QVERIFY(
                std::abs(theory::stepSeconds(kind, theory::constantsOf(scenario, 0, 0.012)) - step)
                < 1e-9);
    }

    void overlapDoesNotChangeTheWeights() {
        Scenario scenario;
        scenario.model.layers = {196, 8, 24, 16, 10};
        scenario.cluster.workers = 3;
        scenario.cluster.compute = {.kind = ComputeKind::Lognormal, .meanS = 0.002, .cv = 0.5};
        scenario.cluster.bandwidthBitsPerS = 1e7;
        scenario.cluster.segmentBytes = 512;
        scenario.training.steps = 6;
        scenario.training.learningRate = 0.01;
        for (const Optimizer optimizer : {Optimizer::Sgd, Optimizer::Adam})
            for (const auto& [kind, servers, placement] :
                {std::tuple(ArchitectureKind::P2p, 1, Placement::Even),
                    std::tuple(ArchitectureKind::Ps, 1, Placement::Even),
                    std::tuple(ArchitectureKind::Ps, 3, Placement::Even),
                    std::tuple(ArchitectureKind::Ps, 3, Placement::WholeVariables)}) {
                scenario.training.optimizer = optimizer;
                scenario.training.momentum = optimizer == Optimizer::Sgd ? 0.9 : 0;
                scenario.architecture = {.kind = kind, .servers = servers, .placement = placement};
                const auto plain = trainedWeights(scenario);
                QVERIFY(!plain.empty());
                scenario.architecture.overlap = Overlap::AcrossSteps;
                for (const Transmit transmit :
                    {Transmit::InOrder, Transmit::SmallestFirst, Transmit::LargestFirst}) {
                    scenario.architecture.transmit = transmit;
                    QVERIFY(trainedWeights(scenario) == plain);
                }
            }
        scenario.architecture = {.kind = ArchitectureKind::P2pSharded};
        const auto plain = trainedWeights(scenario);
        scenario.architecture.overlap = Overlap::WithinStep;
        QVERIFY(trainedWeights(scenario) == plain);
    }
};

QTEST_GUILESS_MAIN(SendOrder)
#include "tst_send_order.moc"
