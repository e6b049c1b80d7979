// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/phrase.h"
#include "engine/scenario/schema/settings.h"

#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// What input parsing needs to know about a field, an object or a member of a list entry.
struct FieldSchema {
    std::string path; ///< without list indices
    SettingType type = SettingType::Number;
    Unit unit = Unit::None;
    bool optional = false;
    bool hasMembers = false; ///< an object, or a list of objects if the type is List
    std::vector<std::string_view> words;
    std::string condition;
};

/// Takes a canonical path, with or without list indices. nullptr if there is no such field.
const FieldSchema* fieldSchema(std::string_view path);

/// Resolves synonyms, case, a missing unit suffix and a missing section: "lr" gives
/// "training.learning_rate". Unknown and ambiguous names are left as they are.
std::string canonicalFieldPath(std::string_view path);

/// The field's word that `typed` stands for; empty if there is none.
std::string_view canonicalWord(const FieldSchema& field, std::string_view typed);

/// The error for a member `name` of the object at `parent`, which has only the members `known`.
Phrase unknownFieldError(
    const std::string& parent, const std::string& name, const std::vector<std::string>& known);

std::string memberPath(std::string_view parent, std::string_view name);

} // namespace ringside
