// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/field_lookup.h"

#include "engine/scenario/quantity_text.h"
#include "engine/scenario/schema/nearest_name.h"
#include "engine/scenario/schema/synonyms.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace ringside {

namespace {

std::string withoutIndices(std::string_view path) {
    if (path.find_first_of("0123456789") == path.npos)
        return std::string(path);
    std::string dotted(path), result;
    std::ranges::replace(dotted, '[', '.');
    for (const std::string_view key : splitAt(dotted, "."))
        if (key.empty() || key.find_first_not_of("0123456789]") != key.npos)
            result = memberPath(result, key);
    return result;
}

std::string parentPath(const std::string& path) {
    const std::size_t dot = path.rfind('.');
    return path.substr(0, dot == path.npos ? 0 : dot);
}

class FieldIndex {
public:
    FieldIndex() {
        add({"cluster.compute.clip", SettingType::List, Unit::Seconds, true});
        add({.path = "architecture.outer", .optional = true});
        add({.path = "cluster.gpu", .optional = true});
        add({.path = "model.transformer", .optional = true});
        for (const Setting& field : settings()) {
            add(withoutIndices(field.path), field);
            for (const Setting& entry : field.entries)
                add(memberPath(field.path, entry.path), entry);
        }
        // These are not in the field tables.
        add({"ringside", SettingType::WholeNumber});
        add({"faults.at.step", SettingType::WholeNumber, Unit::Steps});
        add({"faults.at.round", SettingType::WholeNumber, Unit::Rounds});
        add({"faults.at.cluster_s", SettingType::Number, Unit::Seconds});
        add({"changes.at.cluster_s", SettingType::Number, Unit::Seconds});
        add({"changes.path", SettingType::Text});
        for (const Synonyms& entry : synonyms())
            if (entry.value.empty())
                for (const std::string_view name : splitAt(entry.names, " "))
                    addName(std::string(entry.path), name);
    }

    const FieldSchema* find(const std::string& path) const {
        const auto found = m_fields.find(path);
        return found == m_fields.end() ? nullptr : &found->second;
    }

    /// What `name` can mean inside `parent`, as relative paths.
    std::set<std::string> meanings(const std::string& parent, std::string_view name) const {
        const auto found = m_names.find({parent, lookupKey(name)});
        return found == m_names.end() ? std::set<std::string>() : found->second;
    }

private:
    void add(const std::string& path, const Setting& field) {
        const bool repeated = m_fields.contains(path); // with another condition
        add({path, field.type, field.allowed.unit, field.mayBeMissing, false, field.words,
            field.reason});
        if (repeated)
            m_fields[path].condition.clear();
    }

    void add(const FieldSchema& field) {
        if (!m_fields.try_emplace(field.path, field).second)
            return;
        if (const std::string parent = parentPath(field.path); !parent.empty()) {
            add({parent});
            m_fields[parent].hasMembers = true;
        }
        const std::string name = field.path.substr(field.path.rfind('.') + 1);
        addName(field.path, name);
        for (const std::string_view unit : {"_bits_per_s", "_bytes", "_s"})
            if (name.ends_with(unit) && name != "activation_s") // "activation" is the model's
                return addName(field.path, name.substr(0, name.size() - unit.size()));
    }

    void addName(const std::string& path, std::string_view name) {
        const std::string parent = parentPath(path);
        m_names[{parent, lookupKey(name)}].insert(path.substr(path.rfind('.') + 1));
        if (isListedIn(parent, "architecture cluster model data training")
            || isListedIn(path,
                "model.transformer.sequence model.transformer.flash_attention "
                "model.transformer.precision model.transformer.recompute_fraction "
                "model.transformer.parameters model.transformer.bytes_per_parameter "
                "model.transformer.training_tokens cluster.gpu.mfu cluster.gpu.link_efficiency"))
            m_names[{"", lookupKey(name)}].insert(path);
    }

    std::map<std::string, FieldSchema> m_fields;
    std::map<std::pair<std::string, std::string>, std::set<std::string>> m_names;
};

const FieldIndex& fieldIndex() {
    static const FieldIndex index;
    return index;
}

/// Keeps "latency_ms=5" from being corrected to five seconds.
Phrase baseUnitNote(const std::string& path) {
    const FieldSchema* field = fieldSchema(path);
    if (!field || symbolOf(field->unit).empty())
        return {};
    return ' '
        + phrase(
            "Its value is in %1 unless you append a unit to the value", {symbolOf(field->unit)});
}

std::set<std::string> similarFields(
    const std::string& parent, const std::string& name, std::vector<std::string> known) {
    const FieldIndex& index = fieldIndex();
    const bool isGeneric = isListedIn(name, "kind type name path file");
    if (auto moved = index.meanings("", name);
        !moved.empty() && !isGeneric && parentPath(parent).empty())
        return moved;
    if (const std::size_t end = name.rfind('_'); end != name.npos
        && isListedIn(lookupKey(name.substr(end)),
            "ns us ms sec seconds kb mb gb mib kbps mbps gbps mbit gbit"))
        return index.meanings(parent, name.substr(0, end));
    for (const Setting& field : settings())
        if (const std::string section = parentPath(field.path);
            (parent.empty() && parentPath(section).empty()) || section == parent) {
            known.push_back(field.path.substr(field.path.rfind('.') + 1));
            known.push_back(known.back().substr(0, known.back().find('_')));
        }
    std::erase_if(
        known, [&](const std::string& other) { return index.meanings(parent, other).empty(); });
    return index.meanings(parent, likelyName(name, known));
}

} // namespace

std::string memberPath(std::string_view parent, std::string_view name) {
    return std::string(parent) + (parent.empty() ? "" : ".") + std::string(name);
}

const FieldSchema* fieldSchema(std::string_view path) {
    return fieldIndex().find(withoutIndices(path));
}

std::string canonicalFieldPath(std::string_view path) {
    constexpr std::size_t maxLength = 200;
    if (path.size() > maxLength || path.starts_with('.') || fieldSchema(path))
        return std::string(path);
    std::string result;
    for (const std::string_view key :
        splitAt(path.substr(0, path.find_last_not_of(' ') + 1), ".")) {
        const std::string_view name = key.substr(0, key.find('['));
        // A leading underscore or slash is the usual way to disable a JSON member.
        const auto meanings = fieldIndex().meanings(
            withoutIndices(result), name.find_first_of("_#/") == 0 ? "" : name);
        result
            = memberPath(result, meanings.size() == 1 ? std::string_view(*meanings.begin()) : name);
        result += key.substr(name.size());
    }
    return result;
}

std::string_view canonicalWord(const FieldSchema& field, std::string_view typed) {
    if (const auto exact = std::ranges::find(field.words, typed); exact != field.words.end())
        return *exact;
    const std::string key = lookupKey(typed);
    for (const std::string_view word : field.words)
        if (lookupKey(word) == key || (word == "none" && isListedIn(key, "null false no off")))
            return word;
    for (const Synonyms& entry : synonyms())
        if (entry.path == field.path
            && std::ranges::count(splitAt(entry.names, " "), key, lookupKey) > 0)
            return entry.value;
    return {};
}

Phrase unknownFieldError(
    const std::string& parent, const std::string& name, const std::vector<std::string>& known) {
    if (const FieldSchema* field = fieldSchema(memberPath(parent, name)); field && !parent.empty())
        return phrase("is not available with the current %1",
                   {memberPath(parent, parent.starts_with("faults") ? "action" : "kind")})
            + cliOnly(field->condition.empty() ? "" : ". " + field->condition);
    if (const Phrase note = unsupportedFeatureNote(name); !note.empty())
        return phrase("is not a known field") + ". " + note;
    const std::set<std::string> similar = similarFields(withoutIndices(parent), name, known);
    if (similar.empty())
        return phrase("is not a known field; \"ringside-cli scenario fields\" lists all fields");
    Phrase choices;
    for (const std::string& path : similar)
        choices
            = choices.empty() ? Phrase('"' + path + '"') : phrase("%1 or \"%2\"", {choices, path});
    const auto hasName = [&](const std::string& path) { return path.ends_with('.' + name); };
    const bool ambiguous = std::ranges::count_if(similar, hasName) > 1;
    return (ambiguous ? phrase("is ambiguous") : phrase("is not a known field"))
        + phrase("; did you mean %1?", {choices})
        + baseUnitNote(memberPath(parent, *similar.begin()));
}

} // namespace ringside
