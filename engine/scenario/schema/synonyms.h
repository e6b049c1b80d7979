// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/phrase.h"

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// The name in lower case without spaces and punctuation, so that "Top_K" matches "top-k".
std::string lookupKey(std::string_view name);

std::vector<std::string_view> splitAt(std::string_view text, std::string_view separator);

/// Whether a space-separated list contains the word.
bool isListedIn(std::string_view word, std::string_view list);

/// Other names that are accepted on input. Output always uses `path` and `value`.
struct Synonyms {
    std::string_view path; ///< without list indices
    std::string_view value; ///< empty if the names stand for the field itself
    std::string_view names; ///< space-separated
};

std::span<const Synonyms> synonyms();

/// Explains a field or value that other frameworks have and Ringside lacks; otherwise empty.
Phrase unsupportedFeatureNote(std::string_view name);

} // namespace ringside
