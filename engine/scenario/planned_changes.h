// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <functional>
#include <vector>

namespace ringside {

/// The settings at the start and after each planned change, in order of time. The elements have the
/// scenario's faults, but no planned changes.
std::vector<Scenario> settingsOverTime(const Scenario& scenario);

/// Applies `edit` to the initial settings and to the values of the planned changes, so that it
/// holds for the whole run.
Scenario withEditThroughout(const Scenario& scenario, const std::function<void(Scenario&)>& edit);

} // namespace ringside
