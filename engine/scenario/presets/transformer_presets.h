// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <span>

namespace ringside {

/// A published transformer. Its id is also that of a built-in scenario, which defines its shape.
struct TransformerPreset {
    std::string_view id, name;
    std::string_view source; ///< in English
};

std::span<const TransformerPreset> transformerPresets();
/// Throws ScenarioError if there is none.
const TransformerPreset& transformerNamed(std::string_view id);
const Scenario& transformerScenario(const TransformerPreset&);
/// The preset with this shape at any sequence length, or null.
const TransformerPreset* transformerPresetOf(const TransformerSettings&);
/// "Llama 3 8B", or else "7.24B transformer".
std::string transformerName(const TransformerSettings&);

/// The preset's model and batch with the scenario's workers, links and GPU. A scenario without GPU
/// nodes gets those of the preset.
Scenario withTransformer(const Scenario&, const TransformerPreset&);
/// A ring without the transformer, its layout and its GPU, for another model to be put in.
Scenario withoutTransformer(Scenario);

} // namespace ringside
