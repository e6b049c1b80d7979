// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <optional>
#include <string>

namespace ringside {

/// What the last phase of a run was compared with: the row of the optional table `baseline`.
struct StoredBaseline {
    std::string name; ///< in the writer's language, for other programs
    Scenario scenario;
    std::optional<double> seconds; ///< per epoch, or per step if isTimedPerStep()
    Scenario setup; ///< the other side of the pair
    bool isReduced = false; ///< the run is a shorter or smaller simulation of `setup`
    std::string choices; ///< see engine/answer/run_baseline.h; may be empty
};

std::string baselineTableStatement();

/// Replaces or removes the baseline of a run that has ended. Blocks. Throws FileError, and then
/// leaves the file as it was.
void writeBaseline(const std::string& runFile, const std::optional<StoredBaseline>& baseline);
/// None if the file has no baseline, or if its table is damaged.
std::optional<StoredBaseline> readBaseline(const std::string& runFile);

} // namespace ringside
