// SPDX-License-Identifier: GPL-3.0-or-later
// Workers that are started anew by hand, or by the clock on the wall.
#include "tests/system/command_line.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace ringside;

namespace {

/// Four workers, steps of 10 ms and a bit.
QStringList run(const QString& kind) {
    return {"run", "first-run", "--json", "--set", "architecture.kind=" + kind, "--set",
        "architecture.on_death=continue", "--set", "cluster.bandwidth_bits_per_s=1e9", "--set",
        R"(cluster.compute={"kind":"lognormal","mean_s":0.01,"cv":0.3})", "--record",
        kind + ".ringside"};
}

} // namespace

class CliReturns : public QObject {
    Q_OBJECT
private slots:
    void startedAnewByHand_data();
    void startedAnewByHand();
    void deathsByTheClock();
    void cleanup() { QVERIFY2(m_cli.runtimeFolders().isEmpty(), "a run left its folder"); }

private:
    CommandLine m_cli;
};

void CliReturns::startedAnewByHand_data() {
    QTest::addColumn<QString>("kind");
    for (const char* kind :
        {"eager-solo", "eager-majority", "eager-quorum", "ps-async", "gossip", "local-sgd"})
        QTest::newRow(kind) << QString::fromUtf8(kind);
}

/// One worker is killed and comes back, another one that lives is started anew.
void CliReturns::startedAnewByHand() {
    QFETCH(QString, kind);
    const auto process = m_cli.start(run(kind) << "--set"
                                               << "training.steps=200"
                                               << "--control"
                                               << "--pace"
                                               << "0.25");
    QVERIFY(awaitStep(*process, 5));
    for (const char* order : {R"({"do":"fault","node":"worker-2","action":"kill"})",
             R"({"do":"fault","node":"worker-2","action":"restart"})",
             R"({"do":"fault","node":"worker-1","action":"restart"})",
             R"({"do":"pace","value":"full"})"}) {
        process->write(order);
        process->write("\n");
        QVERIFY2(awaitLine(*process,
                     [](const QJsonObject& line) { return line.value("answer") == "accepted"; }),
            order);
    }
    const CallResult result = ended(*process);
    QVERIFY2(result.code == 0, result.error);
    const QByteArray last = result.out.trimmed().split('\n').last();
    const QJsonObject outcome = QJsonDocument::fromJson(last).object().value("outcome").toObject();
    QStringList back;
    for (const auto& sentence : outcome.value("restarts").toArray())
        if (sentence.toString().contains("rejoins at"))
            back << sentence.toString().section(' ', 0, 0);
    back.sort();
    QCOMPARE(back, (QStringList{"worker-1", "worker-2"}));
}

/// Without emulation a death counts when it is heard of, and the others train while a process
/// starts, so that it may come too late.
void CliReturns::deathsByTheClock() {
    for (const QString& kind :
        {QStringLiteral("eager-majority"), QStringLiteral("ps-async"), QStringLiteral("gossip")}) {
        const auto process = m_cli.start({"run", "first-run", "--json", "--set",
            "architecture.kind=" + kind, "--set", "architecture.on_death=continue", "--set",
            "cluster.emulate=false", "--set", "training.steps=400", "--set",
            R"(faults=[{"at":{"step":50},"node":"worker-1","action":"kill"},)"
            R"({"at":{"step":90},"node":"worker-1","action":"restart"}])",
            "--record", kind + "-clock.ringside", "--control"}); // --control skips the calibration
        CallResult result = ended(*process);
        QVERIFY2(result.code == 0, result.error);
        result.out = result.out.trimmed().split('\n').last();
        const QJsonObject outcome = result.json().value("outcome").toObject();
        QCOMPARE(outcome.value("restarts").toArray().size(), 1);
    }
}

QTEST_GUILESS_MAIN(CliReturns)
#include "tst_cli_returns.moc"
