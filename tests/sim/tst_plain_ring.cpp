// SPDX-License-Identifier: GPL-3.0-or-later
// Rings that nothing disturbs are simulated without a queue of events. They must tell the same, row
// by row and in the same order, as the programs on their virtual cluster.
#include "engine/base/random.h"
#include "engine/sim/simulation.h"

#include <QtTest>

using namespace ringside;

namespace {

/// All that is told, a text a row.
class Told final : public TraceSink {
public:
    void message(const MessageEvent& event) override { add("message", event); }
    void state(const StateEvent& event) override { add("state", event); }
    void step(const StepEvent& event) override { add("step", event); }
    void snapshot(const Snapshot&) override { rows << "snapshot"; }
    template <typename Row>
    void add(const char* name, const Row& row) {
        rows << name;
        forEachColumn<Row>([&](const auto& column) { rows.back() += textOf(row.*column.member); });
    }
    QStringList rows;

private:
    static QString textOf(Time time) { return textOf(time.ps); }
    static QString textOf(Bytes bytes) { return textOf(bytes.value); }
    template <typename Value>
    static QString textOf(Value value) {
        if constexpr (std::is_enum_v<Value>)
            return textOf(static_cast<int>(value));
        else
            return QStringLiteral(" %1").arg(QLocale::c().toString(value, 'g', 17));
    }
    static QString textOf(std::integral auto value) { return QStringLiteral(" %1").arg(value); }
};

Scenario randomRing(std::uint64_t seed) {
    Random random(seed, Purpose::SyntheticData);
    const auto oneOf = [&](std::initializer_list<double> values) {
        return values.begin()[random.below(values.size())];
    };
    Scenario scenario;
    scenario.seed = seed;
    ClusterSettings& cluster = scenario.cluster;
    cluster.workers = 2 + static_cast<int>(random.below(seed == 50 ? 100 : 8));
    cluster.sharing = random.below(2) == 0 ? Sharing::Fair : Sharing::Fifo;
    if (seed % 8 != 0) // automatic segments split the chunks of a small ring
        cluster.segmentBytes = 262144;
    cluster.latencyS = oneOf({0, 1e-6, 1e-4, 0.02});
    cluster.bandwidthBitsPerS = oneOf({1e7, 1e9, 1e11});
    if (random.below(2) == 0)
        cluster.gradientBytes = 1000 + 1e5 * random.uniform();
    cluster.compute = {.kind = random.below(2) == 0 ? ComputeKind::Fixed : ComputeKind::Lognormal,
        .seconds = 0.001,
        .meanS = 0.001,
        .cv = oneOf({0.01, 1})};
    if (random.below(2) == 0)
        cluster.stragglers.push_back({.worker = 1, .delayS = oneOf({1e-4, 0.1}), .factor = 1.5});
    if (random.below(3) == 0)
        cluster.nodes.push_back({"worker-0", oneOf({3e6, 1e10}), oneOf({1e-5, 1e-3}), {}, {}});
    scenario.training.steps = 1 + static_cast<Step>(random.below(4));

    scenario.training.momentum = oneOf({0, 0.9});
    if (seed >= 200 && !cluster.allreduceTable)
        cluster.machines = {{"a"}, {"b", 2, oneOf({3e6, 1e10}), oneOf({1e-5, 1e-3})}, {"c"}};
    return scenario;
}

void run(const Scenario& scenario, Told& told) {
    Simulation simulation(scenario, planOf(scenario, 0, 0), nullptr, told);
    simulation.run();
    for (const NodeAccount& account : simulation.accounts())
        told.add("node", account);
    told.rows << QString::number(simulation.end().ps);
}

} // namespace

class PlainRings : public QObject {
    Q_OBJECT
private slots:
    void tellTheSame();
};

void PlainRings::tellTheSame() {
    int plain = 0;
    for (std::uint64_t seed = 0; seed < 260; ++seed) {
        Scenario scenario = randomRing(seed);
        Told quick, slow;
        plain += PlainRing::of(scenario, planOf(scenario, 0, 0), quick) != nullptr;
        run(scenario, quick);
        // What is planned for long after the end has no effect, but keeps the programs.
        scenario.faults = {{.clusterS = 1e6, .node = "worker-0", .action = FaultAction::Slow}};
        QVERIFY(!PlainRing::of(scenario, planOf(scenario, 0, 0), slow));
        run(scenario, slow);
        QVERIFY(!quick.rows.empty());
        const auto [one, other] = std::ranges::mismatch(quick.rows, slow.rows);
        if (one != quick.rows.end() && other != slow.rows.end())
            QCOMPARE(QStringLiteral("seed %1: ").arg(seed) + *one,
                QStringLiteral("seed %1: ").arg(seed) + *other);
        QCOMPARE(quick.rows.size(), slow.rows.size());
    }
    QVERIFY2(plain > 165, qPrintable(QString::number(plain)));
}

QTEST_GUILESS_MAIN(PlainRings)
#include "tst_plain_ring.moc"
