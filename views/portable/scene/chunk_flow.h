// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/exchange_plan.h"
#include "views/portable/scene/scenes.h"

#include <cstdint>
#include <vector>

namespace ringside {

/// What a node has of one chunk.
struct ChunkContent {
    enum class Kind : std::uint8_t {
        Nothing,
        Sum,
        StoredWeight, ///< of its own shard
        CopiedWeight,
        OldWeight, ///< a copy that is about to be replaced
    };
    Kind kind = Kind::Nothing;
    /// One bit for each worker that a sum has passed. With eager-SGD, some of them added nothing.
    std::uint32_t workers = 0;

    bool operator==(const ChunkContent&) const = default;
};

/// One allreduce or collective of a step, followed through its recorded messages. The rows are the
/// nodes, and after servers one more for their updated weights.
struct ChunkExchange {
    struct Cell {
        int row = 0, chunk = 0;
        ChunkContent content;
        Lifetime lifetime;
    };
    struct Message {
        std::size_t index = 0; ///< into RoundSlice::messages
        ExchangePlan::Transfer transfer;
        int fromRow = 0, toRow = 0;
        Lifetime transit;
        Time used; ///< by its receiver, which may still be computing when it arrives
        std::vector<ChunkContent> contents; ///< from transfer.firstChunk on
    };

    int group = 0;
    bool gathersWeights = false;
    Lifetime shown; ///< a table shows one exchange at a time
    std::vector<Time> ready; ///< when each worker has its gradient
    std::vector<Cell> cells; ///< by row, chunk and time
    std::vector<Message> messages; ///< by hop
};

/// In the order in which they begin. At most 32 workers.
std::vector<ChunkExchange> chunkExchanges(const SceneInput&, const ExchangePlan&);

} // namespace ringside
