// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/partition/parallel_grid.h"

#include <string_view>

namespace ringside::theory {

/// Idle time as a fraction of the step time, for equal stages, a free network and equally long
/// forward, input-gradient and weight-gradient passes. For ZB-H1 with fewer micro-batches than
/// stages, this is larger than bubbleFormula() says.
double idealBubbleFraction(const ParallelGrid&);

/// That fraction in symbols: "(p-1)/(m+p-1)". The ZB-H1 form needs m >= p.
std::string_view bubbleFormula(PipelineSchedule);

} // namespace ringside::theory
