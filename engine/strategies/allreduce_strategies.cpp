// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/allreduce_strategies.h"

#include "engine/collectives/allreduce.h"
#include "engine/strategies/programs.h"

#include <algorithm>

namespace ringside {

namespace {

struct AllreduceStrategy {
    ArchitectureKind kind;
    std::vector<MessageKind> messages;
    Task<> (*allreduce)(Node&, Replica&, Step);
    bool inPlace = true; ///< the sum replaces the gradient; otherwise it is in Replica::sum()
    Task<> (*overlapped)(Node&, Replica&) = nullptr; ///< with Feature::OverlapsBuckets
};

const AllreduceStrategy& allreduceStrategy(ArchitectureKind kind) {
    using enum MessageKind;
    static const std::vector<AllreduceStrategy> strategies{
        {.kind = ArchitectureKind::Ring,
            .messages = {Chunk},
            .allreduce =
                [](Node& node, Replica& replica, Step step) {
                    return ringAllreduce(node, replica.gradient(), {Chunk, step});
                },
            .overlapped = trainRingOverlapped},
        {.kind = ArchitectureKind::P2p,
            .messages = {Gradient},
            .allreduce =
                [](Node& node, Replica& replica, Step step) {
                    return directAllreduce(
                        node, replica.gradient(), replica.sum(), {Gradient, step});
                },
            .inPlace = false,
            .overlapped = trainP2pOverlapped},
        {.kind = ArchitectureKind::P2pSharded,
            .messages = {MessageKind::Shard, Reduced},
            .allreduce =
                [](Node& node, Replica& replica, Step step) {
                    return shardedAllreduce(node, replica.gradient(), replica.sumVector(), step);
                },
            .inPlace = false,
            .overlapped = trainP2pOverlapped},
        {.kind = ArchitectureKind::RecursiveDoubling,
            .messages = {Exchange},
            .allreduce =
                [](Node& node, Replica& replica, Step step) {
                    return recursiveDoublingAllreduce(node, replica.gradient(), {Exchange, step});
                }},
        {.kind = ArchitectureKind::HalvingDoubling,
            .messages = {Exchange},
            .allreduce =
                [](Node& node, Replica& replica, Step step) {
                    return halvingDoublingAllreduce(node, replica.gradient(), {Exchange, step});
                }},
        {.kind = ArchitectureKind::Tree,
            .messages = {Upward, Downward},
            .allreduce =
                [](Node& node, Replica& replica, Step step) {
                    return doubleTreeAllreduce(node, replica.rackSize(), replica.gradient(),
                        treeChunkBytes(replica.scenario()), step);
                }},
        {.kind = ArchitectureKind::Hierarchical,
            .messages = {Chunk, Across},
            .allreduce =
                [](Node& node, Replica& replica, Step step) {
                    return hierarchicalAllreduce(
                        node, replica.rackSize(), replica.gradient(), step);
                },
            .overlapped = trainRingOverlapped},
    };
    const auto found = std::ranges::find(strategies, kind, &AllreduceStrategy::kind);
    if (found == strategies.end())
        throw Error("this architecture has no allreduce strategy; this is a bug in Ringside");
    return *found;
}

Task<> trainBlocking(Node& node, Replica& replica, const AllreduceStrategy& strategy) {
    for (Step step = 0; step < replica.steps(); ++step) {
        co_await node.compute(replica.gradientWork(step));
        replica.requireFinite(step);
        co_await strategy.allreduce(node, replica, step);
        replica.apply(strategy.inPlace ? replica.gradient().values() : replica.sum(), step);
        co_await node.sendsDone();
        replica.done(step, node.rank() == 0);
    }
}

} // namespace

Task<> trainWithAllreduce(Node& node, Replica& replica) {
    const ArchitectureSettings& settings = replica.settings();
    const AllreduceStrategy& strategy = allreduceStrategy(settings.kind);
    if (stepsOverlap(settings))
        return trainAcrossSteps(node, replica);
    if (!replica.buckets().empty())
        return strategy.overlapped(node, replica);
    if (settings.compression != Compression::None)
        return trainCompressed(node, replica);
    return trainBlocking(node, replica, strategy);
}

std::vector<MessageKind> allreduceMessages(ArchitectureKind kind) {
    return allreduceStrategy(kind).messages;
}

} // namespace ringside
