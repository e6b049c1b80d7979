// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <nlohmann/json_fwd.hpp>

namespace ringside {

/// Whether this is the config.json of a Hugging Face model rather than a scenario.
bool isModelConfig(const nlohmann::json&);

/// The notes of a scenario whose model type is unknown, and was read as Llama's shape.
inline constexpr const char* assumedShapeNote
    = "The model type is unknown, so Llama's shape is assumed: a dense decoder with a gated "
      "feed-forward network.";

/// The model with ZeRO-3 on 64 H100, as a start for Layouts. Throws ScenarioError for a missing or
/// wrong value, and names the model type if it is not supported.
Scenario scenarioOfModelConfig(const nlohmann::json&);

} // namespace ringside
