// SPDX-License-Identifier: GPL-3.0-or-later
// The phases of a run follow from its change rows.
#include "engine/trace/phases.h"

#include <QTest>

using namespace ringside;

namespace {

ChangeEvent changeAt(double seconds, ChangeAction action, Rank node, double factor = 0) {
    return {.at = Time::fromSeconds(seconds), .node = node, .action = action, .factor = factor};
}

ChangeEvent latencyAt(double seconds, const char* value) {
    return {.at = Time::fromSeconds(seconds), .field = "cluster.latency_s", .value = value};
}

} // namespace

class PhasesTest : public QObject {
    Q_OBJECT
private slots:
    void eachPhaseHasTheSettingsInEffect() {
        const std::vector changes{latencyAt(1, "0.5"), changeAt(2, ChangeAction::Slow, 3, 4),
            changeAt(3, ChangeAction::Pause, noRank), changeAt(4, ChangeAction::Slow, 3, 1)};
        const PhaseList phases({}, changes);
        QCOMPARE(phases.size(), std::size_t(4));
        QCOMPARE(phases[0].scenario.cluster.latencyS, 1e-4);
        QCOMPARE(phases[1].scenario.cluster.latencyS, 0.5);
        QVERIFY((phases[2].scenario.cluster.stragglers
            == std::vector<Straggler>{{.worker = 3, .factor = 4}}));
        QVERIFY(phases[3].scenario == phases[1].scenario);
        QCOMPARE(phases.indexAt(Time::fromSeconds(3.5)), std::size_t(2));
        QCOMPARE(phases.indexAt(Time::fromSeconds(1)), std::size_t(1));
        QVERIFY(phases.endOf(2) == Time::fromSeconds(4));
    }

    void simultaneousAndLateRowsShareAPhase() {
        const std::vector changes{changeAt(0, ChangeAction::Slow, 0, 2), latencyAt(2, "0.5"),
            changeAt(1.9, ChangeAction::Slow, 1, 3), latencyAt(5, "0.5")};
        const PhaseList phases({}, changes);
        QCOMPARE(phases.size(), std::size_t(2));
        QCOMPARE(phases[0].scenario.cluster.stragglers.size(), std::size_t(1));
        QCOMPARE(phases[1].scenario.cluster.stragglers.size(), std::size_t(2));
    }

    void aDisruptionLastsUntilItIsUndone() {
        const std::vector changes{changeAt(1, ChangeAction::Freeze, 1),
            changeAt(2, ChangeAction::Depart, 2), changeAt(3, ChangeAction::Resume, 1),
            changeAt(4, ChangeAction::Restart, 2)};
        const PhaseList phases({}, changes);
        std::vector<std::size_t> counts;
        counts.reserve(phases.size());
        for (std::size_t phase = 0; phase < phases.size(); ++phase)
            counts.push_back(phases[phase].disruptions.size());
        QCOMPARE(counts, (std::vector<std::size_t>{0, 1, 2, 1, 0}));
    }

    void aPlanDoesNotHideAChangeByHand() {
        Scenario scenario;
        scenario.changes = {{1, "cluster.latency_s", "0.5"}};
        std::vector changes{latencyAt(1, "0.5")};
        QVERIFY(!changedByHand(scenario, changes));
        changes.push_back(changeAt(2, ChangeAction::Slow, 3, 4));
        QVERIFY(changedByHand(scenario, changes));
    }
};

QTEST_GUILESS_MAIN(PhasesTest)
#include "tst_phases.moc"
