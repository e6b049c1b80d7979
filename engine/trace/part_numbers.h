// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/block.h"

namespace ringside {

/// The `part` of a Forward or Backward message.
struct StagePart {
    int chunk = 0; ///< the sender's virtual stage
    int microbatch = 0;

    std::int32_t encode(const ParallelGrid& grid) const {
        return chunk * grid.microbatches + microbatch;
    }
    static StagePart decode(const ParallelGrid& grid, std::int32_t part) {
        return {part / grid.microbatches, part % grid.microbatches};
    }
};

/// The `part` of a TensorChunk message.
struct TensorPart {
    static constexpr int maxBlocks = maxBlocksPerWorker;
    int microbatch = 0;
    int block = 0; ///< Block::number
    bool backward = false;
    int ringPart = 0; ///< chunk c in the reduce-scatter, t + c in the allgather
    bool recomputed = false;

    std::int32_t encode(const ParallelGrid& grid) const {
        const int pass = microbatch + (recomputed ? grid.microbatches : 0);
        const int allreduce = (pass * maxBlocks + block) * 2 + (backward ? 1 : 0);
        return allreduce * 2 * grid.tensorRanks + ringPart;
    }
    static TensorPart decode(const ParallelGrid& grid, std::int32_t part) {
        const int allreduce = part / (2 * grid.tensorRanks);
        const int pass = allreduce / 2 / maxBlocks;
        return {pass % grid.microbatches, allreduce / 2 % maxBlocks, allreduce % 2 == 1,
            part % (2 * grid.tensorRanks), pass >= grid.microbatches};
    }
};

} // namespace ringside
