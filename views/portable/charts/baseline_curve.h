// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/scenario_request.h"

#include <QString>

namespace ringside {

// A baseline that lies on none of a chart's curves gets a faint curve of its own.

/// Such a baseline needs no curve, because it has the same times.
bool differOnlyInLearning(Scenario own, const Scenario& other);
/// Its architecture, and what sets it apart from the closest of the other curves.
QString baselineCurveName(const Scenario& baseline, const std::vector<Scenario>& others);

/// The settings that do not set curves apart.
PathSet pathsOfPoints();

} // namespace ringside
