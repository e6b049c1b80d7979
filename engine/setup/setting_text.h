// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/phases.h"

#include <QString>

#include <cstdint>
#include <string>

namespace ringside {

enum class NameStyle : std::uint8_t {
    Full, ///< for captions: "Parameter server", "straggler (W3, 4× slowdown)"
    Brief, ///< for rows and curves: "1 server", "straggler × 4"
};

/// One setting in words. A full phrase is exact. In brief, settings that form one choice, such as
/// those of a model, share their text. The path is a field's, or one of changedPaths().
QString settingText(const std::string& path, const Scenario&, NameStyle);
/// Only the value, for a table whose row has the label.
QString bareSettingText(const std::string& path, const Scenario&);
/// The label and the value. `exact` gives the value as the scenario file has it.
QString labelledSettingText(const std::string& path, const Scenario&, bool exact);
/// Captions state their settings in this order.
std::ptrdiff_t captionRank(const std::string& path);
/// Whether a caption states it even if it has its default value.
bool isMainSetting(const std::string& path);

/// "10 Gbit/s within nodes", for the bandwidth or latency at `path` in a cluster with two levels.
QString withLinkLevel(const QString& text, const std::string& path, const ClusterSettings&);
/// The network's two main values, in one text if they are those of a named preset.
QString bandwidthText(const Scenario&);
QString latencyText(const Scenario&);

/// "W3 frozen", or with `begins` false, "W3 resumed".
QString disruptionText(const Disruption&, bool begins, int workers);

} // namespace ringside
