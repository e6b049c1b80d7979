// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lesson/typed_answer.h"

#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/quantity_parser.h"
#include "engine/scenario/schema/relaxed_json.h"
#include "engine/scenario/schema/synonyms.h"

namespace ringside {

namespace {

std::string answerLetters(const std::string& text) {
    std::string letters = lookupKey(text);
    for (char& letter : letters)
        if (letter >= 'a' && letter <= 'z')
            letter -= 'a' - 'A';
    return letters;
}

/// The items of a JSON list, or of text with one separator between `count` values.
std::vector<std::string> answerItems(const std::string& text, std::size_t count) {
    if (const nlohmann::json list = parsedJsonIfAny(toStandardJson(text)); list.is_array()) {
        std::vector<std::string> items;
        for (const nlohmann::json& item : list)
            items.push_back(item.is_string() ? item.get<std::string>() : jsonText(item));
        return items;
    }
    for (const std::string_view separator : {";", ", ", " ", ","})
        if (const auto items = splitAt(text, separator); items.size() == count)
            return {items.begin(), items.end()};
    return {};
}

/// Empty unless the text has one number for each asked value.
std::vector<double> answerNumbers(
    const LessonQuestion& question, const std::string& text, Rehearsal& rehearsal) {
    std::vector<QuantityFormat> formats;
    for (const AskedValue& asked : question.values)
        if (asked.tolerance) {
            const bool isTime = rehearsal.value(asked.right).sameUnit({0, 1});
            formats.push_back({.unit = isTime ? Unit::Seconds : Unit::None, .factor = !isTime});
        }
    const std::vector<std::string> items = answerItems(text, formats.size());
    std::vector<double> numbers;
    for (std::size_t i = 0; items.size() == formats.size() && i < items.size(); ++i) {
        const auto number = parseQuantity(items[i], formats[i]).value;
        if (!number)
            return {};
        numbers.push_back(*number);
    }
    return numbers;
}

} // namespace

GivenAnswer interpretedAnswer(
    const LessonQuestion& question, const GivenAnswer& given, Rehearsal& rehearsal) {
    constexpr std::size_t maxLength = 500;
    const auto* text = std::get_if<std::string>(&given);
    if (!text || text->size() > maxLength)
        return given;
    const GivenAnswer answer = question.answers.empty()
        ? GivenAnswer(answerNumbers(question, *text, rehearsal))
        : GivenAnswer(answerLetters(*text));
    return canAnswer(question, answer) ? answer : given;
}

} // namespace ringside
