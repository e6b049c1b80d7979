// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/table_like_text.h"

#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/scenario_json.h"

#include <algorithm>

namespace ringside {

namespace {

/// True for what pandas writes by columns, by index, split or with a schema.
bool isJsonTable(const nlohmann::json& value) {
    constexpr std::size_t minRows = 5;
    const nlohmann::json defaults = parsedJson(scenarioToText(Scenario{}, -1));
    bool hasRows = false;
    for (const auto& [name, member] : value.items()) {
        if (!member.is_structured()
            || (defaults.contains(name) && defaults[name].type() == member.type()))
            return false;
        const bool isSeries = member.is_array() || member.contains("0");
        hasRows = hasRows
            || (isSeries && member.size() >= minRows
                && (value.size() > 1 || member.front().is_structured()));
    }
    return hasRows || (value.size() >= minRows && value.contains("0"));
}

} // namespace

Phrase tableLikeContent(std::string_view text) {
    const nlohmann::json value = parsedJsonIfAny(text);
    if (value.is_array())
        return phrase("a JSON list");
    if (value.is_object())
        return isJsonTable(value) ? phrase("a table in JSON") : "";
    const std::size_t lineEnd = text.find('\n');
    if (lineEnd == text.npos)
        return {};
    const std::string_view first = text.substr(0, lineEnd), rest = text.substr(lineEnd + 1),
                           second = rest.substr(0, rest.find('\n'));
    if (parsedJsonIfAny(first).is_structured() && parsedJsonIfAny(second).is_structured())
        return "JSON Lines";
    const auto separates = [&](char separator) {
        const auto count = std::ranges::count(first, separator);
        return count > 0 && count == std::ranges::count(second, separator);
    };
    const bool delimited = text.find_first_of("{}") == text.npos && first.find(':') == first.npos
        && std::ranges::any_of(std::string_view(",;\t"), separates);
    return delimited ? phrase("delimited text") : "";
}

} // namespace ringside
