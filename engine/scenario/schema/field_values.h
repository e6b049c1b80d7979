// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/schema/fault_list.h"
#include "engine/scenario/schema/fields.h"
#include "engine/scenario/schema/object_reader.h"

namespace ringside {

/// How the fields of a scenario are read, written and checked, by the type of their value.
/// Overloads are for those that have a form of their own in JSON (field_values.cpp).

using Json = nlohmann::ordered_json;
using Pairs = std::vector<std::pair<double, double>>;

void readValue(ObjectReader&, std::string_view name, Buckets&);
void readValue(ObjectReader&, std::string_view name, Units&);
void readValue(ObjectReader&, std::string_view name, LayerTimes&);
void readValue(ObjectReader&, std::string_view name, std::optional<StageLayers>&);
void readValue(ObjectReader&, std::string_view name, Clip&);
void readValue(ObjectReader&, std::string_view name, std::optional<AllreduceTable>&);
void readValue(ObjectReader&, std::string_view name, std::vector<int>& layers);
void readValue(ObjectReader&, std::string_view name, std::vector<std::vector<double>>& table);
void readValue(ObjectReader&, std::string_view name, Pairs& decay);
Json jsonOf(const Buckets&);
Json jsonOf(const Units&);
Json jsonOf(const LayerTimes&);
Json jsonOf(const StageLayers&);
Json jsonOf(const Clip&);
Json jsonOf(const AllreduceTable&);
void checkValue(FaultList&, const std::string& path, const Buckets&, const Allowed&);
void checkValue(FaultList&, const std::string& path, const Units&, const Allowed&);
void checkValue(FaultList&, const std::string& path, const LayerTimes&, const Allowed&);
void checkValue(FaultList&, const std::string& path, const StageLayers&, const Allowed&);
void checkValue(FaultList&, const std::string& path, const Clip&, const Allowed&);
void checkValue(FaultList&, const std::string& path, const AllreduceTable&, const Allowed&);
void checkValue(
    FaultList&, const std::string& path, const std::vector<int>& layers, const Allowed&);
void checkValue(
    FaultList&, const std::string& path, const std::vector<double>& times, const Allowed&);
void checkValue(FaultList&, const std::string& path, const std::vector<std::vector<double>>& table,
    const Allowed&);
void checkValue(FaultList&, const std::string& path, const Pairs& decay, const Allowed&);

/// What an entry of "faults" or "changes" has beside its table.
void readRest(ObjectReader&, PlannedFault&);
void readRest(ObjectReader&, PlannedChange&);
Json beginOf(const PlannedFault&);
Json beginOf(const PlannedChange&);
void checkRest(FaultList&, const std::string& at, const PlannedFault&);
void checkRest(FaultList&, const std::string& at, const PlannedChange&);

/// Longest list of objects or pairs: keeps the report of a broken file bounded.
inline constexpr std::size_t mostEntries = 1000;
/// Calls `read(item, "name[i]")` for each item of a list.
template <typename Read>
void eachItem(ObjectReader& reader, std::string_view name, Read read) {
    const nlohmann::json* list = reader.take(name);
    if (!list)
        return;
    if (!list->is_array())
        return reader.notAList(name, translatable("a list"), *list);
    if (list->size() > mostEntries)
        return reader.fault(
            name, phrase("must have at most %1 entries, got %2", {mostEntries, list->size()}));
    for (std::size_t i = 0; i < list->size(); ++i)
        read((*list)[i], indexed(std::string(name), i));
}

template <HasFields Part>
void readFields(ObjectReader& reader, Part& out);

template <typename Value>
void readValue(ObjectReader& reader, std::string_view name, Value& out) {
    reader.read(name, out);
}

template <HasFields Part>
void readValue(ObjectReader& reader, std::string_view name, Part& out) {
    const nlohmann::json* value = reader.take(name);
    if (!value)
        return;
    ObjectReader inside = reader.inside(*value, name);
    readFields(inside, out);
    inside.finish();
}

/// A part that may be missing.
template <HasFields Part>
void readValue(ObjectReader& reader, std::string_view name, std::optional<Part>& out) {
    out.reset();
    if (const nlohmann::json* value = reader.take(name); value && !value->is_null())
        readValue(reader, name, out.emplace());
}

template <HasFields Item>
void readValue(ObjectReader& reader, std::string_view name, std::vector<Item>& out) {
    out.clear();
    eachItem(reader, name, [&](const nlohmann::json& item, const std::string& place) {
        ObjectReader inside = reader.inside(item, place);
        readFields(inside, out.emplace_back());
        inside.finish();
    });
}

template <HasFields Part>
void readFields(ObjectReader& reader, Part& out) {
    if constexpr (requires { readRest(reader, out); })
        readRest(reader, out);
    forEachField<Part>([&](const auto& field) {
        if (field.there.of(out))
            readValue(reader, field.name, out.*field.member);
    });
}

template <HasFields Part>
Json jsonOf(const Part& part);

template <typename Value>
Json jsonOf(const Value& value) {
    if constexpr (std::is_enum_v<Value>)
        return textOf(value);
    else
        return value;
}

template <typename Value>
Json jsonOf(const std::optional<Value>& value) {
    return value ? jsonOf(*value) : Json(nullptr);
}

template <HasFields Item>
Json jsonOf(const std::vector<Item>& items) {
    Json out = Json::array();
    for (const Item& item : items)
        out.push_back(jsonOf(item));
    return out;
}

template <HasFields Part>
Json jsonOf(const Part& part) {
    Json out = Json::object();
    if constexpr (requires { beginOf(part); })
        out = beginOf(part);
    forEachField<Part>([&](const auto& field) {
        if (!field.there.of(part))
            return;
        if (Json value = jsonOf(part.*field.member); !value.is_discarded())
            out[std::string(field.name)] = std::move(value);
    });
    return out;
}

template <HasFields Part>
void checkFields(FaultList& faults, const std::string& at, const Part& part);

template <typename Value>
void checkValue(
    FaultList& faults, const std::string& path, const Value& value, const Allowed& range) {
    if constexpr (HasFields<Value>)
        checkFields(faults, path + '.', value);
    else if constexpr (std::is_same_v<Value, std::string>)
        faults.text(path, value, range);
    else if constexpr (std::is_arithmetic_v<Value>)
        faults.number(path, static_cast<double>(value), range);
}

template <typename Value>
void checkValue(FaultList& faults, const std::string& path, const std::optional<Value>& value,
    const Allowed& range) {
    if (value)
        checkValue(faults, path, *value, range);
}

template <HasFields Item>
void checkValue(
    FaultList& faults, const std::string& path, const std::vector<Item>& items, const Allowed&) {
    for (std::size_t i = 0; i < items.size(); ++i)
        checkFields(faults, indexed(path, i) + '.', items[i]);
}

/// `at` is where the part stands: "cluster.compute.".
template <HasFields Part>
void checkFields(FaultList& faults, const std::string& at, const Part& part) {
    if constexpr (requires { checkRest(faults, at, part); })
        checkRest(faults, at, part);
    forEachField<Part>([&](const auto& field) {
        if (field.there.of(part))
            checkValue(faults, at + std::string(field.name), part.*field.member, field.allowed);
    });
}

} // namespace ringside
