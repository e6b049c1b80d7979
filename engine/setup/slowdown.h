// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <optional>

namespace ringside {

bool hasPlannedSlowdown(const Scenario&, Rank worker);
/// The factor of the worker's fixed stragglers: 1 without any. Empty if a delay or a planned fault
/// slows it as well.
std::optional<double> slowdownOf(const Scenario&, Rank worker);
/// Replaces the worker's fixed stragglers and planned slowdowns. Factor 1 only removes them.
Scenario withSlowdown(Scenario, Rank worker, double factor);

} // namespace ringside
