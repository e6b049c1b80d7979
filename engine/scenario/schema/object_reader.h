// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/error.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/words.h"

#include <algorithm>
#include <limits>
#include <optional>
#include <string>
#include <type_traits>
#include <vector>

namespace ringside {

/// Shortest decimal text that reads back as the same number: "0.07", "1e+09", "nan".
std::string numberText(double value);
/// The value as JSON, cut to a length that fits a sentence.
std::string shortText(const nlohmann::json& value);
/// A field name from outside, in plain characters and cut to a length that fits a sentence.
std::string shortName(const std::string& name);
/// "a number", "a text", "a list" ...: for "must be a number, is a text".
Phrase typeName(const nlohmann::json& value);

/// Reads the fields of one JSON object. A field that is absent keeps its default; a field that
/// cannot be read leaves a fault and keeps its default; finish() reports the fields that nobody
/// asked for.
class ObjectReader {
public:
    ObjectReader(const nlohmann::json& value, std::string path, std::vector<Fault>& faults);

    void read(std::string_view name, double& out);
    void read(std::string_view name, bool& out);
    void read(std::string_view name, std::string& out);
    void read(std::string_view name, std::uint64_t& out); ///< exact, beyond what a double holds
    void read(std::string_view name, std::vector<double>& out);
    /// A whole number or a word of an enumeration.
    template <typename Value>
    void read(std::string_view name, Value& out);
    /// Null is no value.
    template <typename Value>
    void read(std::string_view name, std::optional<Value>& out);
    /// Numbers from a list that is given, for lists in lists.
    void numbers(const nlohmann::json& list, const std::string& name, std::vector<double>& out);
    /// A field of the format whose other values this version cannot run.
    void only(std::string_view name, const nlohmann::json& available);

    /// The raw value, marked as known; nullptr if absent.
    const nlohmann::json* take(std::string_view name);
    /// For an object in this one, whose faults are kept with those of this one.
    ObjectReader inside(const nlohmann::json& value, std::string_view name) const;
    void fault(std::string_view name, Phrase sentence);
    /// A fault with an example of the field. `wanted`: "a list of numbers".
    void notAList(std::string_view name, const char* wanted, const nlohmann::json& value);
    std::string pathOf(std::string_view name) const;
    /// Unknown names are compared with the fields of a scenario, or else with those that were read.
    void finish(bool isScenario = true);

private:
    template <typename Whole>
    void whole(std::string_view name, Whole& out);
    template <typename Value>
    void word(std::string_view name, Value& out);
    std::optional<double> wholeNumber(std::string_view name, double low, double high);
    void unknownWord(std::string_view name, const std::string& text,
        const std::vector<std::string>& words, bool reserved);

    const nlohmann::json& m_value;
    std::string m_path;
    std::vector<Fault>& m_faults;
    std::vector<std::string> m_known;
};

template <typename Whole>
void ObjectReader::whole(std::string_view name, Whole& out) {
    // 2^53: beyond it a JSON number may already have lost its last digits.
    constexpr double exact = 9007199254740992.0;
    constexpr double high = std::min(exact, static_cast<double>(std::numeric_limits<Whole>::max()));
    if (const std::optional<double> value = wholeNumber(name, -high, high))
        out = static_cast<Whole>(*value);
}

template <typename Value>
void ObjectReader::word(std::string_view name, Value& out) {
    std::string text(textOf(out));
    const std::size_t before = m_faults.size();
    read(name, text);
    if (m_faults.size() > before)
        return;
    const Vocabulary<Value> vocabulary = ringside::vocabulary<Value>();
    std::vector<std::string> words;
    for (const Word<Value>& word : vocabulary.words) {
        words.emplace_back(word.text);
        if (word.text == text) {
            out = word.value;
            return;
        }
    }
    const bool reserved
        = std::ranges::find(vocabulary.unavailable, text) != vocabulary.unavailable.end();
    unknownWord(name, text, words, reserved);
}

template <typename Value>
void ObjectReader::read(std::string_view name, Value& out) {
    if constexpr (std::is_enum_v<Value>)
        word(name, out);
    else
        whole(name, out);
}

template <typename Value>
void ObjectReader::read(std::string_view name, std::optional<Value>& out) {
    out.reset();
    const nlohmann::json* value = take(name);
    if (value && (std::is_same_v<Value, bool> ? !value->is_null() : value->is_number()))
        read(name, out.emplace());
    else if (value && !value->is_null())
        fault(name, phrase("must be a number or null, got %1", {typeName(*value)}));
}

} // namespace ringside
