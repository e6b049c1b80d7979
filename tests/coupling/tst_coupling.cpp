// SPDX-License-Identifier: GPL-3.0-or-later
// The protocol by which processes agree on the order of events, run in every order that chance
// finds.
#include "engine/coupling/board.h"
#include "engine/coupling/shared_coupling.h"
#include "engine/coupling/shared_leash.h"
#include "tests/coupling/stepped_run.h"
#include "tests/support/tier.h"

#include <QTest>

using namespace ringside;

class TestCoupling : public QObject {
    Q_OBJECT
private slots:
    void sameOrderHoweverTheyRun_data();
    void sameOrderHoweverTheyRun();
    void aDeadSendersFrameIsWrittenOff();
};

void TestCoupling::sameOrderHoweverTheyRun_data() {
    QTest::addColumn<int>("nodes");
    QTest::addColumn<qint64>("latency"); // ps
    QTest::addColumn<bool>("held");
    QTest::addColumn<bool>("reports");
    QTest::newRow("two nodes") << 2 << qint64(1'000'000) << false << false;
    QTest::newRow("three nodes") << 3 << qint64(500'000) << false << false;
    QTest::newRow("held now and then") << 3 << qint64(500'000) << true << false;
    QTest::newRow("reports") << 3 << qint64(500'000) << false << true;
    QTest::newRow("five nodes") << 5 << qint64(2'000'000) << false << false;
    QTest::newRow("latency of one picosecond") << 3 << qint64(1) << false << false;
    QTest::newRow("no latency") << 3 << qint64(0) << false << false;
    QTest::newRow("no latency, held") << 4 << qint64(0) << true << false;
    QTest::newRow("no latency, reports") << 4 << qint64(0) << true << true;
}

void TestCoupling::sameOrderHoweverTheyRun() {
    QFETCH(int, nodes);
    QFETCH(qint64, latency);
    QFETCH(bool, held);
    QFETCH(bool, reports);
    const std::uint64_t runs = byTier(8U, 20U, 40U);
    for (std::uint64_t seed = 1; seed <= runs; ++seed) {
        const SteppedCluster cluster{nodes, {latency}, 40, seed, held, reports};
        const SteppedResult result = inTurns(cluster, seed);
        QVERIFY2(result.fault.empty(), (result.fault + ", seed " + std::to_string(seed)).c_str());
        QVERIFY2(result.histories == inOrder(cluster), ("seed " + std::to_string(seed)).c_str());
    }
}

/// It has announced a frame that never left; another node's frame is still under way.
void TestCoupling::aDeadSendersFrameIsWrittenOff() {
    struct : Waker {
        void wake(Rank) override { }
    } waker;
    const Board board(3);
    Distances distances(3);
    for (const Rank from : {0, 1})
        distances.addLink(from, 2, {1000});
    SharedCoupling<std::atomic> dead(board.words(), 0, waker), other(board.words(), 1, waker),
        node(board.words(), 2, waker);
    for (Coupling* coupling : {&dead, &other, &node})
        coupling->setDistances(distances);
    dead.announce(2, {5000}, {5000});
    other.announce(2, {5000}, {5000});
    SharedLeash<std::atomic>(board.words(), waker).bury(0);
    other.publish({});
    const std::array<Rank, 1> whose{0};
    QVERIFY(!node.writeOff(whose));
    node.taken(1);
    node.publish({.next = {{5000}}});
    QVERIFY(!node.mayHappen({{5000}}));
    QVERIFY(node.writeOff(whose));
    QVERIFY(node.mayHappen({{5000}}));
}

QTEST_APPLESS_MAIN(TestCoupling)
#include "tst_coupling.moc"
