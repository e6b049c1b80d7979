// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/parallel_grid.h"

namespace ringside {

/// Backward is InputGradient plus WeightGradient; only ZB-H1 runs the two separately. Recompute is
/// in no schedule: it repeats parts of the forward pass within a backward pass.
enum class PassKind : std::uint8_t { Forward, Backward, InputGradient, WeightGradient, Recompute };
inline constexpr std::size_t passKindCount = 5;

/// A micro-batch is live from the start of its forward pass until its weight gradient is done.
constexpr int liveMicrobatchChange(PassKind kind) {
    if (kind == PassKind::Forward)
        return 1;
    return kind == PassKind::Backward || kind == PassKind::WeightGradient ? -1 : 0;
}

/// One pass of one micro-batch through one virtual stage.
struct PipelinePass {
    PassKind kind = PassKind::Forward;
    int microbatch = 0;
    int chunk = 0; ///< the virtual stage, from 0 to p v - 1
    bool operator==(const PipelinePass&) const = default;
};

/// The passes of one step on a stage, in order. The orders equal those of
/// torch.distributed.pipelining. Sources: GPipe (arXiv 1811.06965), 1F1B and interleaved (arXiv
/// 2104.04473), ZB-H1 (arXiv 2401.10241).
std::vector<PipelinePass> stageSchedule(const ParallelGrid&, int stage);

} // namespace ringside
