// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

struct GridPosition {
    int stage = 0, replica = 0, tensorRank = 0;
    bool operator==(const GridPosition&) const = default;
};

/// The workers as replicas x pipeline stages x tensor ranks, numbered as in Megatron-LM: tensor
/// ranks are adjacent, then replicas, then stages. Data parallelism has one stage and one rank.
struct ParallelGrid {
    int replicas = 1; ///< d
    int stages = 1; ///< p
    int tensorRanks = 1; ///< t
    int virtualStages = 1; ///< v, per stage
    int microbatches = 1; ///< m
    PipelineSchedule schedule = PipelineSchedule::OneFOneB;

    int workers() const { return replicas * stages * tensorRanks; }
    /// Virtual stages of the whole model. Chunk g runs on stage g mod p.
    int chunks() const { return stages * virtualStages; }
    /// Layers that are computed between two tensor allreduces, and never split across stages.
    int layersPerBlock() const { return tensorRanks > 1 ? 2 : 1; }
    Rank rankAt(const GridPosition& at) const {
        return (at.stage * replicas + at.replica) * tensorRanks + at.tensorRank;
    }
    GridPosition positionOf(Rank rank) const {
        return {rank / tensorRanks / replicas, rank / tensorRanks % replicas, rank % tensorRanks};
    }
    bool operator==(const ParallelGrid&) const = default;
};

ParallelGrid gridOf(const Scenario&);

} // namespace ringside
