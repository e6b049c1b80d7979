// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"

#include <nlohmann/json_fwd.hpp>
#include <vector>

namespace ringside {

/// Replaces "gpu": "h100-80" or "gpu": {"preset": "h100-80", ...} in a scenario's JSON by the
/// preset's fields. A cluster that states no link gets nodes of 8 with the GPU's interconnect.
void expandGpuPreset(nlohmann::json& scenario, std::vector<Fault>& errors);

/// The same after an assignment, when all fields are present: nodes get the new interconnect.
/// Throws ScenarioError.
void assignGpuPreset(nlohmann::json& scenario);

} // namespace ringside
