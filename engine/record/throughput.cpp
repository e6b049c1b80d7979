// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/throughput.h"

#include <algorithm>

namespace ringside {

std::int64_t finishedGradients(std::int64_t stepRows, std::span<const NodeAccount> accounts,
    std::span<const ChangeEvent> changes, const std::optional<EndRow>& end) {
    if (stepRows > 0 && (!end || end->outcome == Outcome::Failed))
        return stepRows; // the counters are not final
    std::int64_t started = 0;
    for (const NodeAccount& account : accounts)
        started += account.gradients;
    // A process ends with at most two steps in progress (overlap across steps).
    const std::int64_t processes = std::ssize(accounts)
        + std::ranges::count(changes, ChangeAction::Restart, &ChangeEvent::action);
    return started - stepRows > 2 * processes ? started : stepRows;
}

double samplesPerSecond(const Scenario& scenario, std::int64_t gradients, Time cluster) {
    return cluster > Time{}
        ? static_cast<double>(samplesOfGradients(scenario, gradients)) / cluster.seconds()
        : 0;
}

} // namespace ringside
