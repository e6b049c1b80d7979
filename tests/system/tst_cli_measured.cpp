// SPDX-License-Identifier: GPL-3.0-or-later
// Measured compute: a gradient takes the processor time that it really took, whatever else the host
// was doing.
#include "engine/record/record.h"
#include "tests/support/tier.h"
#include "tests/support/timing_report.h"
#include "tests/system/command_line.h"
#include "tests/system/fixed_calibration.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

#include <csignal>

using namespace ringside;

class CliMeasured : public QObject {
    Q_OBJECT
private slots:
    void aGradientTakesItsProcessorTime();
    void aSlowedWorkerIsNamedWithoutACause();
    void oneComputerClaimsOnlyWhatWasMeasured();

private:
    CommandLine m_cli;
};

/// All nodes are stopped for half a second in the middle of the run: clocks on the wall go on.
void CliMeasured::aGradientTakesItsProcessorTime() {
    const int stepCount = byTier(100, 100, 300);
    const auto process = m_cli.start({"run", "first-run", "--set",
        R"(cluster.compute={"kind":"measured"})", "--set", "model.layers=[196,512,10]", "--set",
        "training.batch=100", "--set", QString("training.steps=%1").arg(stepCount), "--record",
        "measured.ringside", "--control"});
    QVERIFY(awaitStep(*process, 10));
    const QList<qint64> nodes = nodesOf(process->processId());
    for (const int number : {SIGSTOP, SIGCONT}) {
        for (const qint64 node : nodes)
            sendSignal(node, number);
        QTest::qWait(500);
    }
    const CallResult result = ended(*process);
    QVERIFY2(result.code == 0, result.error);
    RunReader reader(m_cli.path("measured.ringside").toStdString());
    std::vector<StepEvent> steps;
    Time calibrated;
    for (bool more = true; more;) {
        const RunBatch batch = reader.read();
        steps.insert(steps.end(), batch.steps.begin(), batch.steps.end());
        if (batch.run)
            calibrated = Time::fromSeconds(batch.run->calibratedComputeS);
        more = batch.more;
    }
    QCOMPARE(static_cast<int>(steps.size()), 4 * stepCount);
    const Time least{calibrated.ps / 2 - 1000};
    double longestSeconds = 0;
    for (const StepEvent& step : steps) {
        const Time took = step.computeEnd - step.computeBegin;
        const Time wall = Time::fromSeconds(step.realComputeSeconds + 1e-4);
        QVERIFY(took >= least && took <= std::max(wall, calibrated));
        if (step.realComputeSeconds >= 0.4) // it was stopped, by this test or by the scheduler
            QVERIFY(took.seconds() < 0.8 * step.realComputeSeconds);
        longestSeconds = std::max(longestSeconds, took.seconds());
    }
    reportTiming("measured-gradient", 1000 * longestSeconds);
}

/// Without emulation, the operating system stops one worker for nine tenths of the time. No
/// simulation knows this host's network, so the result says whom the other worker waited for, and
/// no more.
void CliMeasured::aSlowedWorkerIsNamedWithoutACause() {
    const auto process = m_cli.start({"run", "first-run", "--set", "cluster.emulate=false", "--set",
        R"(cluster.compute={"kind":"measured"})", "--set", "cluster.workers=2", "--set",
        "model.layers=[196,512,512,10]", "--set", "training.batch=2000", "--set",
        QString("training.epochs=%1").arg(byTier(4, 4, 12)), "--record", "slowed.ringside",
        "--control"});
    QVERIFY(awaitState(*process, "running"));
    const QList<qint64> nodes = nodesOf(process->processId());
    QCOMPARE(nodes.size(), 2);
    while (sendSignal(nodes.back(), SIGSTOP) && process->state() == QProcess::Running) {
        QTest::qWait(45);
        sendSignal(nodes.back(), SIGCONT);
        QTest::qWait(5);
    }
    sendSignal(nodes.back(), SIGCONT);
    QCOMPARE(ended(*process).code, 0);
    const QJsonObject result = m_cli.call(words("inspect slowed.ringside --json")).json();
    const QJsonArray workers = result["nodes"].toArray();
    const int slowed = workers[1]["compute_s"].toDouble() > workers[0]["compute_s"].toDouble();
    const QJsonObject verdict = result["verdict"].toObject();
    QCOMPARE(verdict["kind"].toString(), "observed");
    QVERIFY(verdict["cost_s"].isNull());
    const QString text = verdict["text"].toString();
    QVERIFY2(
        text.contains(QString("They wait mostly for worker %1").arg(slowed)), qPrintable(text));
    qInfo("%s", qPrintable(text));
    const QJsonObject other = workers[1 - slowed].toObject();
    QVERIFY(other["wait_s"].toDouble() > other["compute_s"].toDouble());
    QCOMPARE(other["wait_by_cause_s"].toObject()["U"].toDouble(), other["wait_s"].toDouble());
}

void CliMeasured::oneComputerClaimsOnlyWhatWasMeasured() {
    if (!isFullTier())
        cacheFixedCalibration("measured", m_cli.path("cache"));
    const QJsonObject run
        = m_cli
              .call(words(
                  R"(run measured --architecture eager-solo --set training.epochs=3 --set cluster.stragglers=[{"kind":"fixed","worker":1,"factor":4}] --record one.ringside --json)"))
              .json();
    const double predicted = run["model"]["epoch_s"].toDouble();
    QVERIFY(predicted > 0);
    QVERIFY(run["verdict"]["saved_s"].isNull() && run["verdict"]["stale_share"].isDouble());

    const QJsonValue explained
        = QJsonDocument::fromJson(m_cli.call(words("explain one.ringside --json")).out)[0];
    QCOMPARE(explained["model_epoch_s"].toDouble(), predicted);
    QCOMPARE(explained["gap"]["latency_s"].toDouble(1), 0);
    QCOMPARE(explained["gap"]["bandwidth_s"].toDouble(1), 0);
    QVERIFY(std::abs(explained["gap"]["unexplained_s"].toDouble()
                - run["verdict"]["unexplained_s"].toDouble())
        < 0.01 * explained["measured_epoch_s"].toDouble());

    const QJsonObject advice = m_cli.call(words("advise one.ringside --json")).json();
    QCOMPARE(advice["rows"], QJsonArray());
}

QTEST_GUILESS_MAIN(CliMeasured)
#include "tst_cli_measured.moc"
