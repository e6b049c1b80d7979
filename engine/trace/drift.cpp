// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/trace/drift.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {
constexpr Step measurements = 240;
constexpr double mostBytes = 200e6;
} // namespace

bool measuresDrift(const Scenario& scenario) {
    return isEager(scenario.architecture.kind) && !isFederated(scenario.architecture)
        && scenario.architecture.divisor == Divisor::Workers
        && optimizerSlots(scenario.training) == 0 && scenario.training.weightDecay == 0;
}

bool replicasDrift(const Scenario& scenario) {
    return scenario.architecture.missedResults == MissedResults::Newest;
}

Step driftInterval(const Scenario& scenario, Step rounds) {
    const double vectors = scenario.cluster.workers * (replicasDrift(scenario) ? 2.0 : 1.0) + 1;
    const double bytes = vectors * 4.0 * static_cast<double>(parameterCount(scenario.model.layers));
    const auto few = static_cast<Step>(
        std::ceil(static_cast<double>(rounds) * std::max(bytes, 1.0) / mostBytes));
    return std::max({Step{1}, (rounds + measurements - 1) / measurements, few});
}

double DriftBounds::printed() const {
    const double missing = static_cast<double>(workers - smallestQuorum);
    return rate * rate * delay * squaredNorm * missing / (workers * static_cast<double>(workers));
}

double DriftBounds::safe() const {
    const double missing = delay * static_cast<double>(workers - smallestQuorum);
    return rate * rate * missing * missing * squaredNorm / (workers * static_cast<double>(workers));
}

DriftBounds driftBounds(const Scenario& scenario, const EagerBook& book) {
    double scale = 1;
    if (sumsGradients(scenario))
        scale = scenario.cluster.workers;
    return {.rate = scenario.training.learningRate * scale,
        .squaredNorm = book.largestSquaredNorm(),
        .workers = scenario.cluster.workers,
        .smallestQuorum = book.smallestQuorum(),
        .delay = book.largestAge()};
}

DriftGap driftGap(const EagerBook& book) {
    if (book.lostResults() > 0)
        return DriftGap::LostResults;
    const std::optional<std::int32_t> delay = book.delayBound();
    // Without any late gradient both bounds are 0, and a pending one is all that shifts the
    // weights.
    return !delay || (*delay == 0 && book.ledger().pending > 0) ? DriftGap::UnappliedGradients
                                                                : DriftGap::None;
}

double largestDrift(std::span<const DriftEvent> events) {
    double largest = 0;
    for (const DriftEvent& event : events)
        largest = std::max(largest, event.squaredDistance);
    return largest;
}

} // namespace ringside
