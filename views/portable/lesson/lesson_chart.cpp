// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/lesson/lesson_parts.h"

namespace ringside {

namespace {

nlohmann::json numberOrNull(const std::optional<double>& value) {
    return value ? nlohmann::json(*value) : nlohmann::json();
}

} // namespace

std::string unitWord(const Quantity& quantity) {
    return quantity.sameUnit({0, 1})      ? "s"
        : quantity.sameUnit({0, 0, 1})    ? "×"
        : quantity.sameUnit({0, 0, 0, 1}) ? "%"
        : quantity.isMemory()             ? "GiB"
                                          : "";
}

nlohmann::json chartJson(
    const AnswerPicture& picture, const std::vector<std::optional<double>>& results) {
    nlohmann::json columns = nlohmann::json::array(), options = nlohmann::json::array();
    for (std::size_t i = 0; i < picture.columns.size(); ++i) {
        const AnswerColumn& column = picture.columns[i];
        columns.push_back(
            {{"label", column.label.toStdString()}, {"known", numberOrNull(column.known)},
                {"result", i < results.size() ? numberOrNull(results[i]) : nullptr},
                {"drawn", column.drawn}, {"withheld", !column.known}});
    }
    for (const AnswerOption& option : picture.options)
        options.push_back(option.value);
    return {{"title", picture.title.toStdString()}, {"remark", picture.remark.toStdString()},
        {"columns", columns}, {"options", options}, {"high", picture.axis.high},
        {"unit", unitWord(picture.unit)}};
}

} // namespace ringside
