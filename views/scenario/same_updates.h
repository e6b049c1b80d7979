// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// Whether both scenarios compute mathematically the same updates, so that their accuracies can
/// differ only by rounding. False where that is not certain.
bool makeSameUpdates(const Scenario& first, const Scenario& second);

} // namespace ringside
