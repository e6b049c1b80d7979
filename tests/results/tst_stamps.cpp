// SPDX-License-Identifier: GPL-3.0-or-later
// What a chart says of where its numbers come from; and the presets of networks.
#include "engine/results/result.h"
#include "engine/scenario/presets/presets.h"

#include <QtTest>

using namespace ringside;

class Stamps : public QObject {
    Q_OBJECT
private slots:
    void tellsWhereNumbersComeFrom() {
        Scenario scenario; // its compute time is measured
        RunRow run{.kind = kindOfProcesses(scenario)};
        QCOMPARE(stampText(run), std::string("measured"));
        scenario.cluster.compute.kind = ComputeKind::Fixed;
        run.kind = kindOfProcesses(scenario);
        QCOMPARE(stampText(run), std::string("emulated"));
        scenario.cluster.emulate = false;
        run.kind = kindOfProcesses(scenario);
        QCOMPARE(stampText(run), std::string("measured"));
        run.kind = RunKind::Simulated;
        run.fork.emplace().round = 40;
        QCOMPARE(stampText(run), std::string("simulated, forked at step 40"));
    }
    void presetsAreValidAndKnown() {
        QCOMPARE(networkPresets().size(), std::size_t{5});
        for (const NetworkPreset& preset : networkPresets()) {
            const Scenario scenario = withPreset(Scenario{}, preset);
            QVERIFY(validate(scenario).empty());
            QCOMPARE(presetOf(scenario)->id, preset.id);
        }
        Scenario other;
        other.cluster.latencyS = 0.123;
        QVERIFY(!presetOf(other));
    }
};

QTEST_GUILESS_MAIN(Stamps)
#include "tst_stamps.moc"
