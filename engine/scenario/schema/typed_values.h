// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"

#include <nlohmann/json.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// Rewrites the value at `path` (empty for a whole scenario) with canonical names, words and plain
/// numbers, according to each field's type and unit. What it cannot convert stays as it is; it adds
/// an error where it knows more than that the type is wrong.
void normalizeValue(nlohmann::json& value, const std::string& path, std::vector<Fault>& errors);

/// "True", "yes", "off", "0" and the like.
std::optional<bool> parseSwitch(std::string_view text);

struct TypedSetting {
    std::string path; ///< canonical
    nlohmann::json value; ///< normalized, but not validated
};

/// Interprets the two sides of PATH=VALUE. Throws ScenarioError.
TypedSetting typedSetting(std::string_view path, std::string_view text);

} // namespace ringside
