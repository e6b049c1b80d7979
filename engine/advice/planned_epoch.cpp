// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/planned_epoch.h"

#include "engine/advice/what_if.h"
#include "engine/prediction/epoch_estimate.h"
#include "engine/scenario/adaptation/equal_work.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/whole_epoch.h"
#include "engine/trace/setting_changes.h"

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

namespace ringside {

namespace {

struct PendingEvent {
    std::optional<Step> step; ///< else it happens at clusterS
    double clusterS = 0;
    ChangeEvent event;
};

std::vector<PendingEvent> pendingEventsOf(const Scenario& scenario) {
    std::vector<PendingEvent> events;
    events.reserve(scenario.faults.size() + scenario.changes.size());
    for (const PlannedFault& fault : scenario.faults)
        events.push_back({fault.step, fault.clusterS.value_or(0),
            {.node = rankOf(fault.node, scenario.cluster.workers),
                .action = ChangeAction::Slow,
                .factor = fault.factor}});
    for (const std::size_t index : orderOfChanges(scenario))
        events.push_back(
            {std::nullopt, scenario.changes[index].clusterS, changeEvent(scenario.changes[index])});
    return events;
}

/// The steps of the run's whole epochs, or of one epoch; 0 if the data does not fill a step.
Step wholeEpochSteps(const Scenario& scenario) {
    const std::int64_t samples = assumedSampleCount(scenario);
    const Step epoch = stepsPerEpoch(scenario, samples);
    return epoch < 1 ? 0 : std::max(epoch, totalSteps(scenario, samples) / epoch * epoch);
}

/// `epochSecondsOf` is asked only about scenarios without plans.
double meanOverPeriods(
    const Scenario& scenario, const std::function<double(const Scenario&)>& epochSecondsOf) {
    std::vector<PendingEvent> pending = pendingEventsOf(scenario);
    const auto total = static_cast<double>(wholeEpochSteps(scenario));
    if (pending.empty() || total == 0)
        return epochSecondsOf(scenario);
    const std::int64_t samples = assumedSampleCount(scenario);
    const double stepsPerWholeEpoch = static_cast<double>(stepsPerEpoch(scenario, samples))
        * wholeEpochFactor(scenario, samples);
    std::vector<ChangeEvent> applied;
    double done = 0, now = 0;
    while (true) {
        const double stepSeconds
            = epochSecondsOf(asItStands(scenario, applied)) / stepsPerWholeEpoch;
        const auto stepsUntil = [&](const PendingEvent& next) {
            return std::max(0.0,
                next.step ? static_cast<double>(*next.step) - done
                          : (next.clusterS - now) / stepSeconds);
        };
        const auto next = std::ranges::min_element(pending, {}, stepsUntil);
        if (next == pending.end() || !(done + stepsUntil(*next) < total))
            return (now + (total - done) * stepSeconds) / total * stepsPerWholeEpoch;
        const double steps = stepsUntil(*next);
        done += steps;
        now += steps * stepSeconds;
        applied.push_back(next->event);
        pending.erase(next);
    }
}

} // namespace

Scenario comparableScenario(Scenario scenario) {
    std::erase_if(scenario.faults,
        [](const PlannedFault& fault) { return fault.action != FaultAction::Slow; });
    return withEqualSamples(std::move(scenario));
}

double predictedMeanEpochSeconds(const Scenario& scenario, double measuredSeconds) {
    return meanOverPeriods(scenario, [&](const Scenario& period) {
        return formulaEstimate(modelInput(period, assumedSampleCount(period), measuredSeconds))
            .wholeEpochSeconds();
    });
}

EpochTime simulatedMeanEpoch(
    const Scenario& scenario, double measuredSeconds, const std::function<bool()>& keepGoing) {
    EpochTime time = simulatedEpochTime(scenario, measuredSeconds, keepGoing);
    const bool hasPlans = !scenario.faults.empty() || !scenario.changes.empty();
    if (hasPlans && time.steps < wholeEpochSteps(scenario))
        time.seconds = meanOverPeriods(scenario, [&](const Scenario& period) {
            return simulatedEpochTime(period, measuredSeconds, keepGoing).seconds;
        });
    return time;
}

} // namespace ringside
