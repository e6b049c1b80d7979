// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/throughput.h"

#include <algorithm>

namespace ringside {

double meanEpochSeconds(std::span<const EpochRow> epochs) {
    double sum = 0;
    for (const EpochRow& epoch : epochs)
        sum += (epoch.end - epoch.begin).seconds();
    return epochs.empty() ? 0 : sum / static_cast<double>(epochs.size());
}

double meanEpochSeconds(const Scenario& scenario, const RunRow& run,
    std::span<const EpochRow> epochs, const std::optional<EndRow>& end, std::int64_t gradients) {
    const bool bySamples = hasSampleEpochs(scenario);
    const bool hasPartialEpoch = bySamples ? scenario.training.steps.has_value()
                                           : run.steps > std::ssize(epochs) * run.stepsPerEpoch;
    const double steps = bySamples ? static_cast<double>(gradients) / scenario.cluster.workers
                                   : static_cast<double>(run.steps);
    if (!end || end->outcome != Outcome::Finished || !hasPartialEpoch || steps <= 0)
        return meanEpochSeconds(epochs);
    return end->cluster.seconds() / steps * static_cast<double>(run.stepsPerEpoch);
}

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
