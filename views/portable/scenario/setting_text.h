// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/phases.h"

#include <QString>

#include <cstdint>
#include <string>

namespace ringside {

enum class NameStyle : std::uint8_t {
    Full, ///< "parameter server, no stragglers"
    Brief, ///< for rows and curves: "1 server"; what is absent is not mentioned
};

/// One setting as the setup bar would list it: "8 workers", "batch 100", "Learning rate: 0.2".
/// Settings that form one choice, such as those of a model, share their text. The path is one of
/// changedPaths().
QString settingText(const std::string& path, const Scenario&, NameStyle);
/// With its label, for values that settingText() cannot tell apart. `exact` gives the
/// value as the scenario file has it.
QString labelledSettingText(const std::string& path, const Scenario&, bool exact);
/// As the setup bar lists it for the architectures that have it as a main option: "2 servers".
/// Empty for other settings.
QString optionText(const std::string& path, const Scenario&);
/// The network's two main values, in one text if they are those of a named preset.
QString bandwidthText(const Scenario&);
QString latencyText(const Scenario&);

/// "W3 frozen", or with `begins` false, "W3 resumed".
QString disruptionText(const Disruption&, bool begins, int workers);

} // namespace ringside
