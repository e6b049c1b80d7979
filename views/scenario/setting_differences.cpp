// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/scenario/setting_differences.h"

#include "engine/scenario/adaptation/adaptation.h"
#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/scenario.h"
#include "engine/trace/changes.h"
#include "engine/trace/phases.h"
#include "views/portable/moment/change_words.h"
#include "views/portable/scenario/architecture_options.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/scenario/scenario_field.h"
#include "views/portable/scenario/setup_summary.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

namespace {

struct DifferenceText {
    Q_DECLARE_TR_FUNCTIONS(SettingDifferences)
};

/// A text that stands for all settings with these prefixes.
struct SummarizedSetting {
    QString (*text)(const Scenario&);
    std::vector<std::string_view> prefixes;
};

const std::array<SummarizedSetting, 5>& summarizedSettings() {
    static const std::array<SummarizedSetting, 5> all{{
        {[](const Scenario& one) { return architectureName(one); },
            {"architecture.kind", "python"}},
        {[](const Scenario& one) { return workersText(one.cluster.workers); }, {"cluster.workers"}},
        {networkText,
            {"cluster.emulate", "cluster.bandwidth", "cluster.latency", "cluster.nodes",
                "cluster.racks", "cluster.between_racks", "cluster.allreduce"}},
        {stragglerText, {"cluster.stragglers"}},
        {[](const Scenario& one) { return setupFacts(one).value(0); },
            {"model.", "cluster.gradient_bytes"}},
    }};
    return all;
}

void dropAdjustments(PathSet& paths, const Scenario& before, const Scenario& after) {
    const PathSet forward = changedPaths(adapt(before, after.architecture.kind).scenario, after);
    const PathSet back = changedPaths(adapt(after, before.architecture.kind).scenario, before);
    std::erase_if(paths, [&](const std::string& path) {
        const ScenarioField* field = scenarioField(QString::fromStdString(path));
        return !forward.contains(path) || !back.contains(path) || (field && !field->isFor(after));
    });
}

QString changedValueText(const std::string& path, const Scenario& scenario) {
    for (const ArchitectureOption& option : mainOptions(scenario))
        if (const int index = option.path == path ? matching(option.choices, scenario) : -1;
            index >= 0)
            return option.choices[static_cast<std::size_t>(index)].text;
    const ComputeSettings& compute = scenario.cluster.compute;
    if (path == "cluster.compute")
        return compute.kind == ComputeKind::Fixed
            ? DifferenceText::tr("%1 per batch").arg(durationText(compute.seconds))
            : DifferenceText::tr("other compute times");
    if (path == "python")
        return DifferenceText::tr("edited code");
    const ScenarioField* field = scenarioField(QString::fromStdString(path));
    if (!field)
        return QString::fromStdString(path);
    return field->setting.type == SettingType::List
        ? DifferenceText::tr("%1 changed").arg(field->labelText())
        : QStringLiteral("%1: %2").arg(field->labelText(), field->valueText(scenario));
}

QString disruptionText(const Disruption& disruption, bool begins, int workers) {
    ChangeEvent change{.node = disruption.node, .peer = disruption.peer};
    switch (disruption.kind) {
    case Disruption::Kind::Frozen:
        change.action = begins ? ChangeAction::Freeze : ChangeAction::Resume;
        break;
    case Disruption::Kind::Dead:
        change.action = begins ? ChangeAction::Depart : ChangeAction::Restart;
        break;
    case Disruption::Kind::LinkCut:
        change.action = begins ? ChangeAction::Cut : ChangeAction::Heal;
        break;
    case Disruption::Kind::MessageLost:
        change.action = ChangeAction::Drop;
        break;
    case Disruption::Kind::UnknownChange:
        return DifferenceText::tr("unrecorded change");
    }
    return changeWords(change, workers);
}

} // namespace

QStringList liveSettings(const Scenario& scenario) {
    QStringList texts{networkText(scenario), stragglerText(scenario)};
    const ClusterSettings& cluster = scenario.cluster;
    if (cluster.emulate && cluster.jitterS > 0)
        texts << changedValueText("cluster.jitter_s", scenario);
    if (cluster.emulate && cluster.loss > 0)
        texts << changedValueText("cluster.loss", scenario);
    if (triggerOf(scenario.architecture.kind) == Trigger::Quorum)
        texts << changedValueText("architecture.quorum", scenario);
    return texts;
}

QStringList mainSettings(const Scenario& scenario) {
    return QStringList{architectureName(scenario), workersText(scenario.cluster.workers)}
    + liveSettings(scenario);
}

QStringList settingDifferences(const Scenario& before, const Scenario& after) {
    PathSet paths = changedPaths(before, after);
    paths.erase("name");
    paths.erase("notes");
    QStringList texts;
    if (paths.empty())
        return texts;
    if (paths.contains("cluster.workers")) // a straggler may have moved to another rank
        paths.erase("cluster.stragglers");
    for (const auto& [text, prefixes] : summarizedSettings()) {
        if (text(before) == text(after))
            continue;
        texts << text(after);
        for (const std::string_view prefix : prefixes)
            std::erase_if(paths, [&](const std::string& path) { return path.starts_with(prefix); });
    }
    if (before.architecture.kind != after.architecture.kind)
        dropAdjustments(paths, before, after);
    for (const std::string& path : paths)
        texts << changedValueText(path, after);
    texts.removeDuplicates();
    return texts;
}

QStringList disruptionTexts(const Phase& phase) {
    QStringList texts;
    for (const Disruption& disruption : phase.disruptions)
        texts << disruptionText(disruption, true, phase.scenario.cluster.workers);
    return texts;
}

QStringList phaseDifferences(const Phase& before, const Phase& after) {
    const int workers = after.scenario.cluster.workers;
    QStringList texts;
    for (const Disruption& disruption : after.disruptions)
        if (std::ranges::count(before.disruptions, disruption) == 0)
            texts << disruptionText(disruption, true, workers);
    for (const Disruption& disruption : before.disruptions) {
        const Disruption death{Disruption::Kind::Dead, disruption.node};
        if (std::ranges::count(after.disruptions, disruption) == 0
            && std::ranges::count(after.disruptions, death) == 0)
            texts << disruptionText(disruption, false, workers);
    }
    return texts + settingDifferences(before.scenario, after.scenario);
}

} // namespace ringside
