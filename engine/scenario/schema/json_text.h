// SPDX-License-Identifier: GPL-3.0-or-later
/// nlohmann's JSON as text. Its parser and writer are compiled here alone: in each of fifty sources
/// they were a tenth of all code that a first build makes.
#pragma once

#include "engine/base/error.h"

#include <nlohmann/json.hpp>

#include <string_view>
#include <vector>

namespace ringside {

/// Scenarios, sweeps, hand-ins and the runs of a lesson are nested no deeper.
inline constexpr std::size_t maxScenarioDepth = 32;
/// No JSON is nested deeper, because copying, comparing and printing a value recurse. It leaves
/// room for a scenario inside another document.
inline constexpr std::size_t maxJsonDepth = 64;

/// The offset of the first bracket that opens a level beyond `maxDepth`, or npos. Does not recurse.
std::size_t findExcessNesting(std::string_view text, std::size_t maxDepth);

/// `Json` is nlohmann::json, or nlohmann::ordered_json, which keeps the order of members. Throws
/// nlohmann::json::parse_error with the place, also beyond maxJsonDepth.
template <class Json = nlohmann::json>
Json parsedJson(std::string_view text);
/// Its result `is_discarded()` where the text is no JSON or exceeds maxJsonDepth.
template <class Json = nlohmann::json>
Json parsedJsonIfAny(std::string_view text);

/// On one line, or with `indent` spaces a level. Bytes that are no UTF-8 become U+FFFD, so that any
/// text can be written.
std::string jsonText(const nlohmann::json& value, int indent = -1);
std::string jsonText(const nlohmann::ordered_json& value, int indent = -1);

/// No scenario text is longer: 16 MiB.
inline constexpr std::size_t largestScenarioText = 16 * 1024 * 1024;

class JsonSyntaxError : public ScenarioError {
public:
    JsonSyntaxError(Fault error, int line)
        : ScenarioError(std::vector{std::move(error)})
        , m_line(line) { }
    int line() const { return m_line; } ///< from 1

private:
    int m_line;
};

/// Parses any JSON file that a user may have written or edited: in the encodings of decodeText(),
/// with the syntax of toStandardJson(), and with bounded size and nesting. Repeated names are added
/// to `duplicates`. Throws JsonSyntaxError, or ScenarioError beyond the bounds.
template <class Json = nlohmann::json>
Json parseUserJson(std::string_view bytes, std::vector<Fault>* duplicates = nullptr);

} // namespace ringside
