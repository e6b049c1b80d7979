// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/simulated_result.h"

#include <QString>

namespace ringside {

/// One sentence with the quantity by which a setup differs from its baseline: "6 hops instead of
/// 14." A quantity is named as the cause only if it changes in the same direction as the time.
/// Empty if the two cannot be compared.
QString differenceText(const ModelInput& own, const ModelInput& baseline, const AnswerEstimator&);

} // namespace ringside
