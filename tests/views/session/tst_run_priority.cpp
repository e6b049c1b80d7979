// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/waiting.h"
#include "views/session/run_process.h"

#include <QSignalSpy>
#include <QTest>

#include <algorithm>
#include <unistd.h>

using namespace ringside;

class RunPriorityTest : public QObject {
    Q_OBJECT
private slots:
    void onlyLargeRunsWithFixedTimesYield() {
        Scenario scenario = scenarioFromJson(builtInScenarios().front().text);
        scenario.cluster.workers = 24;
        QCOMPARE(nicenessFor(scenario, 2), 17);
        QCOMPARE(nicenessFor(scenario, 16), 0);
        Scenario measured = scenario;
        measured.cluster.compute.kind = ComputeKind::Measured;
        QCOMPARE(nicenessFor(measured, 2), 0);
        scenario.cluster.emulate = false;
        QCOMPARE(nicenessFor(scenario, 2), 0);
    }

    void theChildProcessGetsTheNiceValue() {
        CoordinatorCall call("nice"); // prints its own nice value
        QSignalSpy ended(&call, &CoordinatorCall::ended);
        call.start({}, 3);
        QVERIFY(ended.wait(hangTimeoutMs));
        QCOMPARE(ended[0][1].toString().trimmed().toInt(), std::min(19, ::nice(0) + 3));
    }
};

QTEST_GUILESS_MAIN(RunPriorityTest)
#include "tst_run_priority.moc"
