// SPDX-License-Identifier: GPL-3.0-or-later
// Settings that change while a simulated run goes on: from when they act, what they cost, and that
// the record says enough to repeat the run.
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"
#include "engine/trace/setting_changes.h"

#include <QtTest>

using namespace ringside;

namespace {

/// Two workers, 10 ms a gradient, 1 ms a gradient's way at 1 GB/s; 20 steps.
Scenario pair(const std::string& changes = "[]", const char* kind = "p2p") {
    Scenario scenario;
    scenario.cluster.workers = 2;
    scenario.cluster.bandwidthBitsPerS = 8e9;
    scenario.cluster.gradientBytes = 1e6;
    scenario.cluster.latencyS = 0;
    scenario.cluster.sharing = Sharing::Fifo;
    scenario.cluster.compute = {.kind = ComputeKind::Fixed, .seconds = 0.01};
    scenario.training.steps = 20;
    return withSettings(scenario, {std::string("architecture.kind=") + kind, "changes=" + changes});
}

std::string change(double at, const std::string& path, const std::string& value) {
    return R"({"at":{"cluster_s":)" + std::to_string(at) + R"(},"path":")" + path + R"(","value":)"
        + value + '}';
}

double milliseconds(const Scenario& scenario) {
    return simulate(scenario, {}).end.cluster.seconds() * 1e3;
}

void closeTo(double found, double expected) {
    QVERIFY2(std::abs(found - expected) < 1e-6, qPrintable(QString::number(found, 'g', 12)));
}

} // namespace

class SimulatedChanges : public QObject {
    Q_OBJECT
private slots:
    void bandwidthActsOnWhatSetsOutLater() {
        closeTo(milliseconds(pair()), 20 * 11);
        // In the middle of the tenth transfer, which keeps its rate; ten are left.
        const std::string slower = change(0.1095, "cluster.bandwidth_bits_per_s", "4e9");
        closeTo(milliseconds(pair('[' + slower + ']')), 10 * 11 + 10 * 12);
        const std::string faster = change(0.1095, "cluster.bandwidth_bits_per_s", "80e9");
        closeTo(milliseconds(pair('[' + faster + ']')), 10 * 11 + 10 * 10.1);
    }
    void stragglersActOnGradientsThatBeginLater() {
        const std::string slow
            = change(0.115, "cluster.stragglers", R"([{"kind":"fixed","worker":1,"factor":3}])");
        const std::string normal = change(0.2, "cluster.stragglers", "[]");
        // The eleventh gradient is being computed; from the twelfth on 30 ms: 121, 152, 183, 214.
        closeTo(milliseconds(pair('[' + slow + ']')), 11 * 11 + 9 * 31);
        closeTo(milliseconds(pair('[' + normal + ',' + slow + ']')), 11 * 11 + 3 * 31 + 6 * 11);
    }
    void theRecordRepeatsTheRun() {
        const std::string both = '['
            + change(0.031, "cluster.stragglers", R"([{"kind":"fixed","worker":1,"factor":3}])")
            + ',' + change(0.0507, "cluster.latency_s", "0.004") + ','
            + change(0.0807, "cluster.jitter_s", "0.002") + ','
            + change(0.1207, "cluster.latency_s", "0.0001") + ']';
        for (const char* kind : {"ring", "gossip", "ps-async", "eager-majority"}) {
            const RunResult first = simulate(pair(both, kind), {});
            QCOMPARE(first.changes.size(), std::size_t{4});
            QCOMPARE(first.changes[1].field, std::string("cluster.latency_s"));
            QCOMPARE(first.changes[1].value, std::string("0.004"));
            Scenario again = pair("[]", kind);
            QVERIFY(simulate(again, {}).end.cluster != first.end.cluster);
            repeatChanges(again, first.changes);
            QCOMPARE(again.changes.size(), std::size_t{4});
            const RunResult second = simulate(again, {});
            QCOMPARE(second.end.cluster, first.end.cluster);
            for (std::size_t node = 0; node < 2; ++node)
                QCOMPARE(second.accounts[node].wait, first.accounts[node].wait);
        }
    }
    void aChangeAfterTheEndIsNoRow() {
        const RunResult result
            = simulate(pair('[' + change(500, "cluster.latency_s", "1") + ']'), {});
        closeTo(result.end.cluster.seconds() * 1e3, 20 * 11);
        QVERIFY(result.changes.empty());
        QCOMPARE(result.missedFaults.size(), std::size_t{1});
        QVERIFY(result.missedFaults[0].topic == Topic::TooLate);
        QCOMPARE(result.missedFaults[0].text, std::string("cluster.latency_s"));
    }
};

QTEST_GUILESS_MAIN(SimulatedChanges)
#include "tst_simulated_changes.moc"
