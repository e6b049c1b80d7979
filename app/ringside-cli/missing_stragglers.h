// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <string>
#include <vector>

namespace ringside {

/// Names the worker counts at which the scenario loses a straggler; empty if there are none.
std::string missingStragglerLine(const Scenario& scenario, const std::vector<int>& counts);

} // namespace ringside
