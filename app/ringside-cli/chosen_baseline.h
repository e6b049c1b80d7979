// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/stored_baseline.h"
#include "engine/results/result.h"

#include <optional>
#include <string>

namespace ringside {

/// What --architecture compares a run with, as the same choice does in the GUI.
struct ChosenBaseline {
    std::optional<StoredBaseline> baseline;
    std::string notes; ///< lines that follow the answer
};

/// `beforeChoice` is the scenario to which --architecture was applied; without it, there is no
/// baseline. Stores the baseline in `record` unless that is empty, and warns if it cannot.
ChosenBaseline keepChosenBaseline(
    const RunResult&, const std::optional<Scenario>& beforeChoice, const std::string& record);

} // namespace ringside
