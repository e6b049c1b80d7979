// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <filesystem>
#include <vector>

namespace ringside {

/// Where a run goes on that does not begin with weights drawn from its seed: with those of another
/// run after `step` steps. Batches, learning rates and drawn compute times go on at that step.
struct TrainingStart {
    Step step = 0; ///< steps trained before
    std::vector<float> weights; ///< one a parameter
    std::vector<float> velocity; ///< as OptimizerState::serialized(); empty: zero
    std::int64_t extraGradients = 0; ///< sample epochs: finished beyond `step` whole steps
};

/// Writes the start for the processes of a run, readable by the user alone. Throws Error.
void writeTrainingStart(const TrainingStart&, const std::filesystem::path&);
/// Reads what writeTrainingStart wrote for a model of so many parameters. Throws Error.
TrainingStart readTrainingStart(const std::filesystem::path&, std::int64_t parameters);

/// Whether an optimizer's serialized state for so many parameters can have this size.
bool isOptimizerStateSize(std::int64_t floats, std::int64_t parameters);

} // namespace ringside
