// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/setting_label.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/schema/settings.h"

#include <QCoreApplication>

namespace ringside {

namespace {

const char* englishLabel(const Setting& field, const Scenario& scenario) {
    const std::string& path = field.path;
    const ClusterSettings& cluster = scenario.cluster;
    if (path == "training.batch" && splitsModel(scenario.architecture.kind))
        return QT_TRANSLATE_NOOP("ScenarioField", "Batch per replica");
    if (path == "cluster.bandwidth_bits_per_s" && hasTwoLinkLevels(cluster))
        return QT_TRANSLATE_NOOP("ScenarioField", "Local bandwidth");
    if (path == "cluster.latency_s" && hasTwoLinkLevels(cluster))
        return QT_TRANSLATE_NOOP("ScenarioField", "Local latency");
    if (path == "cluster.between_racks.bandwidth_bits_per_s" && cluster.gpusPerNode)
        return QT_TRANSLATE_NOOP("ScenarioField", "Bandwidth between nodes");
    if (path == "cluster.between_racks.latency_s" && cluster.gpusPerNode)
        return QT_TRANSLATE_NOOP("ScenarioField", "Latency between nodes");
    return field.label;
}

} // namespace

QString settingLabel(const Setting& field, const Scenario* scenario) {
    return QCoreApplication::translate(
        "ScenarioField", scenario ? englishLabel(field, *scenario) : field.label);
}

QString settingLabel(std::string_view path, const Scenario* scenario) {
    return settingLabel(*setting(path), scenario);
}

} // namespace ringside
