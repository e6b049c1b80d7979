// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/strategies/stage.h"

namespace ringside {

/// The training loop of one worker under pipeline and tensor parallelism. Tensor parallelism alone
/// is a pipeline with one stage and one micro-batch.
Task<> trainStage(Node&, Stage&);

} // namespace ringside
