// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/partition/chunk_map.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/hypercube.h"
#include "engine/scenario/workload.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace ringside {

namespace {

ExchangePattern allreducePattern(const Scenario& scenario) {
    using enum ExchangePattern;
    const ArchitectureKind kind = scenario.architecture.kind;
    const int workers = scenario.cluster.workers, rack = rackSize(scenario);
    switch (topologyOf(kind)) {
    case Topology::Ring:
        return Ring;
    case Topology::Racks:
        return rack > 1 && rack < workers && workers % rack == 0 ? Racks : None;
    case Topology::Hypercube:
        return hasFeature(kind, HalvesMessages) ? Halving : Doubling;
    case Topology::Mesh:
        return hasFeature(kind, BuffersAllGradients) ? Peers : Owners;
    default:
        return None;
    }
}

int chunkCount(const Scenario& scenario, ExchangePattern pattern) {
    const int workers = scenario.cluster.workers;
    switch (pattern) {
    case ExchangePattern::Racks:
        return rackSize(scenario);
    case ExchangePattern::Halving:
        return Hypercube(workers).size;
    case ExchangePattern::Servers:
        return scenario.architecture.servers;
    case ExchangePattern::Owners:
        return scenario.architecture.placement == Placement::Even
            ? workers
            : std::min(workers, variableCount(scenario));
    default:
        return workers;
    }
}

std::int64_t parameterAt(const Parcel& parcel, std::int64_t position) {
    for (const Parcel::Range& range : parcel.ranges) {
        if (position < range.count)
            return range.first + position;
        position -= range.count;
    }
    return -1;
}

} // namespace

ExchangePattern exchangePatternOf(const Scenario& scenario) {
    using enum ExchangePattern;
    const ArchitectureSettings& settings = scenario.architecture;
    if (scenario.cluster.workers < 2 || !supports(scenario, Capability::BuiltInMessages)
        || settings.compression != Compression::None)
        return None;
    switch (familyOf(executedKind(scenario))) {
    case Family::Allreduce:
        return allreducePattern(scenario);
    case Family::Sharded:
        return Ring;
    case Family::ParameterServer:
        return gpusPerPush(scenario) == 1 ? Servers : None;
    case Family::Eager:
        if (isFederated(settings) || settings.overlap != Overlap::None)
            return None;
        return settings.collective == Collective::Ring ? Ring : Doubling;
    default:
        return None;
    }
}

bool hasChunkValues(const Scenario& scenario) {
    constexpr int maxWorkers = 8, maxChunks = 256;
    if (scenario.cluster.workers > maxWorkers || !supports(scenario, Capability::Training)
        || exchangePatternOf(scenario) == ExchangePattern::None)
        return false;
    const ChunkMap map(scenario);
    return map.chunks() <= maxWorkers && map.groups() * map.chunks() <= maxChunks;
}

ChunkMap::ChunkMap(const Scenario& scenario)
    : m_pattern(exchangePatternOf(scenario))
    , m_shards(scenario)
    , m_sendsWholeGroups(m_pattern == ExchangePattern::Doubling
          || m_pattern == ExchangePattern::Peers
          || (m_pattern == ExchangePattern::Servers && scenario.architecture.servers == 1))
    , m_followsShards(m_pattern == ExchangePattern::Servers ? !m_sendsWholeGroups
                                                            : m_pattern == ExchangePattern::Owners
                  && scenario.architecture.placement != Placement::Even)
    , m_chunks(m_sendsWholeGroups ? std::min(scenario.cluster.workers, 4)
                                  : chunkCount(scenario, m_pattern)) {
    if (m_pattern != ExchangePattern::Servers)
        for (const ModelUnit& unit : unitsOf(scenario))
            m_groups.push_back(unit);
    if (m_groups.empty())
        for (int bucket = 0; bucket < m_shards.buckets(); ++bucket)
            m_groups.push_back(m_shards.bucket(bucket));
}

Parcel ChunkMap::parcel(int group, int chunk) const {
    if (m_followsShards)
        return m_shards.push(chunk, group);
    const ModelPart& part = m_groups[static_cast<std::size_t>(group)];
    return {{evenRange({part.first, part.count}, chunk, m_chunks)}};
}

/// Multiples of the golden ratio do not fall on the same pixel of every row of a matrix.
std::vector<std::int64_t> ChunkMap::candidates() const {
    std::vector<std::int64_t> indices;
    for (int index = 0; index < groups() * m_chunks; ++index) {
        const Parcel chunk = parcel(index / m_chunks, index % m_chunks);
        for (int k = 1; k <= candidatesPerChunk; ++k) {
            const double place = std::fmod(k * std::numbers::phi, 1);
            indices.push_back(parameterAt(chunk, std::int64_t(place * double(chunk.count()))));
        }
    }
    return indices;
}

} // namespace ringside
