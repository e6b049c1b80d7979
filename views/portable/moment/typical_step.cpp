// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/typical_step.h"

#include "engine/scenario/architectures.h"

#include <algorithm>
#include <vector>

namespace ringside {

namespace {

constexpr std::size_t roundsForMedian = 9;

/// Workers that do not wait for each other all start together, and need some steps to drift apart.
std::size_t startUpRounds(ArchitectureKind kind) {
    return isEager(kind)                                             ? maxMarkedRounds - 1
        : updatesOnArrival(kind) || familyOf(kind) == Family::Gossip ? 4
                                                                     : 1;
}

} // namespace

std::optional<Step> typicalStep(const Scenario& scenario, std::span<const RoundRow> rounds) {
    const ArchitectureSettings& architecture = scenario.architecture;
    const Step period = localStepCount(architecture);
    const std::size_t skipped = std::max(startUpRounds(architecture.kind), std::size_t(period - 1));
    rounds = rounds.subspan(std::min(rounds.size(), skipped));
    if (isEager(architecture.kind)) // its rounds differ, such as with a straggler as the initiator
        return rounds.size() < roundsForMedian
            ? std::nullopt
            : std::optional(recentMedianStep(rounds.first(roundsForMedian)));
    const auto exchange = std::ranges::find_if(
        rounds, [period](const RoundRow& round) { return (round.step + 1) % period == 0; });
    return exchange == rounds.end() ? std::nullopt : std::optional(exchange->step);
}

Step typicalOrLastStep(const Scenario& scenario, std::span<const RoundRow> rounds) {
    return typicalStep(scenario, rounds).value_or(rounds.back().step);
}

Step recentMedianStep(std::span<const RoundRow> rounds) {
    rounds = rounds.last(std::min(rounds.size(), roundsForMedian));
    std::vector recent(rounds.begin(), rounds.end());
    std::ranges::stable_sort(
        recent, {}, [](const RoundRow& round) { return (round.end - round.begin).ps; });
    return recent[(recent.size() - 1) / 2].step;
}

} // namespace ringside
