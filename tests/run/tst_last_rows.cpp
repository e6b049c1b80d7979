// SPDX-License-Identifier: GPL-3.0-or-later
// Real runs whose telemetry arrives long after their control messages, as on a busy machine.
#include "engine/results/run_metrics.h"
#include "engine/run/coordinator.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/words.h"
#include "engine/simulated/simulate.h"
#include "tests/support/adapted.h"
#include "tests/support/paths.h"

#include <QTemporaryDir>
#include <QtTest>

#include <dlfcn.h>
#include <zmq.h>

#include <deque>

using namespace ringside;

namespace {

/// Stands between the coordinator and its sockets. Polls are counted, so nothing depends on a
/// clock.
struct SlowTelemetry {
    static constexpr int delayPolls = 30;
    struct Batch {
        std::string bytes;
        int duePoll = 0;
    };
    std::deque<Batch> held;
    int polls = 0, received = 0;
    int lostBatch = -1; ///< by order of arrival
    bool exited = false; ///< a node that exits discards what has not been read

    void add(std::string bytes) {
        if (received++ != lostBatch)
            held.push_back({std::move(bytes), polls + delayPolls});
    }
    std::optional<std::string> poll() {
        if (exited || held.empty() || held.front().duePoll > polls) {
            ++polls;
            return std::nullopt;
        }
        std::string bytes = std::move(held.front().bytes);
        held.pop_front();
        return bytes;
    }
} telemetry;

std::string_view bytesOf(zmq_msg_t* message) {
    return {static_cast<const char*>(zmq_msg_data(message)), zmq_msg_size(message)};
}

template <typename Function>
Function* realFunction(const char* name) {
    return reinterpret_cast<Function*>(dlsym(RTLD_NEXT, name));
}

} // namespace

extern "C" int zmq_msg_send(zmq_msg_t* message, void* socket, int flags) {
    telemetry.exited |= bytesOf(message) == R"({"type":"exit"})";
    return realFunction<decltype(zmq_msg_send)>("zmq_msg_send")(message, socket, flags);
}

extern "C" int zmq_msg_recv(zmq_msg_t* message, void* socket, int flags) {
    static const auto receive = realFunction<decltype(zmq_msg_recv)>("zmq_msg_recv");
    int type = 0;
    std::size_t size = sizeof type;
    if (zmq_getsockopt(socket, ZMQ_TYPE, &type, &size) != 0 || type != ZMQ_PULL)
        return receive(message, socket, flags);
    while (receive(message, socket, flags) >= 0)
        telemetry.add(std::string(bytesOf(message)));
    const std::optional<std::string> batch = telemetry.poll();
    if (!batch) {
        errno = EAGAIN;
        return -1;
    }
    zmq_msg_close(message);
    zmq_msg_init_size(message, batch->size());
    std::ranges::copy(*batch, static_cast<char*>(zmq_msg_data(message)));
    return static_cast<int>(batch->size());
}

namespace {

class Stopper final : public RunObserver {
public:
    Coordinator* coordinator = nullptr; ///< stopped after the third step, if set

private:
    void progress(const RunProgress& now) override {
        if (coordinator && now.step >= 3)
            coordinator->stop(Topic::Asked);
    }
};

struct FinishedRun {
    RunResult result;
    std::string recordFailure;
};

FinishedRun runWithProcesses(const Scenario& scenario, bool stops = false) {
    const QTemporaryDir folder;
    const std::string record = folder.filePath("r.ringside").toStdString();
    Stopper observer;
    Coordinator coordinator(scenario,
        {.nodeProgram = buildPath("bin/ringside-node").toStdString(),
            .recordPath = record,
            .version = RINGSIDE_VERSION,
            .pace = stops ? 1 : Leash::fullSpeed},
        observer);
    observer.coordinator = stops ? &coordinator : nullptr;
    coordinator.run();
    return {resultFromRecord(record), coordinator.recordFailure()};
}

Scenario shortRun(ArchitectureKind kind, const std::vector<std::string>& settings = {}) {
    const Scenario base = withSettings({},
        {"cluster.workers=4", "training.batch=8", "training.steps=12", "cluster.compute.kind=fixed",
            "cluster.compute.seconds=0.01"});
    return withSettings(adaptedTo(base, kind), settings);
}

std::int64_t gradientsInAccounts(const RunResult& result) {
    std::int64_t gradients = 0;
    for (const NodeAccount& account : result.accounts)
        gradients += account.gradients;
    return gradients;
}

} // namespace

class LastRows : public QObject {
    Q_OBJECT
private slots:
    void init() { telemetry = {}; }

    void runEqualsItsSimulation_data() {
        QTest::addColumn<ArchitectureKind>("kind");
        QTest::addColumn<std::vector<std::string>>("settings");
        using Settings = std::vector<std::string>;
        for (const Word<ArchitectureKind>& kind : vocabulary<ArchitectureKind>().words)
            QTest::newRow(std::string(kind.text).c_str()) << kind.value << Settings{};
        const std::string kill = R"(faults=[{"at":{"step":6},"node":"worker-1","action":"kill"}])";
        QTest::newRow("a death ends it") << ArchitectureKind::Ring << Settings{kill};
        QTest::newRow("it outlives a death")
            << ArchitectureKind::EagerSolo << Settings{kill, "architecture.on_death=continue"};
        QTest::newRow("a worker stays frozen")
            << ArchitectureKind::Ring
            << Settings{R"(faults=[{"at":{"step":6},"node":"worker-1","action":"freeze"}])"};
    }
    void runEqualsItsSimulation() {
        QFETCH(const ArchitectureKind, kind);
        QFETCH(const std::vector<std::string>, settings);
        const Scenario scenario = shortRun(kind, settings);
        const auto [real, failure] = runWithProcesses(scenario);
        const RunResult simulated = simulate(scenario, {.train = true});
        QVERIFY(telemetry.exited);
        QVERIFY(telemetry.held.empty());
        QCOMPARE(failure, "");
        QCOMPARE(real.end.outcome, simulated.end.outcome);
        QCOMPARE(real.end.weightsSha256, simulated.end.weightsSha256);
        QCOMPARE(real.evaluations.size(), simulated.evaluations.size());
        QCOMPARE(real.eagerRounds.size(), simulated.eagerRounds.size());
        QVERIFY(gradientsInAccounts(real) > 0);
        QCOMPARE(gradientsInAccounts(real), gradientsInAccounts(simulated));
        QCOMPARE(incompleteTotalsReason(real), "");
    }

    void measuredRunIsComplete_data() {
        QTest::addColumn<QString>("onDeath");
        QTest::newRow("stop") << "stop";
        QTest::newRow("continue") << "continue"; // its nodes keep serving after their last step
    }
    void measuredRunIsComplete() {
        QFETCH(const QString, onDeath);
        const auto [real, failure] = runWithProcesses(shortRun(ArchitectureKind::EagerMajority,
            {"cluster.emulate=false", "architecture.on_death=" + onDeath.toStdString()}));
        QVERIFY(telemetry.held.empty());
        QCOMPARE(real.end.outcome, Outcome::Finished);
        QCOMPARE(real.eagerRounds.size(), 12U);
        QCOMPARE(real.evaluations.size(), 1U);
        QCOMPARE(incompleteTotalsReason(real), "");
    }

    void stoppedRunKeepsAllRows() {
        const auto [real, failure]
            = runWithProcesses(shortRun(ArchitectureKind::Ring, {"training.steps=100000"}), true);
        QVERIFY(telemetry.held.empty());
        QCOMPARE(real.end.outcome, Outcome::Stopped);
        QCOMPARE(failure, "");
        QCOMPARE(incompleteTotalsReason(real), "");
    }

    /// The command line turns a record failure into exit code 3.
    void lostBatchIsReported() {
        telemetry.lostBatch = 0;
        const auto [real, failure]
            = runWithProcesses(shortRun(ArchitectureKind::EagerMajority, {"training.steps=600"}));
        QVERIFY2(failure.starts_with("The run file is incomplete"), failure.c_str());
        QVERIFY(real.end.topic != Topic::LedgerWrong);
        QVERIFY(!incompleteTotalsReason(real).empty());
    }
};

QTEST_GUILESS_MAIN(LastRows)
#include "tst_last_rows.moc"
