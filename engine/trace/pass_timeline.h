// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/pipeline_schedule.h"
#include "engine/trace/events.h"

#include <optional>
#include <vector>

namespace ringside {

/// How a pass is recorded in the memory table, and back.
UnitWork unitWorkOf(PassKind);
std::optional<PassKind> passKindOf(UnitWork);

/// A recorded pass, including its tensor allreduces.
struct PassSpan {
    Step step = 0;
    std::optional<PipelinePass> pass; ///< none: the allreduce among the replicas
    Time begin, end;
};

/// The completed passes in one worker's memory rows.
std::vector<PassSpan> passSpans(std::span<const MemoryEvent> rows);

} // namespace ringside
