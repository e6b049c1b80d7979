// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/allreduce_check.h"

#include "engine/collectives/allreduce.h"
#include "engine/python/call_server.h"
#include "engine/python/sum_diagnosis.h"
#include "engine/scenario/quantity_text.h"

#include <algorithm>

namespace ringside::python {

namespace {

constexpr int unevenLength = 101; // a prime
/// Of the gradient whose cost is reported; every number of workers divides it.
constexpr int costLength = 13'440;

Scenario networkOf(int workers) {
    Scenario network;
    network.cluster.workers = workers;
    network.cluster.bandwidthBitsPerS = checkBandwidthBitsPerS;
    network.cluster.latencyS = checkLatencyS;
    network.cluster.gradientBytes = 4.0 * costLength;
    return network;
}

std::vector<BuiltInTime> builtInTimes(int workers) {
    const Vector sizeOnly({}, costLength, std::nullopt);
    const Tag tag{MessageKind::Exchange};
    const auto timeOf = [&](Task<> (*allreduce)(Node&, Vector, Tag)) {
        return simulateOnce(networkOf(workers), [&](Node& node) {
            return allreduce(node, sizeOnly, tag);
        }).seconds;
    };
    const auto direct = [](Node& node, Vector gradient, Tag first) {
        return directAllreduce(node, gradient, {}, first);
    };
    return {{"ring", timeOf(ringAllreduce)}, {"halving-doubling", timeOf(halvingDoublingAllreduce)},
        {"recursive-doubling", timeOf(recursiveDoublingAllreduce)}, {"p2p", timeOf(direct)}};
}

Traffic run(Checker& checker, Gradients& gradients) {
    const auto workers = static_cast<int>(gradients.size());
    CheckResult& result = checker.result();
    result.length = static_cast<int>(gradients.front().size());
    result.test = countText(workers, "worker", "workers") + " and " + std::to_string(result.length)
        + " elements";
    return checker.run(networkOf(workers), [&](Node& node) {
        return checker.program().allreduce(
            node, gradients[static_cast<std::size_t>(node.rank())], 0);
    });
}

/// Repeats the last test with marked inputs, and keeps its first output.
RankFailed diagnosis(Checker& checker, const WrongElement& wrong) {
    CheckResult& result = checker.result();
    const std::vector<std::string> output = result.output;
    Gradients marked = markedGradients(result.workers, result.length);
    run(checker, marked);
    result.output = output;
    return RankFailed({"wrong-sum", explainWrongSum(wrong, marked), wrong.rank});
}

Traffic checkSum(Checker& checker, int workers, int length) {
    const Gradients inputs = integerGradients(workers, length);
    Gradients results = inputs;
    Traffic traffic = run(checker, results);
    if (const std::optional<WrongElement> wrong = firstWrongElement(inputs, results))
        throw diagnosis(checker, *wrong);
    return traffic;
}

void checkRounding(Checker& checker, int workers) {
    const Gradients inputs = fractionalGradients(workers, unevenLength);
    Gradients results = inputs;
    run(checker, results);
    if (const std::optional<WrongElement> wrong = firstWrongElement(inputs, results, 1e-5))
        throw diagnosis(checker, *wrong);
    if (std::ranges::count(results, results.front()) < workers)
        checker.warn({"rounding",
            "the workers add in different orders, so their sums differ by rounding and their "
            "model replicas would drift apart"});
}

/// The shortest gradient comes first, because it is the easiest to debug.
void checkWorkers(Checker& checker, int workers) {
    checkSum(checker, workers, 2 * workers);
    checkSum(checker, workers, unevenLength);
    checkRounding(checker, workers);
    const Traffic traffic = checkSum(checker, workers, costLength);
    if (workers > 1)
        checker.result().costs.push_back(
            {workers, traffic.busiestBytes, 4.0 * costLength * 2 * (workers - 1) / workers,
                traffic.seconds, builtInTimes(workers)});
}

} // namespace

CheckResult checkAllreduce(const PythonLauncher& launcher, const PythonCode& code) {
    Checker checker(launcher, code);
    checker.result().workload = byteText(4.0 * costLength);
    try {
        for (int workers = 1; workers <= maxCheckedWorkers; ++workers)
            checkWorkers(checker, workers);
    } catch (const RankFailed& failed) {
        checker.result().failure = failed.finding;
    }
    return checker.result();
}

} // namespace ringside::python
