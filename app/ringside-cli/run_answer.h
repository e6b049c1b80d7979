// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/result.h"

#include <optional>
#include <string>

namespace ringside {

/// A transformer's memory, and the GUI's headline and cause for a run, in English. There is a
/// baseline only with `beforeChoice`, the scenario to which --architecture was applied.
std::string answerLines(const RunResult&, const std::optional<Scenario>& beforeChoice);

} // namespace ringside
