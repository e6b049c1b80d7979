// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <string>

namespace ringside {

/// Equal for settings that need the same learning rate: SGD by its momentum, and Adam with AdamW.
std::string optimizerKey(const TrainingSettings&);

/// Whether both are SGD, with too little momentum to need a lower rate.
bool needsSameRate(const TrainingSettings&, const TrainingSettings&);

/// The learning rate that the optimizer of `scenario` starts with, when it replaces that of
/// `origin`. It is a rule of thumb that trains stably, not a tuned value.
double usualLearningRate(const Scenario& scenario, const Scenario& origin);

/// The highest rate at which the models of deepLayers() train stably with this optimizer.
double deepModelRateLimit(const Scenario&);

} // namespace ringside
