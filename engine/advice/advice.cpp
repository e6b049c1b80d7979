// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/advice/advice.h"

#include "engine/advice/what_if.h"
#include "engine/base/side_by_side.h"
#include "engine/prediction/epoch_estimate.h"
#include "engine/scenario/compute_times.h"
#include "engine/scenario/equal_work.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/whole_epoch.h"
#include "engine/simulated/epoch_time.h"
#include "engine/theory/model.h"

#include <algorithm>
#include <array>
#include <limits>
#include <tuple>
#include <utility>

namespace ringside {

namespace {

double predictedSeconds(const Setup& setup) {
    return formulaEstimate(
        modelInput(setup.scenario, assumedSampleCount(setup.scenario), setup.measuredSeconds))
        .wholeEpochSeconds();
}

template <typename Seconds>
Advice adviceBy(const Setup& setup, const Seconds& secondsOf) {
    Advice advice{.setup = {withEqualSamples(asPlanned(setup.scenario)), setup.measuredSeconds}};
    std::vector<Remedied> remedies = remediesOf(advice.setup);
    const std::vector<double> seconds = sideBySide(remedies.size() + 1, [&](std::size_t number) {
        return secondsOf(number == 0 ? advice.setup : remedies[number - 1].setup);
    });
    advice.epochSeconds = seconds.front();
    for (std::size_t i = 0; i < remedies.size(); ++i)
        advice.rows.push_back({std::move(remedies[i]), seconds[i + 1]});
    rankBy(advice, Ranking::EpochTime);
    return advice;
}

/// All links are as fast as a scenario can say; a node's own slow link stays.
Setup withPerfectLinks(Setup setup) {
    ClusterSettings& cluster = setup.scenario.cluster;
    cluster.allreduceTable.reset();
    cluster.bandwidthBitsPerS = 1e13;
    cluster.latencyS = cluster.jitterS = cluster.loss = 0;
    cluster.betweenRacks = {.bandwidthBitsPerS = 1e13, .latencyS = 0, .shared = false};
    return setup;
}

} // namespace

double Advice::seconds() const {
    return ranking == Ranking::GoalTime ? goal->seconds : epochSeconds;
}

double Advice::secondsOf(const Advised& row) const {
    if (ranking == Ranking::EpochTime)
        return row.epochSeconds;
    return row.goal ? row.goal->seconds : std::numeric_limits<double>::infinity();
}

/// Those that are equal, or never there, stay by epoch.
void rankBy(Advice& advice, Ranking ranking) {
    advice.ranking = ranking;
    std::ranges::sort(advice.rows, {}, [&](const Advised& row) {
        return std::tuple(advice.secondsOf(row), row.epochSeconds, row.remedy,
            row.setup.scenario.architecture.kind, row.setup.scenario.architecture.schedule);
    });
    constexpr double worthwhile = 0.99; // or sending within a step is as good, and simpler
    const auto simpler = std::ranges::find(advice.rows, Remedy::Overlap, &Advised::remedy);
    const double within
        = simpler == advice.rows.end() ? advice.seconds() : advice.secondsOf(*simpler);
    std::array<bool, 2> found{};
    bool foundSchedule = false;
    for (Advised& row : advice.rows)
        if (row.remedy == Remedy::Architecture)
            row.behind = (row.hopeless && ranking == Ranking::GoalTime)
                || std::exchange(found[row.learnsAlike ? 1 : 0], true);
        else if (row.remedy == Remedy::Schedule)
            row.behind = std::exchange(foundSchedule, true);
        else if (row.remedy == Remedy::NextStep)
            row.behind = advice.secondsOf(row) > worthwhile * within;
}

Advice predictedAdvice(const Setup& setup) {
    return adviceBy(setup, predictedSeconds);
}

bool isAffordableToSimulate(const Scenario& scenario) {
    constexpr double maxTransfersPerStep = 3e6;
    return transfersPerStep(scenario) <= maxTransfersPerStep;
}

Advice simulatedAdvice(const Setup& setup, const KeepGoing& keepGoing) {
    const auto tooLarge = [](const Setup& one) {
        return isTimingStudy(one.scenario) && !isAffordableToSimulate(one.scenario);
    };
    if (tooLarge(setup))
        return predictedAdvice(setup);
    Advice advice = adviceBy(setup, [&](const Setup& one) {
        return tooLarge(one)
            ? predictedSeconds(one)
            : simulatedEpochTime(one.scenario, one.measuredSeconds, keepGoing).seconds;
    });
    advice.simulated = true;
    for (Advised& row : advice.rows)
        row.predicted = tooLarge(row.setup);
    return advice;
}

std::optional<SlowNodes> slowNodes(const Setup& setup, const KeepGoing& keepGoing) {
    const Setup now{withEqualSamples(asPlanned(setup.scenario)), setup.measuredSeconds};
    const Setup normal{withNormalNodes(now.scenario), setup.measuredSeconds};
    if (normal.scenario == now.scenario)
        return std::nullopt;
    const std::array setups{now, normal, withPerfectLinks(now), withPerfectLinks(normal)};
    const std::vector<double> seconds = sideBySide(setups.size(), [&](std::size_t number) {
        const Setup& one = setups[number];
        return simulatedEpochTime(one.scenario, one.measuredSeconds, keepGoing).seconds;
    });
    return SlowNodes{onlySlowNode(now.scenario), seconds[0], seconds[1], seconds[2], seconds[3]};
}

} // namespace ringside
