// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

namespace ringside {

/// Whether the seed affects the cluster time of the built-in algorithm, at any point of the run.
bool hasRandomTiming(const Scenario& scenario);

} // namespace ringside
