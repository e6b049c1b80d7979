// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/exchange_plan.h"

#include "engine/scenario/architectures.h"

#include <algorithm>
#include <bit>

namespace ringside {

ExchangePlan::ExchangePlan(const Scenario& scenario, RecordedCube cube)
    : m_map(scenario)
    , m_cube(cube.size() > 1 ? cube : RecordedCube(scenario.cluster.workers, {})) // at rest
    , m_workers(scenario.cluster.workers)
    , m_servers(std::max(1, serverCount(scenario)))
    , m_shardsState(shardsState(scenario.architecture.kind))
    , m_nearestFirst(halvesWithinRacksFirst(scenario)) { }

/// The hop between the two halves is that of a hierarchical allreduce between its racks.
ExchangePlan::Transfer ExchangePlan::inRing(int group, int size, Rank sender, int part) {
    const int chunk = part % size, back = sender % size - chunk + size;
    const bool scatters = part < size;
    return {group, group, scatters ? back % size : size + (back + 1) % size, chunk, 1, scatters};
}

/// In hop 0, the extra workers hand in their gradients. They get the sum in the last.
ExchangePlan::Transfer ExchangePlan::inHypercube(
    int group, int hop, const MessageEvent& message) const {
    const int power = m_cube.size(), halvings = std::countr_zero(unsigned(power));
    if (m_map.sendsWholeGroups() || hop == 0 || hop > 2 * halvings)
        return {group, group, hop, 0, m_map.chunks(), hop == 0};
    const bool scatters = hop <= halvings;
    const int count = scatters ? power >> hop : 1 << (hop - halvings - 1);
    const int kept = chunkAfterHalving(
        m_cube.indexOf(scatters ? message.to : message.from), power, m_nearestFirst);
    return {group, group, hop, kept / count * count, count, scatters};
}

/// The parts are described with MessageKind and in engine/collectives.
std::optional<ExchangePlan::Transfer> ExchangePlan::ofKind(const MessageEvent& message) const {
    using enum MessageKind;
    constexpr int eagerFoldIn = 64;
    const int w = m_workers, part = message.part, chunks = m_map.chunks();
    const int bucket = part / (2 * w), inBucket = part % (2 * w);
    switch (message.kind) {
    case Chunk:
        return m_shardsState ? inRing(part / w, w, message.from, part % w)
                             : inRing(bucket, chunks, message.from, inBucket);
    case Gathered:
        return Transfer{-1 - part / w, part / w % m_map.groups(),
            inRing(0, w, message.from, w + part % w).hop, part % w, 1, false, true};
    case Across:
        return Transfer{bucket, bucket, chunks - 1, (message.from + 1) % chunks};
    case Partial:
        if (m_map.pattern() == ExchangePattern::Doubling)
            return inHypercube(0, part == eagerFoldIn ? 0 : part + 1, message);
        return Transfer{0, 0, part, (message.from - part % w + w) % w, 1, part < w - 1};
    case Exchange:
        return inHypercube(bucket, inBucket, message);
    case Gradient:
        return Transfer{part, part, 0, 0, chunks};
    case Shard:
    case Reduced:
        return Transfer{
            part / w, part / w, message.kind == Reduced, part % w, 1, message.kind == Shard};
    case Push:
    case Weights:
        if (m_map.pattern() != ExchangePattern::Servers)
            return std::nullopt;
        return Transfer{part / m_servers, part / m_servers, message.kind == Weights,
            part % m_servers, chunks / m_servers, message.kind == Push, message.kind == Weights};
    default:
        return std::nullopt;
    }
}

/// A server answers with the weights of the next step.
std::optional<ExchangePlan::Transfer> ExchangePlan::transferOf(
    const MessageEvent& message, Step step) const {
    if (message.part < 0 || message.step != step + (message.kind == MessageKind::Weights ? 1 : 0))
        return std::nullopt;
    const std::optional<Transfer> transfer = ofKind(message);
    const bool isInMap = transfer && transfer->group < m_map.groups()
        && transfer->firstChunk + transfer->chunks <= m_map.chunks();
    return isInMap ? transfer : std::nullopt;
}

} // namespace ringside
