// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// Ring allreduce, ZeRO, pipeline and tensor parallelism.
bool supportsTransformers(ArchitectureKind);

/// What contradicts a transformer or recomputation in a scenario whose fields are in range. The
/// split is left to split_validation.h.
std::vector<Fault> transformerContradictions(const Scenario&);

} // namespace ringside
