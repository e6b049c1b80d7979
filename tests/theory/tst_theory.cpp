// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/scenario_json.h"
#include "engine/theory/model.h"

#include <QTest>

#include <cmath>
#include <map>

using namespace ringside;
using namespace ringside::theory;

namespace {

/// Segments so small that links are shared like a fluid: the limit of which papers' table speaks.
constexpr double fluid = 1e-3;

/// The published network at 1 Gbit/s (papers: 1.8).
Constants published(int workers, int servers = 1, double segment = fluid) {
    Constants c;
    c.samples = 60000;
    c.batch = 100;
    c.workers = workers;
    c.servers = servers;
    c.modelBytes = 872232;
    c.bandwidth = 1.25e8;
    c.latency = 1e-4;
    c.computeSeconds = 0.0698;
    c.segmentBytes = segment;
    c.stepsPerEpoch = 600 / workers;
    return c;
}

double toHundredths(double value) {
    return std::round(value * 100) / 100;
}
double epoch(ArchitectureKind kind, const Constants& c) {
    return predict(kind, c).corrected.epochSeconds;
}
double printedEpoch(ArchitectureKind kind, const Constants& c) {
    return predict(kind, c).printed.value().epochSeconds;
}

} // namespace

class Theory : public QObject {
    Q_OBJECT
private slots:
    void defaultTable_data() {
        QTest::addColumn<int>("w");
        QTest::addColumn<QList<double>>("row");
        // PS printed, PS 1, PS 2, P2P full, P2P in shards, ring printed, ring, recursive doubling
        const auto row
            = [](int w, const QList<double>& seconds) { QTest::addRow("%d", w) << w << seconds; };
        row(1, {50.25, 50.37, 50.37, 41.88, 41.88, 41.88, 41.88, 41.88});
        row(2, {27.22, 29.37, 25.19, 23.06, 23.09, 20.95, 23.09, 23.06});
        row(4, {15.70, 18.87, 14.69, 13.63, 12.07, 10.48, 12.13, 12.59});
        row(8, {9.95, 13.62, 9.44, 8.91, 6.17, 5.25, 6.26, 6.83});
    }
    void defaultTable() {
        QFETCH(int, w);
        QFETCH(QList<double>, row);
        const Constants one = published(w);
        const QList<double> found{printedEpoch(ArchitectureKind::Ps, one),
            epoch(ArchitectureKind::Ps, one), epoch(ArchitectureKind::Ps, published(w, 2)),
            epoch(ArchitectureKind::P2p, one), epoch(ArchitectureKind::P2pSharded, one),
            printedEpoch(ArchitectureKind::Ring, one), epoch(ArchitectureKind::Ring, one),
            epoch(ArchitectureKind::RecursiveDoubling, one)};
        for (qsizetype i = 0; i < row.size(); ++i)
            QVERIFY2(std::abs(toHundredths(found[i]) - row[i]) < 1e-9,
                qPrintable(QString("column %1: %2, not %3").arg(i).arg(found[i]).arg(row[i])));
    }

    /// The table leaves out the stagger of the pulls: real segments shorten a step by (w-1) sigma /
    /// B, and with several servers lengthen it by (S-1) s / B.
    void segmentsExplainTheDifferenceFromTheTable() {
        constexpr double segment = 262144;
        const double last = 872232 - 3 * segment;
        for (const int w : {2, 4, 8}) {
            const Constants c = published(w, 1, segment);
            const double difference
                = epoch(ArchitectureKind::Ps, published(w)) - epoch(ArchitectureKind::Ps, c);
            const double expected = static_cast<double>(c.stepsPerEpoch) * (w - 1) * last / 1.25e8;
            QVERIFY(std::abs(difference - expected) < 1e-5);
            const Constants two = published(w, 2, segment);
            const double turn = static_cast<double>(c.stepsPerEpoch)
                * (segment - (w - 1) * (436116 - segment)) / 1.25e8;
            QVERIFY(std::abs(epoch(ArchitectureKind::Ps, two)
                        - epoch(ArchitectureKind::Ps, published(w, 2)) - turn)
                < 1e-5);
        }
    }

    void thePaperHasNoEquationForCompression() {
        Constants c = published(4);
        c.compressedBytes = c.modelBytes / 4;
        for (const ArchitectureKind kind :
            {ArchitectureKind::Ps, ArchitectureKind::P2p, ArchitectureKind::Ring})
            QVERIFY(!predict(kind, c).printed);
    }

    void termsAddUp() {
        for (const ArchitectureKind kind :
            {ArchitectureKind::Ps, ArchitectureKind::P2p, ArchitectureKind::Ring})
            for (int w = 1; w <= 8; ++w)
                for (const int servers : {1, 2, 3}) {
                    Constants c = published(w, servers, 262144);
                    c.updateSeconds = 0.01;
                    const Prediction p = predict(kind, c);
                    double terms = 0, printedTerms = 0;
                    for (const Term& term : p.corrected.terms)
                        terms += term.seconds;
                    for (const Term& term : p.printed->terms)
                        printedTerms += term.seconds;
                    const Corrected& k = p.corrected;
                    QVERIFY(std::abs(terms - k.epochSeconds) < 1e-9);
                    QVERIFY(std::abs(printedTerms - p.printed->epochSeconds) < 1e-9);
                    QVERIFY(std::abs(k.computeSeconds + k.communicationSeconds + k.latencySeconds
                                + k.waitSeconds - k.epochSeconds)
                        < 1e-9);
                    QVERIFY(std::abs(stepSeconds(kind, c) * static_cast<double>(c.stepsPerEpoch)
                                - k.epochSeconds)
                        < 1e-9);
                    QVERIFY(
                        std::abs(p.throughputSamplesPerS * stepSeconds(kind, c) - w * 100) < 1e-6);
                }
    }

    void oneWorkerAlone() {
        const Constants c = published(1);
        QCOMPARE(epoch(ArchitectureKind::P2p, c), 600 * 0.0698);
        QCOMPARE(epoch(ArchitectureKind::Ring, c), 600 * 0.0698);
        QVERIFY(
            std::abs(stepSeconds(ArchitectureKind::Ps, c) - (0.0698 + 2e-4 + 2 * 872232 / 1.25e8))
            < 1e-12);
        QCOMPARE(predict(ArchitectureKind::Ring, c).bytesPerStepWorker, 0.0);
    }

    void payload() {
        const Constants c = published(4);
        QCOMPARE(predict(ArchitectureKind::Ps, c).bytesPerStepWorker, 872232.0);
        QCOMPARE(predict(ArchitectureKind::P2p, c).bytesPerStepWorker, 3 * 872232.0);
        QCOMPARE(predict(ArchitectureKind::Ring, c).bytesPerStepWorker, 1.5 * 872232.0);
    }

    void flawsShowAsDocumented() {
        // A2: printed over corrected communication is (w+1)/(2w).
        const Prediction server = predict(ArchitectureKind::Ps, published(4));
        QVERIFY(
            std::abs(server.printed->communicationSeconds / server.corrected.communicationSeconds
                - 0.625)
            < 1e-6);
        // A1: the printed ring lacks the factor K.
        const Prediction ring = predict(ArchitectureKind::Ring, published(4));
        QVERIFY(
            std::abs(ring.corrected.communicationSeconds / ring.printed->communicationSeconds - 150)
            < 1e-9);
        QCOMPARE(ring.printed->source, std::string("reported"));
        QCOMPARE(predict(ArchitectureKind::P2p, published(4)).printed->source,
            std::string("our reading"));
        QCOMPARE(predict(ArchitectureKind::Ps, published(4, 2)).printed->source,
            std::string("our reading"));
        // H3: the floor 2nW/(bB) at every w.
        for (int w : {1, 2, 4, 8})
            QVERIFY(
                std::abs(predict(ArchitectureKind::Ps, published(w)).corrected.communicationSeconds
                    - 8.3734)
                < 1e-3);
    }

    void noClosedFormIsSaid() {
        Scenario scenario = scenarioFromJson(
            R"({"cluster":{"gradient_bytes":1e6,"compute":{"kind":"fixed","seconds":0.01}}})");
        const auto run = [&] {
            return runSeconds(scenario.architecture.kind, constantsOf(scenario, 5000, 0.01), 10);
        };
        QVERIFY(run().has_value());
        scenario.cluster.stragglers = {{.kind = StragglerKind::Random, .delayS = 0.1}};
        QVERIFY(!run().has_value());
        QCOMPARE(predict(ArchitectureKind::Ring, constantsOf(scenario, 5000, 0.01)).notes.size(),
            std::size_t(2));
        scenario.cluster.stragglers.clear();
        scenario.cluster.nodes = {{"worker-0", 1e6, {}}};
        QVERIFY(!run().has_value());
        scenario.cluster.nodes.clear();
        scenario.cluster.gradientBytes.reset(); // 13,258 parameters do not divide by 4
        QVERIFY(!run().has_value());
        scenario.cluster.workers = 2;
        QVERIFY(run().has_value());
        scenario.architecture.kind = ArchitectureKind::Ps;
        scenario.architecture.servers = 3;
        QVERIFY(!run().has_value());
    }

    void wholeVariablesAreUneven() {
        Scenario scenario = scenarioFromJson(
            R"({"model":{"layers":[784,256,64,10]},"data":{"source":"fashion-mnist"},
            "architecture":{"kind":"ps","servers":2,"placement":"whole_variables"},
            "cluster":{"compute":{"kind":"fixed","seconds":0.07}}})");
        // Papers 1.6: one of two servers holds 92.4 % of the bytes, of three 92.2, of four 92.1.
        for (const auto& [servers, share] : {std::pair{2, 92.4}, {3, 92.2}, {4, 92.1}}) {
            scenario.architecture.servers = servers;
            const Constants c = constantsOf(scenario, 60000, 0.07);
            QVERIFY(std::abs(100 * c.largestShare - share) < 0.05);
            QVERIFY(!runSeconds(ArchitectureKind::Ps, c, 5).has_value());
            const Prediction p = predict(ArchitectureKind::Ps, c);
            QVERIFY(QString::fromStdString(p.notes.at(2)).contains("f = 92 % of the weights"));
            QVERIFY(std::abs(p.corrected.communicationSeconds
                        - 150 * 2 * 4 * c.largestShare * c.modelBytes / c.bandwidth)
                < 1e-9);
        }
        scenario.architecture.servers = 1;
        QVERIFY(
            runSeconds(ArchitectureKind::Ps, constantsOf(scenario, 60000, 0.07), 5).has_value());
    }

    void constantsOfAScenario() {
        const Scenario scenario = withSetting({}, "cluster.sharing=fifo");
        const Constants c = constantsOf(scenario, 5000, 0.5);
        QCOMPARE(c.stepsPerEpoch, Step(12));
        QCOMPARE(c.bandwidth, 1.25e8);
        QCOMPARE(c.segmentBytes, 0.0);
        QCOMPARE(c.modelBytes, 53032.0);
        QCOMPARE(c.computeSeconds, 0.5);
        QVERIFY(c.caveats.empty());
        QCOMPARE(constantsOf(withSetting(scenario, "training.steps=7"), 5000, 0.5).stepsPerEpoch,
            c.stepsPerEpoch);
    }
};

QTEST_GUILESS_MAIN(Theory)
#include "tst_theory.moc"
