// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/allreduce_check.h"

#include "engine/base/file_text.h"
#include "engine/base/text_encoding.h"
#include "engine/collectives/allreduce.h"
#include "engine/python/python_allreduce.h"
#include "engine/python/sum_diagnosis.h"
#include "engine/sim/virtual_cluster.h"
#include "engine/strategies/run_plan.h"
#include "engine/trace/events.h"

#include <algorithm>

namespace ringside::python {

namespace {

constexpr int unevenLength = 101; // a prime
constexpr std::size_t maxSourceBytes = 1 << 20;

class NoTrace final : public TraceSink {
public:
    void message(const MessageEvent&) override { }
    void state(const StateEvent&) override { }
    void step(const StepEvent&) override { }
    void snapshot(const Snapshot&) override { }
};

struct Traffic {
    double seconds = 0, busiestBytes = 0;
};

/// Runs one program per node on the network of the check.
template <typename Program>
Traffic simulateOnce(int workers, Program program) {
    Scenario network;
    network.cluster.workers = workers;
    network.cluster.bandwidthBitsPerS = checkBandwidthBitsPerS;
    network.cluster.latencyS = checkLatencyS;
    network.cluster.gradientBytes = 4.0 * costLength;
    NoTrace trace;
    VirtualCluster cluster(workers, 0, nicSettings(network), trace);
    for (Rank rank = 0; rank < workers; ++rank)
        cluster.node(rank).spawn(program(cluster.node(rank)));
    cluster.run();
    Traffic traffic{cluster.end().seconds()};
    for (Rank rank = 0; rank < workers; ++rank)
        traffic.busiestBytes
            = std::max(traffic.busiestBytes, cluster.node(rank).account().bytesSent.value);
    return traffic;
}

std::vector<BuiltInTime> builtInTimes(int workers) {
    const Vector sizeOnly({}, costLength, std::nullopt);
    const Tag tag{MessageKind::Exchange};
    const auto timeOf = [&](Task<> (*allreduce)(Node&, Vector, Tag)) {
        return simulateOnce(workers, [&](Node& node) {
            return allreduce(node, sizeOnly, tag);
        }).seconds;
    };
    const auto direct = [](Node& node, Vector gradient, Tag first) {
        return directAllreduce(node, gradient, {}, first);
    };
    return {{"ring", timeOf(ringAllreduce)}, {"halving-doubling", timeOf(halvingDoublingAllreduce)},
        {"recursive-doubling", timeOf(recursiveDoublingAllreduce)}, {"p2p", timeOf(direct)}};
}

class AllreduceChecker {
public:
    AllreduceChecker(const PythonLauncher& launcher, const std::string& path)
        : m_result{.file = std::filesystem::path(path).filename()}
        , m_processes(launcher.start(maxCheckedWorkers, m_result.file,
              decodeText(fileText(path, maxSourceBytes)).text)) { }

    CheckResult check() {
        try {
            for (int workers = 1; workers <= maxCheckedWorkers; ++workers)
                checkWorkers(workers);
        } catch (const RankFailed& failed) {
            m_result.failure = failed.finding;
        }
        return m_result;
    }

private:
    /// The shortest gradient comes first, because it is the easiest to debug.
    void checkWorkers(int workers) {
        checkSum(workers, 2 * workers);
        checkSum(workers, unevenLength);
        checkRounding(workers);
        const Traffic traffic = checkSum(workers, costLength);
        if (workers > 1)
            m_result.costs.push_back(
                {workers, traffic.busiestBytes, 4.0 * costLength * 2 * (workers - 1) / workers,
                    traffic.seconds, builtInTimes(workers)});
    }

    Traffic checkSum(int workers, int length) {
        const Gradients inputs = integerGradients(workers, length);
        Gradients results = inputs;
        const Traffic traffic = run(results);
        if (const std::optional<WrongElement> wrong = firstWrongElement(inputs, results))
            throw diagnosis(*wrong);
        return traffic;
    }

    void checkRounding(int workers) {
        const Gradients inputs = fractionalGradients(workers, unevenLength);
        Gradients results = inputs;
        run(results);
        if (const std::optional<WrongElement> wrong = firstWrongElement(inputs, results, 1e-5))
            throw diagnosis(*wrong);
        if (std::ranges::count(results, results.front()) < workers)
            warn({"rounding",
                "the workers add in different orders, so their sums differ by rounding and their "
                "model replicas would drift apart"});
    }

    /// Repeats the last test with marked inputs, and keeps its first output.
    RankFailed diagnosis(const WrongElement& wrong) {
        const std::vector<std::string> output = m_result.output;
        Gradients marked = markedGradients(m_result.workers, m_result.length);
        run(marked);
        m_result.output = output;
        return RankFailed({"wrong-sum", explainWrongSum(wrong, marked), wrong.rank});
    }

    Traffic run(Gradients& gradients) {
        m_result.workers = static_cast<int>(gradients.size());
        m_result.length = static_cast<int>(gradients.front().size());
        std::vector<CallLog> logs(gradients.size());
        std::optional<Finding> failure;
        Traffic traffic;
        try {
            traffic = simulateOnce(m_result.workers, [&](Node& node) {
                const auto rank = static_cast<std::size_t>(node.rank());
                return pythonAllreduce(
                    node, *m_processes[rank], gradients[rank], logs, m_result.file);
            });
        } catch (const StandsStill&) {
            failure = explainDeadlock(logs, m_result.file);
        } catch (const RankFailed& failed) {
            failure = failed.finding;
        }
        m_result.output.clear();
        for (std::size_t rank = 0; rank < logs.size(); ++rank)
            m_result.output.push_back(m_processes[rank]->takeOutput());
        if (failure)
            throw RankFailed(*failure);
        addWarnings(logs);
        return traffic;
    }

    void addWarnings(const std::vector<CallLog>& logs) {
        const std::vector<Finding> unfinished = unfinishedRequests(logs, m_result.file);
        for (const Finding& finding : unfinished)
            warn(finding);
        for (const CallLog& log : logs)
            for (const Finding& finding : log.warnings)
                warn(finding);
        if (const std::optional<Finding> deadlock = unbufferedDeadlock(logs, m_result.file))
            warn(*deadlock);
    }

    /// The first of each kind stands for the others.
    void warn(const Finding& finding) {
        if (std::ranges::count(m_result.warnings, finding.kind, &Finding::kind) == 0)
            m_result.warnings.push_back(finding);
    }

    CheckResult m_result;
    std::vector<std::unique_ptr<RankProcess>> m_processes;
};

} // namespace

CheckResult checkAllreduce(const PythonLauncher& launcher, const std::string& path) {
    return AllreduceChecker(launcher, path).check();
}

} // namespace ringside::python
