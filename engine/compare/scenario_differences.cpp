// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/compare/scenario_differences.h"

#include "engine/base/shown_text.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/schema/fields.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/object_reader.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/transformer/transformer_memory.h"
#include "engine/scenario/validation/unused_settings.h"
#include "engine/scenario/workload.h"

#include <algorithm>
#include <cctype>
#include <optional>

namespace ringside {

namespace {

using Json = nlohmann::ordered_json;
/// "Time of an update" within a line of text.
std::string withinText(std::string label) {
    const bool isName = label.starts_with("ZeRO") || label.starts_with("Adam")
        || (label.size() > 1 && std::isupper(static_cast<unsigned char>(label[1])));
    if (!label.empty() && !isName)
        label.front() = static_cast<char>(std::tolower(static_cast<unsigned char>(label.front())));
    return label;
}

/// "worker-3 x 4", "1 at random + 300 ms"; the other kinds by their name.
std::string stragglerWords(const Json& straggler) {
    const std::string kind = straggler.value("kind", "fixed");
    std::string words = kind;
    std::ranges::replace(words, '_', ' ');
    if (kind == "fixed")
        words = "worker-" + std::to_string(straggler.value("worker", 0));
    else if (kind == "random")
        words = std::to_string(straggler.value("count", 1)) + " at random";
    if (const double factor = straggler.value("factor", 1.0); factor != 1)
        words += " x " + exactText(factor, Unit::None);
    if (const double delay = straggler.value("delay_s", 0.0); delay > 0)
        words += " + " + exactText(delay, Unit::Seconds);
    return words;
}

/// "kill worker-3 in step 100", "cut worker-0 to worker-1 at 600 ms".
std::string faultWords(const Json& fault) {
    std::string words = fault.value("action", "kill") + ' ' + fault.value("node", "");
    if (const std::string peer = fault.value("peer", ""); !peer.empty())
        words += " to " + peer;
    if (fault.value("action", "") == "slow")
        words += " x " + exactText(fault.value("factor", 2.0), Unit::None);
    const Json at = fault.value("at", Json::object());
    if (at.contains("cluster_s"))
        return words + " at " + exactText(at.value("cluster_s", 0.0), Unit::Seconds);
    return words + " in step " + std::to_string(at.value("step", Step{0}));
}

/// "cluster.latency_s 0.01 at 4 s".
std::string changeWords(const Json& change) {
    const double seconds = change.value("at", Json::object()).value("cluster_s", 0.0);
    return change.value("path", "") + ' ' + jsonText(change.value("value", Json())) + " at "
        + exactText(seconds, Unit::Seconds);
}

/// "worker-2 bandwidth 100 Mbit/s, latency 1 ms": what of its link is its own.
template <typename Link>
std::string linkWords(const Json& node) {
    std::string words = node.value("node", node.value("name", ""));
    const char* before = " ";
    forEachField<Link>([&](const auto& field) {
        const auto found = node.find(std::string(field.name));
        if (found == node.end() || !found->is_number())
            return;
        words += before + withinText(field.label) + ' '
            + exactText(found->template get<double>(), field.allowed.unit);
        before = ", ";
    });
    return words;
}

template <typename Words>
std::string listWords(const Json& list, const char* between, Words words) {
    std::string text;
    for (const Json& entry : list)
        text += (text.empty() ? "" : between) + words(entry);
    return text;
}

std::string listText(const std::string& path, const Json& value) {
    if (path == "model.layers") { // 196-64-10, as people write it
        std::string text;
        for (const Json& width : value)
            text += (text.empty() ? "" : "-") + std::to_string(width.get<int>());
        return text;
    }
    if (path == "cluster.stragglers")
        return listWords(value, ", ", stragglerWords);
    if (path == "faults")
        return listWords(value, "; ", faultWords);
    if (path == "changes")
        return listWords(value, "; ", changeWords);
    if (path == "cluster.nodes")
        return listWords(value, "; ", linkWords<NodeOverride>);
    if (path == "cluster.machines")
        return listWords(value, "; ", linkWords<MachineSettings>);
    return jsonText(value);
}

std::string valueWords(const Setting& setting, const Json& value) {
    if (value.is_null() || (value.is_array() && value.empty())
        || (value.is_string() && value.get_ref<const std::string&>().empty()))
        return "none";
    if (value.is_boolean())
        return value.get<bool>() ? "on" : "off";
    if (setting.path == "cluster.gpu.flops")
        return numberText(value.get<double>() / 1e12) + " TFLOP/s";
    if (setting.path == "cluster.gpu.memory_bytes_per_s")
        return exactText(value.get<double>(), Unit::Bytes) + "/s";
    if (setting.path == "cluster.gpu.memory_bytes")
        return gibText(value.get<double>());
    if (value.is_number())
        return exactText(value.get<double>(), setting.allowed.unit);
    if (!value.is_string())
        return listText(setting.path, value);
    const std::string word = value.get<std::string>();
    if (setting.path == "architecture.kind")
        for (const Architecture& row : catalog())
            if (row.id == word)
                return std::string(row.name);
    return word;
}

/// With the arguments of a script.
std::string codeText(const Scenario& scenario) {
    std::string text = scenario.python ? scenario.python->fileName : "none";
    if (const ScriptTrace* script = scriptOf(scenario)) {
        for (const std::string& argument : script->arguments)
            text += ' ' + shownText(argument);
        text += script->edit.empty() ? "" : " (" + shownText(script->edit) + ')';
    }
    return text;
}

} // namespace

std::string ScenarioDifference::text() const {
    const auto shown = [](const std::string& value) { return value.empty() ? "-" : value; };
    return label + ": " + shown(first) + " -> " + shown(second);
}

std::string settingChangeText(
    const std::string& path, const Scenario& before, const Scenario& after) {
    const auto valueIn = [&](const Scenario& scenario) -> std::string {
        if (path == "python")
            return scenario.python ? scenario.python->fileName : "none";
        if (path == "cluster.compute")
            return timeText(ComputeTimes(scenario, 0).meanSeconds()) + " per batch";
        if (const auto units = scenario.architecture.units.listed.size();
            path == "architecture.units" && units > 0)
            return std::to_string(units) + " listed";
        const Setting* field = setting(path);
        return field ? valueWords(*field, field->value(scenario)) : "";
    };
    return path + ": " + valueIn(before) + " -> " + valueIn(after);
}

std::vector<ScenarioDifference> scenarioDifferences(const Scenario& first, const Scenario& second) {
    static const Scenario usual;
    std::vector<ScenarioDifference> differences;
    if (first.python != second.python) {
        const std::string one = codeText(first), other = codeText(second);
        if (one != other || !first.python || !second.python
            || first.python->source != second.python->source)
            differences.push_back(
                {"python", "Python code", one, other + (one == other ? " (edited)" : "")});
    }
    for (const Setting& setting : settings()) {
        if (setting.path == "name" || setting.path == "notes")
            continue;
        const auto valueIn = [&](const Scenario& scenario) {
            return takesEffect(setting, scenario) ? std::optional(setting.value(scenario))
                                                  : std::nullopt;
        };
        const std::optional<Json> one = valueIn(first), other = valueIn(second);
        // What only one has is said if somebody has chosen it.
        if (one == other || (!(one && other) && (one ? *one : *other) == setting.value(usual)))
            continue;
        differences.push_back({setting.path, withinText(setting.label),
            one ? valueWords(setting, *one) : std::string(),
            other ? valueWords(setting, *other) : std::string()});
    }
    return differences;
}

} // namespace ringside
