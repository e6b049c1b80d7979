// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/scenario/schema/field.h"

#include <nlohmann/json_fwd.hpp>

#include <functional>
#include <string>
#include <vector>

namespace ringside {

enum class SettingType : std::uint8_t { Number, WholeNumber, Switch, Word, Text, List };

/// One field of a scenario with its whole path, whatever its type: for comparisons, the window's
/// set-up and the command line. All follow from the tables of fields (fields.h).
struct Setting {
    std::string path; ///< as in JSON: "cluster.latency_s"
    const char* label; ///< "Latency"; like `about` and `reason` English, translated by the window
    const char* about;
    SettingType type = SettingType::Number;
    Allowed allowed;
    Changeable changeable = Changeable::Never;
    Effect effect = Effect::Both;
    bool mayBeMissing = false; ///< null in JSON
    std::vector<std::string_view> words; ///< that a word may be
    std::string reason; ///< why it may do nothing: "Only with parameter servers."
    std::function<bool(const Scenario&)> acts; ///< whether it does anything in that scenario
    std::function<nlohmann::ordered_json(const Scenario&)> value;
    /// Unlike withSetting() it does not ask whether the scenario can still run.
    std::function<void(Scenario&, const nlohmann::json&)> set;
    std::vector<Setting> entries; ///< what the objects of a list have, without values
};
/// What it may be, for who writes files: "from 1 to 64 servers", "even, whole_variables".
std::string allowedText(const Setting&);

/// In the order of the scenario's JSON. Computing times have one path in several forms, of which at
/// most one acts.
const std::vector<Setting>& settings();
/// nullptr: no such path.
const Setting* setting(std::string_view path);

/// With the default value in every field that has this effect.
Scenario withoutEffect(Scenario, Effect);

/// Whether the path names a field that may change while a run goes on, or something in it:
/// "cluster.nodes[0].latency_s".
bool isLiveField(std::string_view path);
/// Why a run refuses a change of this field: "... cannot change during a run; ... can".
Phrase notLive(const std::string& path);

} // namespace ringside
