// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/chunk_map.h"
#include "views/portable/moment/recorded_cube.h"

#include <optional>

namespace ringside {

/// Which chunks of a ChunkMap the recorded messages carry.
class ExchangePlan {
public:
    struct Transfer {
        int exchange = 0; ///< the same for all messages of one allreduce, or of ZeRO's collectives
        int group = 0;
        int hop = 0; ///< the sender has received all its messages of earlier hops
        int firstChunk = 0, chunks = 1;
        bool scatters = false; ///< the sender gives up what it sends
        bool carriesWeights = false;
    };

    ExchangePlan(const Scenario&, RecordedCube);

    const ChunkMap& map() const { return m_map; }
    bool isExtra(Rank rank) const { return m_cube.isExtra(rank); }
    /// The first worker that takes part in every hop of a hypercube.
    Rank firstPartner() const { return isExtra(0) ? 1 : 0; }
    /// None for a message that is not part of this step's exchanges.
    std::optional<Transfer> transferOf(const MessageEvent&, Step) const;

private:
    /// `part` is a chunk's number in the reduce-scatter, and that plus `size` in the allgather.
    static Transfer inRing(int group, int size, Rank sender, int part);
    Transfer inHypercube(int group, int hop, const MessageEvent&) const;
    std::optional<Transfer> ofKind(const MessageEvent&) const;

    ChunkMap m_map;
    RecordedCube m_cube;
    int m_workers, m_servers;
    bool m_shardsState, m_nearestFirst;
};

} // namespace ringside
