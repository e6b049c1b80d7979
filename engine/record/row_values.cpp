// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/row_values.h"

#include "engine/scenario/schema/json_text.h"

namespace ringside {

std::string listText(std::span<const std::int32_t> numbers) {
    std::string text = "[";
    for (const std::int32_t number : numbers)
        text += (text.size() > 1 ? "," : "") + std::to_string(number);
    return text + ']';
}

std::vector<std::int32_t> listIn(CheckedRow& row, std::string_view what, Limits limits) {
    constexpr std::size_t longest = 1 << 20;
    const auto most = double(std::min<std::int64_t>(limits.most, INT32_MAX));
    const auto json = parsedJsonIfAny(row.text(what, longest));
    if (!json.is_array())
        row.fail(what, "is not a list");
    std::vector<std::int32_t> numbers;
    for (const auto& entry : json) {
        if (!entry.is_number_integer() || entry.get<double>() < double(limits.least)
            || entry.get<double>() > most)
            row.fail(what, "has an invalid entry");
        numbers.push_back(entry.get<std::int32_t>());
    }
    return numbers;
}

} // namespace ringside
