// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"

#include <cctype>
#include <span>
#include <string>
#include <string_view>

namespace ringside {

/// The preset with that id, ignoring case and hyphens ("ResNet50"). Throws a ScenarioError that
/// lists the ids if there is none.
template <typename Preset>
const Preset& presetNamed(std::span<const Preset> presets, std::string_view id, const char* noun) {
    const auto normalized = [](std::string_view text) {
        std::string key;
        for (const unsigned char character : text)
            if (character != '-' && character != '_' && character != ' ')
                key += static_cast<char>(std::tolower(character));
        return key;
    };
    std::string ids;
    for (const Preset& preset : presets) {
        if (normalized(preset.id) == normalized(id))
            return preset;
        ids.append(ids.empty() ? "" : ", ").append(preset.id);
    }
    throw ScenarioError("",
        Phrase(std::string("There is no ") + noun + " \"" + std::string(id) + "\"; choose one of "
            + ids)
            .inGui(phrase("There is no preset \"%1\"; choose one of %2", {id, ids})));
}

} // namespace ringside
