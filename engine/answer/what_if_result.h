// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"
#include "engine/reasons/reasons.h"
#include "engine/results/metric_source.h"
#include "engine/setup/adjusted_setup.h"

#include <QString>

#include <cstdint>
#include <vector>

namespace ringside {

/// What the chart of What if plots.
enum class WhatIfResult : std::uint8_t {
    EpochTime,
    StepTime,
    Throughput,
    Efficiency,
    IdleShare,
    Memory,
    TimeToTarget, ///< from training, not from the estimator
};

/// Those that the workload has, the usual one first.
std::vector<WhatIfResult> resultsOf(const AdjustedSetup&);
QString resultName(WhatIfResult);
bool isHigherBetter(WhatIfResult);

/// In seconds, samples or tokens per second, bytes, or as a fraction.
double resultValue(WhatIfResult, const Scenario&, const EpochEstimate&);
QString resultText(WhatIfResult, const Scenario&, double value);
/// "samples/s" or "tokens/s".
QString throughputUnit(const Scenario&);

} // namespace ringside
