// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/sweep/sweep_plan.h"

#include <optional>
#include <string>
#include <vector>

namespace ringside {

/// Gives the axis its canonical path and plain values, so that "1ms" becomes 0.001 in tables and
/// charts. Values that are already plain keep their spelling. Throws ScenarioError.
SweepAxis normalizedAxis(SweepAxis axis);

/// nullopt if the file is not a sweep description. Throws FileError or ScenarioError.
std::optional<SweepPlan> sweepInFile(const std::string& path);

/// Looks for the plan's data beside `file` and makes the base's path absolute.
void locateSweepData(SweepPlan& plan, const std::string& file);

/// Whether a simulation without training ignores this field.
bool affectsOnlyTraining(const std::string& path);

/// Warnings for the varied fields, the `assignments` and the fields of a scenario file (`written`)
/// that affect no run.
std::vector<std::string> unusedSweepSettings(const SweepPlan& plan,
    const std::vector<SweepPoint>& points, std::vector<std::string> assignments,
    const std::optional<Scenario>& written = {});

} // namespace ringside
