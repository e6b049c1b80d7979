// SPDX-License-Identifier: GPL-3.0-or-later
// A phase has one epoch time, which counts every step.
#include "engine/compare/compared_phase.h"
#include "engine/library/library_entry.h"
#include "engine/prediction/estimator.h"
#include "engine/results/run_metrics.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/simulated/simulate.h"

#include <QTemporaryDir>
#include <QTest>

#include <cmath>

using namespace ringside;

namespace {

/// A ring of four workers with 50 steps per epoch.
Scenario ringWithChange(int steps, const std::string& change) {
    return withSettings(scenarioFromJson(builtInScenarios().front().text),
        {"steps=" + std::to_string(steps), "changes=[" + change + "]"});
}

bool isWithin(double fraction, double value, double expected) {
    return std::abs(value / expected - 1) < fraction;
}

} // namespace

class PhaseTimesTest : public QObject {
    Q_OBJECT
private slots:
    /// The complete epoch of the second phase takes 2.22 s, but all of its steps give 2.02 s.
    void compareAndTheLibraryCountEveryStep() {
        const QTemporaryDir folder;
        const std::string path = folder.filePath("run.ringside").toStdString();
        const Scenario scenario = ringWithChange(150,
            R"({"at": {"cluster_s": 2}, "path": "cluster.stragglers", "value":
                [{"kind": "bursty", "factor": 3, "probability": 0.02, "mean_steps": 10}]})");
        const RunResult run = simulate(scenario, {.recordPath = path});
        const ComparedPhase last = readComparedPhases(path, run).back();
        const double stepSeconds
            = (run.end.cluster - last.begin).seconds() / static_cast<double>(150 - last.firstStep);
        QVERIFY(isWithin(0.02, last.metrics.wholeEpochSeconds, 50 * stepSeconds));
        QCOMPARE(last.metrics.wholeEpochSeconds, 50 * last.metrics.stepSeconds);
        QCOMPARE(readLibraryEntry(path).epochSeconds, last.metrics.wholeEpochSeconds);
    }

    /// 52 steps take 26.96 ms each. The other 43 take 6 x 9.9 ms more.
    void aChangeInAPartialEpochCounts() {
        const Scenario scenario = ringWithChange(
            95, R"({"at": {"cluster_s": 1.4}, "path": "cluster.latency_s", "value": 0.01})");
        const double expected = 50 * (0.02696 + 43.0 / 95 * 6 * 0.0099);
        QVERIFY(isWithin(0.01, runMetrics(simulate(scenario, {})).wholeEpochSeconds, expected));
        QVERIFY(isWithin(
            0.01, estimateEpoch(modelInput(scenario, 5000, 0)).wholeEpochSeconds(), expected));
    }
};

QTEST_MAIN(PhaseTimesTest)
#include "tst_phase_times.moc"
