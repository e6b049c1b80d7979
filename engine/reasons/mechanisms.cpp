// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/reasons/mechanisms.h"

#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/transformer/transformer.h"

#include <algorithm>
#include <cmath>
#include <functional>

namespace ringside {

namespace {

using Side = const StepBreakdown&;

const ArchitectureSettings& settingsOf(Side side) {
    return side.scenario.architecture;
}

bool hasSlowWorkers(Side side) {
    return withoutStragglers(side.scenario) != side.scenario;
}

bool waitsForAll(Side side) {
    return awaitedWorkers(side.scenario) == side.scenario.cluster.workers;
}

double bandwidthOf(Side side) {
    return networkSpeed(side.scenario.cluster).bandwidthBitsPerS;
}

double latencyOf(Side side) {
    return networkSpeed(side.scenario.cluster).latencyS;
}

double overlapOf(Side side) {
    return std::to_underlying(settingsOf(side).overlap);
}

/// The two sides, ordered by one part. No condition knows which is the baseline, so swapping the
/// sides cannot change a mechanism.
struct Sides {
    Side cheap, costly;
    StepPart part = StepPart::Compute;

    double gap() const { return costly.parts[part] - cheap.parts[part]; }
    template <typename Property>
    bool both(Property holds) const {
        return holds(cheap) && holds(costly);
    }
    template <typename Property>
    bool agree(Property valueOf) const {
        return std::invoke(valueOf, cheap) == std::invoke(valueOf, costly);
    }
    bool haveSameKind() const { return settingsOf(cheap).kind == settingsOf(costly).kind; }
    bool haveSameSlowWorkers() const {
        const ClusterSettings &one = cheap.scenario.cluster, &other = costly.scenario.cluster;
        return one.stragglers == other.stragglers && one.compute.kind == other.compute.kind;
    }
    bool differOnlyIn(const char* path) const {
        Scenario changed = cheap.scenario;
        copySetting(path, costly.scenario, changed);
        changed.training.steps = costly.scenario.training.steps; // follows from the rest
        return haveSameSettings(changed, costly.scenario);
    }
    /// Whether so many seconds are a good part of the gap.
    bool isExplainedBy(double seconds) const { return seconds >= 0.4 * gap(); }
};

enum class Sense : std::uint8_t { MoreCosts, MoreSaves };

struct MechanismRule {
    Mechanism mechanism;
    std::vector<StepPart> parts;
    Sense sense;
    double (*quantity)(Side);
    bool (*holds)(const Sides&) = [](const Sides&) { return true; };
};

/// With other latencies between racks than within them, only some hops count.
bool hasComparableHops(Side side) {
    const ClusterSettings& cluster = side.scenario.cluster;
    return side.counts.hops > 0 && (cluster.gpusPerNode || latencyOf(side) <= 2 * cluster.latencyS);
}

/// A synchronous server sends only after it has received.
double sequentialBytes(Side side) {
    const bool takesBothWays
        = familyOf(settingsOf(side).kind) == Family::ParameterServer && overlapOf(side) == 0;
    return side.counts.linkBytes * (takesBothWays ? 2 : 1);
}

bool sendsEarly(Side side) {
    return overlapOf(side) > 0
        && (familyOf(settingsOf(side).kind) == Family::Gossip || zeroStageOf(side.scenario) == 3);
}

std::vector<MechanismRule> stragglerRules() {
    using enum Mechanism;
    using enum Sense;
    constexpr StepPart part = StepPart::Stragglers;
    const auto seconds = [](Side side) { return side.parts[part]; };
    return {
        {AwaitedWorkers, {part}, MoreCosts,
            [](Side side) { return awaitedWorkers(side.scenario).value_or(NAN); },
            [](const Sides& sides) {
                return sides.haveSameSlowWorkers()
                    && sides.agree([](Side side) { return side.scenario.cluster.workers; });
            }},
        {HiddenDelay, {part}, MoreSaves, [](Side side) { return side.parts.communication(); },
            [](const Sides& sides) {
                return sides.haveSameSlowWorkers()
                    && sides.isExplainedBy(
                        sides.cheap.parts.communication() - sides.costly.parts.communication());
            }},
        {HiddenDelay, {part}, MoreSaves, [](Side side) { return -side.parts[part]; },
            [](const Sides& sides) { return -sides.cheap.parts[part] > sides.gap() / 2; }},
        {SlowPace, {part}, MoreCosts, seconds,
            [](const Sides& sides) {
                return sides.both(
                    [](Side side) { return awaitedWorkers(side.scenario).value_or(2) <= 1; });
            }},
        {WaitForSlowest, {part}, MoreCosts, seconds,
            [](const Sides& sides) { return waitsForAll(sides.costly); }},
    };
}

std::vector<MechanismRule> linkRules() {
    using enum Mechanism;
    using enum Sense;
    using StepPart::Latency;
    using StepPart::Transfer;
    return {
        {Exchanges, {Transfer, Latency, StepPart::Jitter, StepPart::Loss, StepPart::Stragglers},
            MoreCosts, [](Side side) { return 1.0 / localStepCount(settingsOf(side)); },
            [](const Sides& sides) {
                return sides.part != StepPart::Stragglers || computeTimesVary(sides.cheap.scenario);
            }},
        {TakingTurns, {Transfer}, MoreCosts,
            [](Side side) { return awaitedWorkers(side.scenario).value_or(0); },
            [](const Sides& sides) {
                return updatesOnArrival(settingsOf(sides.cheap).kind)
                    && hasServers(settingsOf(sides.costly).kind)
                    && !differNotably(sides.cheap.counts.linkBytes, sides.costly.counts.linkBytes);
            }},
        {TensorRanks, {Transfer, Latency}, MoreCosts,
            [](Side side) { return 1.0 * gridOf(side.scenario).tensorRanks; },
            [](const Sides& sides) {
                return sides.isExplainedBy(tensorAllreduceSeconds(sides.costly.scenario)
                    - tensorAllreduceSeconds(sides.cheap.scenario));
            }},
        {CrossingRacks, {Transfer, Latency}, MoreCosts,
            [](Side side) { return usesUplinks(side.scenario) ? 1.0 : 0.0; },
            [](const Sides& sides) {
                const ClusterSettings& inner = sides.cheap.scenario.cluster;
                return sides.part == Latency ? latencyOf(sides.costly) > inner.latencyS
                                             : bandwidthOf(sides.costly) < inner.bandwidthBitsPerS;
            }},
        {Bandwidth, {Transfer}, MoreSaves, bandwidthOf,
            [](const Sides& sides) {
                return sides.agree(settingsOf)
                    && sides.agree([](Side side) { return side.scenario.model; })
                    && sides.agree([](Side side) { return side.scenario.cluster.workers; });
            }},
        {LinkBytes, {Transfer}, MoreCosts, [](Side side) { return side.counts.linkBytes; },
            [](const Sides& sides) {
                const double bytes = sequentialBytes(sides.costly) - sequentialBytes(sides.cheap);
                return sides.agree(bandwidthOf) && sides.cheap.counts.linkBytes > 0
                    && sides.isExplainedBy(8 * bytes / bandwidthOf(sides.cheap));
            }},
    };
}

/// Of the order and the number of messages.
std::vector<MechanismRule> messageRules() {
    using enum Mechanism;
    using enum Sense;
    using StepPart::Latency;
    using StepPart::Transfer;
    return {
        {Overlap, {Transfer, Latency}, MoreSaves, overlapOf},
        {EarlySending, {Transfer, Latency}, MoreSaves,
            [](Side side) { return sendsEarly(side) ? 1.0 : 0.0; }},
        {Buckets, {Latency}, MoreCosts, overlapOf,
            [](const Sides& sides) { return sides.haveSameKind(); }},
        {PushThenPull, {Transfer}, MoreCosts,
            [](Side side) { return hasServers(settingsOf(side).kind) ? 1.0 : 0.0; },
            [](const Sides& sides) { return overlapOf(sides.costly) == 0; }},
        {RoundTrips, {Transfer, Latency}, MoreSaves,
            [](Side side) { return settingsOf(side).schedule == PipelineSchedule::GPipe ? 1. : 0; },
            [](const Sides& sides) { return sides.differOnlyIn("architecture.schedule"); }},
        {Hops, {Latency, StepPart::Jitter}, MoreCosts, [](Side side) { return side.counts.hops; },
            [](const Sides& sides) {
                return sides.agree(latencyOf) && sides.both(hasComparableHops);
            }},
        {HopLatency, {Latency}, MoreCosts, latencyOf},
        // Latency that passes while a slow link is busy seems to shorten the transfers.
        {HopLatency, {Transfer}, MoreSaves, latencyOf,
            [](const Sides& sides) { return sides.agree(bandwidthOf) && sides.agree(settingsOf); }},
    };
}

std::vector<MechanismRule> computeRules() {
    using enum Mechanism;
    using enum Sense;
    constexpr StepPart part = StepPart::Compute;
    const auto areTransformers = [](const Sides& sides) {
        return sides.both([](Side side) { return side.scenario.model.transformer.has_value(); });
    };
    return {
        {WorkerBatch, {part}, MoreCosts,
            [](Side side) { return side.workPerStep() / side.scenario.cluster.workers; },
            [](const Sides& sides) { return sides.agree(&StepBreakdown::workPerStep); }},
        {MatrixSize, {part}, MoreSaves,
            [](Side side) {
                return 1.0 * microbatchSizeOf(side.scenario) / gridOf(side.scenario).tensorRanks;
            },
            areTransformers},
        {ShardedUpdate, {part}, MoreSaves,
            [](Side side) { return 1.0 * zeroStageOf(side.scenario); }, areTransformers},
        {Microbatches, {StepPart::Bubble}, MoreSaves,
            [](Side side) { return 1.0 * gridOf(side.scenario).microbatches; },
            [](const Sides& sides) {
                return sides.agree([](Side side) { return gridOf(side.scenario).stages; })
                    && sides.agree([](Side side) { return settingsOf(side).schedule; });
            }},
    };
}

struct TieRule {
    Mechanism mechanism;
    double maxDifference; ///< as a fraction of the time
    bool (*holds)(const Sides&); ///< in either order of the sides
};

std::vector<TieRule> tieRules() {
    using enum Mechanism;
    constexpr double equal = 0.005, nearlyEqual = 0.015;
    return {
        {OnlyLearning, equal,
            [](const Sides& sides) {
                return differOnlyInLearning(sides.cheap.scenario, sides.costly.scenario);
            }},
        {NobodyToSkip, nearlyEqual,
            [](const Sides& sides) {
                const ArchitectureKind other = settingsOf(sides.costly).kind;
                return isEager(settingsOf(sides.cheap).kind) && !hasSlowWorkers(sides.cheap)
                    && (isEager(other) || other == ArchitectureKind::Ring)
                    && sides.cheap.scenario.cluster == sides.costly.scenario.cluster;
            }},
        {OnlyLateGradients, equal,
            [](const Sides& sides) { return sides.differOnlyIn("architecture.late_gradient"); }},
        {GossipSpreadsDelay, equal,
            [](const Sides& sides) {
                return familyOf(settingsOf(sides.cheap).kind) == Family::Gossip
                    && !sides.haveSameKind() && sides.both(hasSlowWorkers)
                    && sides.both(waitsForAll);
            }},
        {QueueHidesDelay, equal,
            [](const Sides& sides) {
                return hasServers(settingsOf(sides.cheap).kind)
                    && sides.differOnlyIn("cluster.stragglers");
            }},
        {SameBubble, equal,
            [](const Sides& sides) {
                return settingsOf(sides.cheap).schedule == PipelineSchedule::GPipe
                    && settingsOf(sides.costly).schedule == PipelineSchedule::OneFOneB
                    && sides.differOnlyIn("architecture.schedule");
            }},
        {LastLayerFirst, equal,
            [](const Sides& sides) {
                return sides.both(overlapOf) && sides.differOnlyIn("architecture.overlap");
            }},
        {OwnLinksLimit, nearlyEqual,
            [](const Sides& sides) {
                return updatesOnArrival(settingsOf(sides.cheap).kind)
                    && sides.differOnlyIn("architecture.servers");
            }},
        {OverlapHidesBytes, equal,
            [](const Sides& sides) {
                const double bytes = sides.costly.counts.linkBytes - sides.cheap.counts.linkBytes;
                return overlapOf(sides.costly) > 0 && sides.cheap.counts.linkBytes > 0
                    && 8 * bytes / bandwidthOf(sides.costly) > 2 * equal * sides.costly.seconds
                    && std::abs(sides.gap()) < equal * sides.costly.seconds;
            }},
        {LittleCommunication, equal,
            [](const Sides& sides) {
                const double links
                    = sides.costly.parts.communication() - sides.cheap.parts.communication();
                return std::abs(links) >= 0.4 * std::abs(sides.costly.seconds - sides.cheap.seconds)
                    && sides.both(
                        [](Side side) { return side.parts.communication() < 0.02 * side.seconds; });
            }},
    };
}

} // namespace

bool differNotably(double one, double other) {
    return std::abs(one - other) > 0.02 * std::max(std::abs(one), std::abs(other));
}

std::optional<double> awaitedWorkers(const Scenario& scenario) {
    const ArchitectureSettings& settings = scenario.architecture;
    const int workers = scenario.cluster.workers;
    if (updatesOnArrival(settings.kind))
        return settings.stalenessBound ? std::nullopt : std::optional(0.0);
    if (familyOf(settings.kind) == Family::Gossip && computeTimesVary(scenario))
        return std::min(workers, isGradientPush(settings) ? 2 : 3); // itself and its neighbours
    if (!isEager(settings.kind)) // with gossip too, a constant delay spreads to all
        return workers;
    if (settings.fullRoundEvery > 0 || settings.streakLimit > 0 || settings.pendingLimit > 0
        || settings.barrierEachRound)
        return std::nullopt;
    const Trigger trigger = triggerOf(settings.kind);
    if (trigger == Trigger::Quorum)
        return std::min(settings.quorum, workers);
    return trigger == Trigger::Drawn ? (workers + 1) / 2.0 : 1;
}

Reason reasonForPart(StepPart part, const StepBreakdown& own, const StepBreakdown& baseline) {
    const bool saves = own.parts[part] < baseline.parts[part];
    const Sides sides{saves ? own : baseline, saves ? baseline : own, part};
    for (const auto& rules : {linkRules(), messageRules(), stragglerRules(), computeRules()})
        for (const MechanismRule& rule : rules) {
            if (!std::ranges::contains(rule.parts, part))
                continue;
            const double cheap = rule.quantity(sides.cheap), costly = rule.quantity(sides.costly);
            if (differNotably(cheap, costly) && (cheap < costly) == (rule.sense == Sense::MoreCosts)
                && rule.holds(sides))
                return {rule.mechanism, part, saves ? costly : cheap, saves ? cheap : costly};
        }
    return {Mechanism::PartTime, part, baseline.parts[part], own.parts[part]};
}

std::optional<Reason> reasonForTie(
    const StepBreakdown& own, const StepBreakdown& baseline, double difference) {
    if (haveSameSettings(own.scenario, baseline.scenario))
        return std::nullopt;
    for (const TieRule& rule : tieRules())
        if (difference < rule.maxDifference
            && (rule.holds({own, baseline, StepPart::Transfer})
                || rule.holds({baseline, own, StepPart::Transfer})))
            return Reason{rule.mechanism};
    return std::nullopt;
}

} // namespace ringside
