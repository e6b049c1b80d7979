// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/typed_values.h"

#include "engine/scenario/schema/data_path.h"
#include "engine/scenario/schema/fault_list.h"
#include "engine/scenario/schema/field_lookup.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/object_reader.h"
#include "engine/scenario/schema/quantity_parser.h"
#include "engine/scenario/schema/relaxed_json.h"
#include "engine/scenario/schema/synonyms.h"

#include <algorithm>
#include <cmath>

namespace ringside {

using nlohmann::json;

namespace {

constexpr std::size_t maxValueErrors = 100;

std::string scalarText(const json& value) {
    return value.is_string() ? value.get<std::string>() : jsonText(value);
}

bool isColumnList(const FieldSchema& field) {
    return isListedIn(field.path, "data.drop data.keep data.categorical");
}

std::string columnListText(const json& columns) {
    std::string list;
    for (const json& column : columns) {
        std::string cell;
        for (const char c : scalarText(column))
            cell.append(c == '"' ? 2 : 1, c);
        list += list.empty() ? "" : ",";
        list += cell.find_first_of(",\"") == cell.npos ? cell : '"' + cell + '"';
    }
    return list;
}

void normalizeText(json& value, const FieldSchema& field) {
    const auto isColumn = [](const json& item) { return item.is_string() || item.is_number(); };
    if (value.is_array() && isColumnList(field)
        && std::all_of(value.begin(), value.end(), isColumn))
        value = columnListText(value);
    else if (value.is_null())
        value = "";
    else if (value.is_number())
        value = jsonText(value);
    else if (value.is_string() && field.path == "data.path")
        value = withHomeExpanded(value.get<std::string>());
}

/// "196-32-10" or [196 32 10] as a list of strings; unchanged if it has no separator.
void splitLayers(json& value) {
    const json& typed = value.is_array() && value.size() == 1 ? value.front() : value;
    if (!typed.is_string())
        return;
    const std::string text = withPlainSymbols(typed.get<std::string>());
    for (const std::string_view separator : {",", ";", "->", "\u2192", "-", "x", " "})
        if (text.size() <= 1000 && text.find(separator) != text.npos) {
            value = splitAt(text, separator);
            return;
        }
}

void normalizeNumber(
    json& value, const FieldSchema& field, const std::string& path, std::vector<Fault>& errors) {
    const std::string text = value.get<std::string>();
    const std::string_view name = std::string_view(field.path).substr(field.path.rfind('.') + 1);
    QuantityFormat format{field.unit,
        field.type == SettingType::WholeNumber || name.ends_with("layers"), name == "factor",
        isListedIn(name, "epochs racks buckets") ? name : ""};
    if (name == "decay" && (path.ends_with("[1]") || path.ends_with(".1")))
        format = {.factor = true};
    const ParsedQuantity parsed = parseQuantity(text, format);
    if (!parsed.error.empty())
        errors.push_back({path,
            shortText(value) + ' ' + parsed.error
                + (path == "cluster.compute.seconds" && text.find(',') != text.npos
                        ? phrase(", or a list in brackets")
                        : Phrase())});
    if (!parsed.value)
        return;
    const double number = *parsed.value;
    if (json literal = parsedJsonIfAny(text); literal.is_number())
        value = std::move(literal); // a seed can have more digits than a double
    else if (number >= 0 && number < 1e15 && number == std::trunc(number))
        value = static_cast<std::uint64_t>(number);
    else
        value = number;
}

/// Handles "None" and the like for optional fields and lists. False if the value is something else.
bool normalizeAbsent(
    json& value, const FieldSchema& field, const std::string& path, std::vector<Fault>& errors) {
    const std::string word = lookupKey(scalarText(value));
    // Elsewhere null selects a default, which is not the same as "off".
    const bool nullIsOff = !field.optional
        || isListedIn(field.path,
            "architecture.outer architecture.staleness_bound cluster.compute.clip training.steps");
    const bool none = isListedIn(word, "none null nil")
        || (nullIsOff && isListedIn(word, "off no false"))
        || (field.path == "architecture.staleness_bound"
            && isListedIn(word, "inf infinity unlimited unbounded"));
    if (field.path == "data.header_line" && word == "none") // pandas means "no header"
        errors.push_back({path,
            phrase("%1 is ambiguous; write 0 if there is no header, or auto to infer it",
                {shortText(value)})});
    else if (field.optional && (none || isListedIn(word, "auto automatic default")))
        value = nullptr;
    else if (none && path == field.path && field.type == SettingType::List
        && (field.hasMembers || path == "training.decay"))
        value = json::array();
    else
        return false;
    return true;
}

/// The canonical path for a value given under `typed`.
std::string resolvePath(const std::string& typed, const json& value, std::vector<Fault>& errors) {
    const std::string path = canonicalFieldPath(typed);
    if (path == "architecture" && value.is_string())
        return "architecture.kind";
    // Without the suffix of latency_s, "latency=5" more likely means milliseconds.
    const FieldSchema* field = path == typed ? nullptr : fieldSchema(path);
    if (field && field->unit == Unit::Seconds && path.ends_with("_s")
        && !lookupKey(typed).ends_with('s') && value.is_primitive()
        && parseQuantity(scalarText(value), {}).value >= 1.0)
        errors.push_back(
            {path, phrase("%1 is ambiguous; append a unit, such as ms or s", {shortText(value)})});
    return path;
}

/// Moves a member to `target`, which may be in a nested object.
void moveMember(json& object, const std::string& path, const std::string& name,
    const std::string& target, std::vector<Fault>& errors) {
    json value = std::move(object[name]);
    object.erase(name);
    json* slot = &object;
    bool taken = false;
    for (const std::string_view key : splitAt(target, ".")) {
        if (!slot->is_object() && !slot->is_null())
            break;
        taken = slot->contains(std::string(key));
        slot = &(*slot)[std::string(key)];
    }
    if (taken)
        errors.push_back({memberPath(path, shortName(name)),
            phrase("is an alias of %1; keep only one of them", {memberPath(path, target)})});
    else
        *slot = std::move(value);
}

void renameMembers(json& object, const std::string& path, std::vector<Fault>& errors) {
    constexpr std::size_t maxMembers = 200; // more than a scenario has fields
    if (object.size() > maxMembers)
        return;
    const std::string prefix = memberPath(path, "");
    std::vector<std::pair<std::string, std::string>> moves;
    for (const auto& item : object.items()) {
        const std::string& name = item.key();
        if (name != "architecture" && name.find('.') == name.npos && fieldSchema(prefix + name))
            continue;
        const std::string full = resolvePath(prefix + name, item.value(), errors);
        if (!full.starts_with(prefix) || !fieldSchema(full))
            continue;
        const std::string target = full.substr(prefix.size());
        if ((target != name || name.find('.') != name.npos)
            && target.find_first_of("0123456789") == target.npos)
            moves.emplace_back(name, target);
    }
    // Sections come before the fields that move into them.
    std::ranges::stable_sort(moves, {}, [](const auto& move) {
        return move.first == "architecture" ? 0 : std::ranges::count(move.second, '.');
    });
    for (const auto& [name, target] : moves)
        moveMember(object, path, name, target, errors);
}

/// The type of a planned change's value depends on its path.
void normalizeChange(json& change, const std::string& path, std::vector<Fault>& errors) {
    if (!change.contains("path") || !change["path"].is_string() || !change.contains("value"))
        return;
    std::vector<Fault> inner;
    const std::string target
        = resolvePath(change["path"].get<std::string>(), change["value"], inner);
    if (!isLiveField(target) || target.size() > 200)
        return;
    change["path"] = target;
    normalizeValue(change["value"], target, inner);
    for (const Fault& error : inner)
        errors.push_back(
            {path + ".value" + error.path.substr(std::min(target.size(), error.path.size())),
                error.sentence});
}

void normalizeMembers(json& object, const std::string& path, std::vector<Fault>& errors) {
    renameMembers(object, path, errors);
    for (const auto& item : object.items())
        if (!item.key().empty() && item.key().find_first_of(".0123456789") == std::string::npos)
            normalizeValue(item.value(), memberPath(path, item.key()), errors);
}

void normalizeScalar(
    json& value, const FieldSchema& field, const std::string& path, std::vector<Fault>& errors) {
    if (field.type == SettingType::Switch) {
        if (const auto on = parseSwitch(scalarText(value)))
            value = *on;
        else if (field.optional)
            normalizeAbsent(value, field, path, errors);
        return;
    }
    if (field.type == SettingType::Word) {
        if (const std::string_view word = canonicalWord(field, scalarText(value)); !word.empty())
            value = word;
        return;
    }
    if (value.is_number() || (value.is_null() && field.optional)
        || normalizeAbsent(value, field, path, errors) || !value.is_string() || field.hasMembers)
        return;
    const std::string word = lookupKey(scalarText(value));
    if (field.type == SettingType::List && isListedIn(word, "layers flops equal"))
        value = word;
    else if (path != "architecture.layer_times"
        && path != "training.decay") // the reader asks for a list
        normalizeNumber(value, field, path, errors);
}

/// Text fields take what was typed, so that name=1.10 keeps its zero.
json parseTypedText(const FieldSchema* field, std::string_view text) {
    const bool isTextField = field && field->type == SettingType::Text;
    const bool isColumns = isTextField && isColumnList(*field) && text.starts_with('[');
    json value
        = parsedJsonIfAny(isTextField && !isColumns ? std::string(text) : toStandardJson(text));
    if (isTextField && !isColumns && !value.is_string()
        && !(value.is_null() && field->path.starts_with("data.")))
        return text;
    return value.is_discarded() ? json(text) : value;
}

void requirePairedBrackets(const std::string& path, std::string_view text) {
    for (const std::string_view pair : {"{}", "[]", "()"})
        if (const auto open = std::ranges::count(text, pair[0]) - std::ranges::count(text, pair[1]))
            throw ScenarioError(path,
                phrase(open > 0 ? translatable("%1 lacks a closing %2")
                                : translatable("%1 lacks an opening %2"),
                    {shortText(json(text)), pair[open > 0 ? 1 : 0]}));
}

} // namespace

void normalizeValue(json& value, const std::string& path, std::vector<Fault>& errors) {
    if (path.empty() && value.is_object())
        return normalizeMembers(value, path, errors);
    const FieldSchema* field = path.size() > 200 ? nullptr : fieldSchema(path);
    if (!field || errors.size() >= maxValueErrors)
        return;
    if (field->type == SettingType::Text)
        return normalizeText(value, *field);
    if (isListedIn(path, "model.layers architecture.stage_layers"))
        splitLayers(value);
    if (value.is_array()) {
        for (std::size_t i = 0; i < value.size(); ++i)
            if (!value[i].is_number())
                normalizeValue(value[i], indexed(path, i), errors);
    } else if (value.is_object()) {
        normalizeMembers(value, path, errors);
        if (field->path == "changes")
            normalizeChange(value, path, errors);
    } else {
        normalizeScalar(value, *field, path, errors);
    }
}

std::optional<bool> parseSwitch(std::string_view text) {
    const std::string word = lookupKey(text);
    if (text == "1" || isListedIn(word, "true yes y on enabled"))
        return true;
    if (text == "0" || isListedIn(word, "false no n off disabled"))
        return false;
    return std::nullopt;
}

TypedSetting typedSetting(std::string_view path, std::string_view text) {
    const auto opens = [](char c) { return c == '[' || c == '{' || c == '('; };
    if (path.size() > 200 || std::ranges::count_if(text, opens) > 1000)
        throw ScenarioError(
            shortName(std::string(path)), phrase("is too long or too deeply nested"));
    std::vector<Fault> errors;
    TypedSetting typed;
    const FieldSchema* field = fieldSchema(canonicalFieldPath(path));
    typed.value = parseTypedText(field, text);
    typed.path = resolvePath(std::string(path), typed.value, errors);
    if (field && field->type == SettingType::List && typed.value.is_string())
        requirePairedBrackets(typed.path, text);
    normalizeValue(typed.value, typed.path, errors);
    if (!errors.empty())
        throw ScenarioError(std::move(errors));
    return typed;
}

} // namespace ringside
