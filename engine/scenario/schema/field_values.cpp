// SPDX-License-Identifier: GPL-3.0-or-later
// Values with a form of their own in JSON.
#include "engine/scenario/schema/field_values.h"

#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/settings.h"

#include <algorithm>
#include <cmath>

namespace ringside {

using nlohmann::json;

namespace {

constexpr double longestClusterSeconds = 90 * 86400.0;
constexpr std::int64_t mostParameters = 64'000'000;

/// Lists of two numbers each, which `wanted` describes: "[epoch, factor]".
void readPairs(ObjectReader& reader, std::string_view name, const char* wanted, Pairs& out) {
    eachItem(reader, name, [&](const json& pair, const std::string& place) {
        if (pair.is_array() && pair.size() == 2 && pair[0].is_number() && pair[1].is_number())
            out.emplace_back(pair[0].get<double>(), pair[1].get<double>());
        else
            reader.fault(
                place, phrase("must be two numbers %1, got %2", {phrase(wanted), shortText(pair)}));
    });
}

void readTriples(ObjectReader& reader, std::string_view name, const char* wanted,
    std::vector<std::array<double, 3>>& out) {
    eachItem(reader, name, [&](const json& item, const std::string& path) {
        const auto isNumber = [](const json& value) { return value.is_number(); };
        if (item.is_array() && item.size() == 3 && std::all_of(item.begin(), item.end(), isNumber))
            out.push_back(item.get<std::array<double, 3>>());
        else
            reader.fault(path,
                phrase("must be three numbers %1, got %2", {phrase(wanted), shortText(item)}));
    });
}

void readCounts(
    ObjectReader& reader, std::string_view name, const char* unit, std::vector<int>& counts) {
    std::vector<double> values(counts.begin(), counts.end());
    reader.read(name, values);
    counts.clear();
    for (std::size_t i = 0; i < values.size(); ++i) {
        if (!(std::abs(values[i]) <= 2e9 && std::trunc(values[i]) == values[i]))
            return reader.fault(indexed(std::string(name), i),
                phrase(
                    "must be a whole number of %1, got %2", {phrase(unit), quantity(values[i])}));
        counts.push_back(static_cast<int>(values[i]));
    }
}

void checkPairs(FaultList& faults, const std::string& path, const Pairs& pairs,
    const Allowed& first, const Allowed& second) {
    for (std::size_t i = 0; i < pairs.size(); ++i) {
        faults.number(indexed(path, i) + "[0]", pairs[i].first, first);
        faults.number(indexed(path, i) + "[1]", pairs[i].second, second);
    }
}

/// Comparing with a text would make a JSON value of it, where memory must not run out.
bool isText(const json& value, std::string_view text) {
    const auto* written = value.get_ptr<const std::string*>();
    return written && *written == text;
}

} // namespace

void readValue(ObjectReader& reader, std::string_view name, Buckets& out) {
    const json* value = reader.take(name);
    if (!value || isText(*value, "layers"))
        return;
    if (value->is_number())
        return reader.read(name, out.equal);
    if (value->is_array())
        return readPairs(reader, name,
            translatable(
                "[fraction of the gradient, fraction of the compute time after which it is ready]"),
            out.listed);
    reader.fault(name,
        phrase("must be \"layers\", a bucket count, or one pair [fraction of the gradient, "
               "fraction of the compute time after which it is ready] per bucket, such as [[0.5, "
               "0.6], [0.5, 1]], got %1",
            {shortText(*value)}));
}
Json jsonOf(const Buckets& buckets) {
    if (!buckets.listed.empty())
        return buckets.listed;
    return buckets.equal > 0 ? Json(buckets.equal) : Json("layers");
}
void checkValue(
    FaultList& faults, const std::string& path, const Buckets& buckets, const Allowed& range) {
    faults.number(path, buckets.equal, range);
    checkPairs(faults, path, buckets.listed, positive(1), {0, 1});
}

void readValue(ObjectReader& reader, std::string_view name, Units& out) {
    const json* value = reader.take(name);
    if (!value || isText(*value, "layers"))
        return;
    if (!value->is_array())
        return reader.fault(name,
            phrase(
                "must be \"layers\" or a list with three fractions per weight group: [size, "
                "forward time, backward time], such as [[0.5, 0.2, 0.3], [0.5, 0.2, 0.3]], got %1",
                {shortText(*value)}));
    readTriples(reader, name,
        translatable("[size, forward time, backward time], as fractions of the model size and of "
                     "the compute "
                     "time per batch"),
        out.listed);
}
Json jsonOf(const Units& units) {
    return units.listed.empty() ? Json("layers") : Json(units.listed);
}
void checkValue(FaultList& faults, const std::string& path, const Units& units, const Allowed&) {
    for (std::size_t i = 0; i < units.listed.size(); ++i) {
        faults.number(indexed(path, i) + "[0]", units.listed[i][0], positive(1));
        faults.number(indexed(path, i) + "[1]", units.listed[i][1], {0, 1});
        faults.number(indexed(path, i) + "[2]", units.listed[i][2], {0, 1});
    }
}

void readValue(ObjectReader& reader, std::string_view name, LayerTimes& out) {
    const json* value = reader.take(name);
    if (!value || isText(*value, "flops"))
        return;
    constexpr const char* triple = translatable(
        "[forward, input gradient, weight gradient], as fractions of the compute time");
    out.equal = isText(*value, "equal");
    if (value->is_array() && !value->empty())
        readTriples(reader, name, triple, out.listed);
    else if (!out.equal)
        reader.fault(name,
            phrase("must be \"flops\", \"equal\", or a list with one entry per layer: %1, such as "
                   "[[1, 1, 1], [2, 2, 2]], got %2",
                {phrase(triple), shortText(*value)}));
}
Json jsonOf(const LayerTimes& times) {
    return times.listed.empty() ? Json(times.equal ? "equal" : "flops") : Json(times.listed);
}
void checkValue(
    FaultList& faults, const std::string& path, const LayerTimes& times, const Allowed& range) {
    for (std::size_t layer = 0; layer < times.listed.size(); ++layer)
        for (std::size_t pass = 0; pass < 3; ++pass)
            faults.number(indexed(indexed(path, layer), pass), times.listed[layer][pass], range);
}

void readValue(ObjectReader& reader, std::string_view name, std::optional<StageLayers>& out) {
    out.reset();
    if (const json* value = reader.take(name); value && !value->is_null())
        readCounts(reader, name, translatable("layers"), out.emplace().counts);
}
Json jsonOf(const StageLayers& stages) {
    return stages.counts;
}
void checkValue(
    FaultList& faults, const std::string& path, const StageLayers& stages, const Allowed& range) {
    checkValue(
        faults, path, std::vector<double>(stages.counts.begin(), stages.counts.end()), range);
}

void readValue(ObjectReader& reader, std::string_view name, Clip& out) {
    std::vector<double> ends;
    if (const json* value = reader.take(name); value && value->is_null())
        return;
    reader.read(name, ends);
    if (ends.size() == 2)
        out = {ends[0], ends[1]};
    else if (!ends.empty())
        reader.fault(name, phrase("must be two numbers [lowest, highest] in seconds, or null"));
}
Json jsonOf(const Clip& clip) {
    return clip == Clip{} ? Json(Json::value_t::discarded) : Json::array({clip.lowS, clip.highS});
}
void checkValue(
    FaultList& faults, const std::string& path, const Clip& clip, const Allowed& range) {
    faults.number(path + "[0]", clip.lowS, range);
    faults.number(path + "[1]", clip.highS, range);
}

void readValue(ObjectReader& reader, std::string_view name, std::optional<AllreduceTable>& out) {
    out.reset();
    const json* value = reader.take(name);
    if (!value || value->is_null())
        return;
    if (!value->contains("workers") || !value->contains("rows"))
        return reader.fault(name,
            phrase("must be {\"workers\": N, \"rows\": [[bytes, seconds], ...]} or null, got %1",
                {shortText(*value)}));
    ObjectReader inside = reader.inside(*value, name);
    AllreduceTable& table = out.emplace();
    inside.read("workers", table.workers);
    readPairs(inside, "rows", translatable("[bytes, seconds]"), table.rows);
    inside.finish();
}

Json jsonOf(const AllreduceTable& table) {
    return {{"workers", table.workers}, {"rows", table.rows}};
}

void checkValue(
    FaultList& faults, const std::string& path, const AllreduceTable& table, const Allowed&) {
    faults.number(path + ".workers", table.workers, {2, 1e6, Unit::Workers});
    const std::string rows = path + ".rows";
    if (table.rows.empty())
        faults.add(rows, phrase("must have at least one row") + cliOnly(" [bytes, seconds]"));
    checkPairs(
        faults, rows, table.rows, {1, 1e13, Unit::Bytes}, {1e-9, longestSeconds, Unit::Seconds});
    for (std::size_t i = 1; i < table.rows.size(); ++i)
        if (table.rows[i].first <= table.rows[i - 1].first)
            return faults.add(indexed(rows, i),
                phrase("must have more bytes than the row before it: sort the rows by size and "
                       "list each size once"));
}

void readValue(ObjectReader& reader, std::string_view name, std::vector<int>& layers) {
    readCounts(reader, name, translatable("neurons"), layers);
}
void checkValue(FaultList& faults, const std::string& path, const std::vector<int>& layers,
    const Allowed& range) {
    if (layers.size() < 2 || layers.size() > 32)
        return faults.add(path,
            phrase("must list 2 to 32 layers, starting with the input layer, got %1",
                {layers.size()}));
    for (std::size_t i = 0; i < layers.size(); ++i)
        faults.number(indexed(path, i), layers[i], range);
    const bool inRange = std::ranges::all_of(layers, [&](int width) { return range.holds(width); });
    if (const std::int64_t count = parameterCount(layers); inRange && count > mostParameters)
        faults.add(path,
            phrase("must define a model with at most 64,000,000 parameters, got %1", {count}));
}

void readValue(
    ObjectReader& reader, std::string_view name, std::vector<std::vector<double>>& table) {
    eachItem(reader, name, [&](const json& row, const std::string& place) {
        reader.numbers(row, place, table.emplace_back());
    });
}
/// Reports the first wrong one: the others are wrong for the same reason.
void checkValue(FaultList& faults, const std::string& path, const std::vector<double>& times,
    const Allowed& range) {
    const auto wrong
        = std::ranges::find_if(times, [&](double value) { return !range.holds(value); });
    if (wrong != times.end())
        faults.number(
            indexed(path, static_cast<std::size_t>(wrong - times.begin())), *wrong, range);
}
void checkValue(FaultList& faults, const std::string& path,
    const std::vector<std::vector<double>>& table, const Allowed& range) {
    for (std::size_t i = 0; i < table.size(); ++i) {
        if (table[i].empty())
            faults.add(indexed(path, i), phrase("must hold at least one time in seconds"));
        checkValue(faults, indexed(path, i), table[i], range);
    }
}

void readValue(ObjectReader& reader, std::string_view name, Pairs& decay) {
    readPairs(reader, name, translatable("[epoch, factor]"), decay);
}
void checkValue(
    FaultList& faults, const std::string& path, const Pairs& decay, const Allowed& range) {
    checkPairs(faults, path, decay, range, positive(1000));
}

void readRest(ObjectReader& reader, PlannedFault& out) {
    const json* at = reader.take("at");
    if (at && at->is_object()) {
        ObjectReader moment = reader.inside(*at, "at");
        for (const char* name : {"step", "round"})
            if (moment.take(name))
                moment.read(name, out.step.emplace());
        moment.read("cluster_s", out.clusterS);
        moment.finish();
    }
    if (out.step.has_value() == out.clusterS.has_value())
        reader.fault(
            "at", phrase("must be {\"step\": n}, {\"round\": n} or {\"cluster_s\": seconds}"));
}
Json beginOf(const PlannedFault& fault) {
    return {{"at",
        fault.step ? Json{{"step", *fault.step}}
                   : Json{{"cluster_s", fault.clusterS.value_or(0)}}}};
}
void checkRest(FaultList& faults, const std::string& at, const PlannedFault& fault) {
    checkValue(faults, at + "at.step", fault.step, {0, 1e7});
    checkValue(
        faults, at + "at.cluster_s", fault.clusterS, {0, longestClusterSeconds, Unit::Seconds});
}

void readRest(ObjectReader& reader, PlannedChange& out) {
    const json* at = reader.take("at");
    if (at && at->is_object() && at->contains("cluster_s")) {
        ObjectReader moment = reader.inside(*at, "at");
        moment.read("cluster_s", out.clusterS);
        moment.finish();
    } else {
        reader.fault("at", phrase("must be {\"cluster_s\": seconds}"));
    }
    reader.read("path", out.path);
    if (const json* value = reader.take("value"))
        out.value = value->dump(-1, ' ', false, json::error_handler_t::replace);
    else
        reader.fault("value", phrase("is required: specify the value that the setting changes to"));
}
Json beginOf(const PlannedChange& change) {
    Json value = parsedJsonIfAny(change.value);
    return {{"at", {{"cluster_s", change.clusterS}}}, {"path", change.path},
        {"value", value.is_discarded() ? Json(change.value) : std::move(value)}};
}
void checkRest(FaultList& faults, const std::string& at, const PlannedChange& change) {
    faults.number(at + "at.cluster_s", change.clusterS, {0, longestClusterSeconds, Unit::Seconds});
    if (!isLiveField(change.path))
        faults.add(at + "path", notLive(change.path));
}

} // namespace ringside
