// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/theory/model.h"

#include <string_view>

namespace ringside::theory {

/// Largest relative difference between a formula and the simulator in a scenario that it covers.
inline constexpr double coverageTolerance = 0.02;

/// What the architecture's formula leaves out of this scenario, as an English sentence. Empty if
/// the formula covers the scenario.
std::string_view formulaLimit(const Scenario&, const Constants&);

/// The same for a run with faults that is too long to simulate, or that they end.
std::string_view faultsLeftOut();

} // namespace ringside::theory
