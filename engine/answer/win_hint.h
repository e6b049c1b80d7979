// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/simulated_result.h"

namespace ringside {

/// A technique wins with at most this fraction of its baseline's time.
inline constexpr double winningRatio = 0.9;

/// Empty unless the setup differs from its baseline by a technique that is not faster here: an
/// architecture against its reference, overlap, or an option of eager-SGD.
WinHint winHint(const ComparedSetup&, const AnswerEstimator&);

} // namespace ringside
