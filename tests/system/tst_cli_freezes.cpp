// SPDX-License-Identifier: GPL-3.0-or-later
// A worker process is frozen in a run that goes on without those that die: who waits for it, and
// how long.
#include "tests/system/departing_run.h"

#include <QJsonArray>
#include <QTest>

#include <csignal>

using namespace ringside;

class CliFreezes : public QObject {
    Q_OBJECT
private slots:
    void aFrozenWorkerIsWaitedFor();
    void aDeathWaitsForWhoIsFrozen();
    void nobodyResumesWhoIsFrozen();
    void whoeverWatchesIsWaitedForButNotForEver();
    void aSleepIsNoSilence();
    void cleanup() { QVERIFY2(m_cli.runtimeFolders().isEmpty(), "a run left its folder"); }

private:
    CommandLine m_cli;
};

/// Said before: an eager worker that is frozen is waited for, one of the asynchronous server is
/// not.
void CliFreezes::aFrozenWorkerIsWaitedFor() {
    const QString faults = R"([{"at":{"cluster_s":0.2},"node":"worker-2","action":"freeze"},
        {"at":{"cluster_s":0.7},"node":"worker-2","action":"resume"}])";
    for (const QString& kind : {QStringLiteral("eager-solo"), QStringLiteral("ps-async")}) {
        const QString path = kind + "-frozen.ringside";
        const QJsonObject json = finished(m_cli, departingRun(kind, faults, path), 0);
        QVERIFY2(!json.isEmpty(), qPrintable(kind));
        const Record record = recordOf(m_cli.path(path));
        const auto within
            = [](Time at) { return at > Time::fromSeconds(0.3) && at < Time::fromSeconds(0.65); };
        int others = 0;
        for (const StepEvent& step : record.steps)
            others += step.node != 2 && within(step.done);
        const bool waits = kind == "eager-solo";
        QVERIFY2(waits == (others == 0), qPrintable(QString("%1: %2").arg(kind).arg(others)));
        const QString said = json.value("policy")["on_freeze"].toString();
        QVERIFY2(said.contains(waits ? "wait" : "continue"), qPrintable(said));
    }
}

/// A frozen worker may hold the only finished sum: the others wait for it, and say so at once.
void CliFreezes::aDeathWaitsForWhoIsFrozen() {
    const QString faults = R"([{"at":{"cluster_s":0.2},"node":"worker-2","action":"freeze"},
        {"at":{"cluster_s":0.3},"node":"worker-1","action":"kill"},
        {"at":{"cluster_s":0.9},"node":"worker-2","action":"resume"}])";
    for (const QString& kind :
        {QStringLiteral("eager-majority"), QStringLiteral("gossip"), QStringLiteral("ps-async")}) {
        const auto process = m_cli.start(departingRun(kind, faults, kind + "-both.ringside"));
        const CallResult result = ended(*process);
        QCOMPARE(result.code, 0);
        const auto waits
            = result.error.indexOf("As long as worker-2 is frozen, training cannot continue");
        const auto decided
            = result.error.indexOf("worker-1 has ended (killed by an injected fault) in step ");
        QVERIFY2(waits >= 0 && waits < decided, result.error);
        QCOMPARE(result.json().value("outcome")["deaths"].toArray().size(), 1);
    }
}

void CliFreezes::nobodyResumesWhoIsFrozen() {
    const QString faults = R"([{"at":{"cluster_s":0.2},"node":"worker-2","action":"freeze"},
        {"at":{"cluster_s":0.3},"node":"worker-1","action":"kill"}])";
    const auto process = m_cli.start(departingRun("eager-solo", faults, "held.ringside"));
    const CallResult result = ended(*process);
    QCOMPARE(result.code, 1);
    const QJsonObject outcome = result.json().value("outcome").toObject();
    const QString reason = outcome.value("reason").toString();
    QVERIFY2(reason.contains("worker-2 was frozen, and no resume is scheduled")
            && reason.contains("; worker-1 killed by an injected fault in step ")
            && reason.endsWith("without worker-2 the other workers cannot recover"),
        qPrintable(reason));
    const QJsonArray deaths = outcome.value("deaths").toArray();
    QCOMPARE(deaths.size(), 1);
    QVERIFY2(
        deaths[0].toString().endsWith("; the run ended before the other workers had recovered."),
        qPrintable(deaths[0].toString()));
}

/// Somebody could resume the frozen one, and does not. Then the run ends as without anybody.
void CliFreezes::whoeverWatchesIsWaitedForButNotForEver() {
    const QString faults = R"([{"at":{"cluster_s":0.2},"node":"worker-2","action":"freeze"},
        {"at":{"cluster_s":0.3},"node":"worker-1","action":"kill"}])";
    const auto process
        = m_cli.start(departingRun("eager-solo", faults, "alone.ringside") << "--control"
                                                                           << "--stall-timeout"
                                                                           << "1");
    QVERIFY(awaitLine(*process,
        [](const QJsonObject& line) { return line.value("topic").toString() == "awaited"; }));
    QVERIFY(awaitLine(*process, [](const QJsonObject& line) {
        const QString reason = line.value("reason").toString();
        return reason.contains("; worker-1 killed by an injected fault in step ")
            && reason.endsWith("without worker-2 the other workers cannot recover");
    }));
    QCOMPARE(ended(*process).code, 1); // its standard input is open all the time
}

/// Everything stands still for a while, as when a lid is closed: nobody is blamed, cluster time has
/// not gone on, and the run says so and does.
void CliFreezes::aSleepIsNoSilence() {
    const auto process
        = m_cli.start(smallRun() << words("--set training.steps=100000 --control --pace 1 "
                                          "--record slept.ringside"));
    QVERIFY(awaitStep(*process, 20));
    const QList<qint64> nodes = nodesOf(process->processId());
    constexpr int sleepS = 6;
    QVERIFY(sendSignal(process->processId(), SIGSTOP));
    for (const qint64 node : nodes)
        QVERIFY(sendSignal(node, SIGSTOP));
    QTest::qWait(sleepS * 1000);
    for (const qint64 node : nodes)
        QVERIFY(sendSignal(node, SIGCONT));
    QVERIFY(sendSignal(process->processId(), SIGCONT));
    QStringList said;
    double before = 0, after = 0;
    QVERIFY(awaitLine(*process, [&](const QJsonObject& line) {
        if (line.contains("warning"))
            said << line["warning"].toString().left(25);
        double& latest = said.isEmpty() ? before : after;
        latest = std::max(latest, line["progress"]["cluster_s"].toDouble());
        return after > 0;
    }));
    QCOMPARE(said, QStringList("the run was suspended for"));
    QVERIFY2(after - before < sleepS - 1, qPrintable(QString::number(after - before)));
    QVERIFY(sendSignal(process->processId(), SIGINT));
    QCOMPARE(ended(*process).code, 130);
}

QTEST_GUILESS_MAIN(CliFreezes)
#include "tst_cli_freezes.moc"
