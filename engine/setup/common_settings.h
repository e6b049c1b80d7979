// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <QString>
#include <QStringList>

#include <span>
#include <string>
#include <vector>

namespace ringside {

/// One value of a scenario as a caption states it. The text depends on no other value, so it stays
/// true whatever else is varied.
struct SettingPhrase {
    std::string path; ///< also of a field in a list: "cluster.stragglers[0].factor"
    QString text; ///< "learning rate 0.1"; empty if only the head says something
    QString head; ///< what a field in a list belongs to: "random stragglers"
    bool isNotable = true; ///< false for a default that a caption need not state
    std::vector<std::string> covers; ///< the settings that a preset's name stands for
};

/// The values that these scenarios share wherever the setting takes effect, in a caption's order.
std::vector<SettingPhrase> commonSettings(std::span<const Scenario* const>);
/// The texts, with the fields of one list entry in brackets after their head.
QStringList joinedPhrases(const std::vector<SettingPhrase>&);
/// The phrase for a value as a sweep has it: JSON, or a word without quotes.
QString settingPhrase(const std::string& path, const std::string& value, const Scenario& base = {});

} // namespace ringside
