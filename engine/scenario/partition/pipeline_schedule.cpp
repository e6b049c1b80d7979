// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/partition/pipeline_schedule.h"

#include <algorithm>

namespace ringside {

namespace {

/// Forward passes before the stage starts to alternate.
int warmUpPasses(const ParallelGrid& grid, int stage) {
    const int later = grid.stages - 1 - stage;
    if (grid.schedule == PipelineSchedule::GPipe)
        return grid.microbatches;
    if (grid.schedule == PipelineSchedule::Interleaved)
        return 2 * later + (grid.virtualStages - 1) * grid.stages;
    return later;
}

/// The k-th forward or backward pass. Groups of p micro-batches visit the virtual stages in turn.
PipelinePass nthPass(const ParallelGrid& grid, int stage, PassKind kind, int k) {
    const int turn = k / grid.stages % grid.virtualStages;
    const int local = kind == PassKind::Forward ? turn : grid.virtualStages - 1 - turn;
    return {kind, k / grid.chunks() * grid.stages + k % grid.stages, local * grid.stages + stage};
}

} // namespace

std::vector<PipelinePass> stageSchedule(const ParallelGrid& grid, int stage) {
    const int count = grid.microbatches * grid.virtualStages;
    const bool splitsBackward = grid.schedule == PipelineSchedule::ZeroBubbleH1;
    std::vector<PipelinePass> passes;
    const auto add = [&](PassKind kind, int k) { passes.push_back(nthPass(grid, stage, kind, k)); };
    int forward = 0, weight = 0;
    while (forward < std::min(count, warmUpPasses(grid, stage)))
        add(PassKind::Forward, forward++);
    for (int backward = 0; backward < count; ++backward) {
        if (forward < count)
            add(PassKind::Forward, forward++);
        add(splitsBackward ? PassKind::InputGradient : PassKind::Backward, backward);
        if (splitsBackward && backward >= stage)
            add(PassKind::WeightGradient, weight++);
    }
    while (splitsBackward && weight < count)
        add(PassKind::WeightGradient, weight++);
    return passes;
}

} // namespace ringside
