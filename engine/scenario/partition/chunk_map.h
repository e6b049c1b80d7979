// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/shard_map.h"

#include <cstdint>
#include <vector>

namespace ringside {

/// How the messages of an exchange divide the gradient.
enum class ExchangePattern : std::uint8_t {
    None, ///< not into chunks of a sum that an animation could follow
    Ring,
    Racks,
    Halving,
    Doubling, ///< partners swap whole gradients
    Peers, ///< everyone sends a whole gradient to everyone
    Owners, ///< each peer sums one chunk
    Servers,
};
ExchangePattern exchangePatternOf(const Scenario&);

/// Whether a trained run records one value of each chunk (engine/trace/chunk_values.h).
bool hasChunkValues(const Scenario&);

/// The parts of the model that messages carry whole. A group is a bucket or unit that is exchanged
/// by itself, or else the whole model. Where every message carries a whole group, that is
/// divided into at most four chunks.
class ChunkMap {
public:
    static constexpr int candidatesPerChunk = 16;

    explicit ChunkMap(const Scenario&);

    ExchangePattern pattern() const { return m_pattern; }
    int groups() const { return static_cast<int>(m_groups.size()); }
    int chunks() const { return m_chunks; }
    /// Whether every message carries all chunks of its group.
    bool sendsWholeGroups() const { return m_sendsWholeGroups; }
    /// Empty if the chunk's owner has no tensor in the group.
    Parcel parcel(int group, int chunk) const;
    /// Indices of weights that are spread over each chunk, by group and then by chunk; -1 for those
    /// of an empty chunk.
    std::vector<std::int64_t> candidates() const;

private:
    ExchangePattern m_pattern;
    ShardMap m_shards;
    std::vector<ModelPart> m_groups;
    bool m_sendsWholeGroups, m_followsShards;
    int m_chunks;
};

} // namespace ringside
