// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/setup/setup_summary.h"

#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/presets/transformer_presets.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/validation/split_validation.h"
#include "engine/scenario/workload.h"
#include "engine/setup/architecture_options.h"
#include "engine/setup/layout_table.h"
#include "engine/setup/scenario_field.h"
#include "engine/setup/setting_text.h"
#include "engine/words/number_text.h"
#include "engine/words/setting_label.h"
#include "engine/words/split_text.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <map>

namespace ringside {

namespace {

struct SetupSummaryText {
    Q_DECLARE_TR_FUNCTIONS(SetupSummary)
};

QString translatedReason(AdaptationReason reason) {
    return QCoreApplication::translate("Adaptation", reasonText(reason));
}

/// "196-64×7-10": equal hidden layers are counted.
QString briefModelText(const Scenario& scenario) {
    const std::vector<int>& widths = scenario.model.layers;
    if (scenario.cluster.gradientBytes || widths.size() < 5
        || !std::equal(widths.begin() + 2, widths.end() - 1, widths.begin() + 1))
        return modelText(scenario);
    return SetupSummaryText::tr("%1-%2-…-%3 (%4 layers)")
        .arg(widths.front())
        .arg(widths[1])
        .arg(widths.back())
        .arg(int(widths.size()) - 1);
}

QString rackText(const ClusterSettings& cluster) {
    const int racks = rackCount(cluster);
    if (cluster.gpusPerNode)
        return pluralText(racks, SetupSummaryText::tr("%n node of %1 GPUs"),
            SetupSummaryText::tr("%n nodes of %1 GPUs"))
            .arg(std::min(*cluster.gpusPerNode, cluster.workers));
    return racks == 1 ? QString()
                      : SetupSummaryText::tr("%1 racks, %2 between them")
                            .arg(racks)
                            .arg(rateText(cluster.betweenRacks.bandwidthBitsPerS));
}

QString innerLinkText(const ClusterSettings& cluster) {
    const QString rate = rateText(cluster.bandwidthBitsPerS);
    return cluster.latencyS == ClusterSettings().latencyS
        ? rate
        : QStringLiteral("%1, %2").arg(rate, durationText(cluster.latencyS));
}

/// Empty for the compute time and batch size of the default scenario.
QString computeText(const Scenario& scenario) {
    static const Scenario usual = scenarioFromJson(builtInScenarios().front().text);
    const ComputeSettings& compute = scenario.cluster.compute;
    if (compute == usual.cluster.compute && scenario.training.batch == usual.training.batch
        && scenario.model.layers == usual.model.layers)
        return {};
    if (const double seconds = statedBatchSeconds(scenario); seconds > 0)
        return SetupSummaryText::tr("%1 per batch of %2")
            .arg(durationText(seconds), countText(scenario.training.batch));
    return compute.kind == ComputeKind::Measured ? SetupSummaryText::tr("measured compute times")
                                                 : SetupSummaryText::tr("varying compute times");
}

/// The list of networks shows the links between nodes.
bool isWithinNode(const std::string& path, const Scenario& scenario) {
    return scenario.cluster.gpusPerNode && !scriptOf(scenario)
        && (path.starts_with("cluster.bandwidth") || path.starts_with("cluster.latency"));
}

/// Settings that another fact or a list of the bar shows, or that change no time.
bool isShownElsewhere(const std::string& path, const Scenario& scenario,
    const std::vector<ArchitectureOption>& options) {
    if (isWithinNode(path, scenario))
        return false;
    if (path == "training.recompute" || path == "cluster.gpus_per_node")
        return scenario.model.transformer.has_value() == (path == "training.recompute");
    constexpr std::array prefixes{"seed", "model.layers", "model.init", "model.loss",
        "cluster.workers", "cluster.emulate", "cluster.bandwidth", "cluster.latency",
        "cluster.gradient_bytes", "cluster.racks", "cluster.gpu", "cluster.between_racks.bandwidth",
        "cluster.between_racks.latency", "cluster.compute", "cluster.stragglers", "cluster.nodes",
        "cluster.machines", "cluster.allreduce", "training.batch", "training.accumulation",
        "training.epoch", "training.steps", "training.learning_rate", "architecture.kind",
        "architecture.on_death", "architecture.data_parallel", "architecture.tensor_parallel",
        "model.transformer", "training.precision"};
    return (path.starts_with("data.") && path != "data.deal")
        || std::ranges::count(options, path, &ArchitectureOption::path) > 0
        || std::ranges::any_of(
            prefixes, [&](const char* start) { return path.starts_with(start); });
}

/// Settings that come with a model or an architecture, and are named only if they were changed.
bool isTuning(const std::string& path, const Scenario& scenario) {
    constexpr std::array prefixes{"cluster.segment", "architecture.quota", "architecture.units",
        "architecture.bucket", "architecture.piece", "architecture.layer_times",
        "architecture.policies", "architecture.activation_window"};
    return scenario.model.transformer || isWithinNode(path, scenario)
        || std::ranges::any_of(
            prefixes, [&](const char* start) { return path.starts_with(start); });
}

/// What the user gets by choosing the scenario's model and architecture.
Scenario chosenScenario(const Scenario& scenario) {
    const std::optional<TransformerSettings>& model = scenario.model.transformer;
    const TransformerPreset* transformer = model ? transformerPresetOf(*model) : nullptr;
    const WorkloadPreset* workload = workloadPresetOf(scenario);
    const Scenario chosen = model
        ? transformerScenario(transformer ? *transformer : transformerPresets().back())
        : workload ? workloadScenario(*workload)
                   : scenarioFromJson(builtInScenarios().front().text);
    return ScenarioRequest(chosen).withArchitecture(scenario.architecture.kind).adapted().scenario;
}

QStringList otherSettingTexts(const Scenario& scenario) {
    static const Scenario defaults;
    const Scenario chosen = chosenScenario(scenario);
    const std::vector<ArchitectureOption> options = mainOptions(scenario);
    const auto isUsual = [&](const ScenarioField& field) {
        const auto equals = [&](const Scenario& other) {
            return field.valueText(scenario) == field.valueText(other);
        };
        return (isTuning(field.path(), scenario) && equals(chosen))
            || (equals(defaults) && !scenario.model.transformer
                && !isWithinNode(field.path(), scenario));
    };
    QStringList texts;
    for (const ScenarioField& field : scenarioFields()) {
        if (!field.setting.value || field.setting.effect == Effect::Neither
            || isShownElsewhere(field.path(), scenario, options) || !field.isFor(scenario)
            || isUsual(field))
            continue;
        texts << (field.setting.type == SettingType::List
                ? field.labelText()
                : settingText(field.path(), scenario, NameStyle::Full));
    }
    return texts;
}

} // namespace

QStringList setupFacts(const Scenario& scenario, bool besideLists) {
    if (const ScriptTrace* script = scriptOf(scenario)) {
        QStringList facts{
            SetupSummaryText::tr("PyTorch %1").arg(QString::fromStdString(script->torchVersion)),
            deviceFact(scenario)};
        if (const QString racks = rackText(scenario.cluster); !racks.isEmpty())
            facts << racks;
        if (!script->edit.empty())
            facts << QString::fromStdString(script->edit);
        return facts + otherSettingTexts(scenario);
    }
    const QString batch = SetupSummaryText::tr("global batch %1").arg(globalBatchText(scenario));
    ParallelGrid grid = gridOf(scenario);
    grid.microbatches = 1; // they have a list
    if (supports(scenario, Capability::GpuCosts)) {
        QStringList facts{modelText(scenario)};
        if (splitsModel(scenario.architecture.kind))
            facts << splitText(grid);
        if (scenario.training.recompute != Recompute::None)
            facts << techniqueName(scenario);
        facts << batch << gpusText(scenario.cluster) << sequenceText(scenario)
              << precisionText(scenario) << SetupSummaryText::tr("timing only");
        return besideLists ? facts.mid(1) + otherSettingTexts(scenario) : facts;
    }
    QStringList facts{
        besideLists ? QString() : SetupSummaryText::tr("Model %1").arg(briefModelText(scenario))};
    if (splitsModel(scenario.architecture.kind) && hasValidSplit(scenario))
        facts << splitText(grid);
    facts << (besideLists && scenario.cluster.racks > 1 && scenario.cluster.emulate
            ? SetupSummaryText::tr("%1 within a rack").arg(innerLinkText(scenario.cluster))
            : rackText(scenario.cluster))
          << batch << computeText(scenario);
    facts << QString::fromUtf8(publishedGpuOf(scenario));
    if (!supports(scenario, Capability::Training))
        facts << SetupSummaryText::tr("timing only");
    else if (scenario.data.source != DataSource::FashionMini)
        facts << dataText(scenario);
    QStringList shown;
    for (const QString& fact : facts)
        if (!fact.isEmpty())
            shown << fact;
    Scenario unlisted = scenario;
    if (besideLists && supports(scenario, Capability::Training))
        trainingChoices(ScenarioRequest(scenario)).front().apply(unlisted);
    return shown + otherSettingTexts(unlisted);
}

QStringList adjustmentTexts(const Adaptation& adaptation) {
    std::map<AdaptationReason, QStringList> names;
    for (const Adjustment& adjustment : adaptation.adjustments) {
        const ScenarioField* field = scenarioField(QString::fromStdString(adjustment.path));
        const bool hasValue
            = field && field->setting.value && field->setting.type != SettingType::List;
        names[adjustment.reason] << (hasValue
                ? QStringLiteral("%1 (%2)").arg(settingLabel(field->setting, &adaptation.scenario),
                      field->valueText(adaptation.scenario))
                : field                       ? field->labelText()
                : adjustment.path == "python" ? SetupSummaryText::tr("Python code")
                                              : settingLabel("cluster.compute.kind"));
    }
    QStringList texts;
    for (const auto& [reason, fields] : names)
        texts << SetupSummaryText::tr("Adjusted: %1. %2")
                     .arg(fields.join(QStringLiteral(", ")), translatedReason(reason));
    return texts;
}

std::optional<AdaptationReason> defeatingNote(const Adaptation& adaptation) {
    for (const AdaptationReason note : adaptation.notes)
        if (note == AdaptationReason::OneLevel || note == AdaptationReason::NotSplit)
            return note;
    return std::nullopt;
}

QString briefNoteText(AdaptationReason note) {
    switch (note) {
    case AdaptationReason::OneLevel:
        return SetupSummaryText::tr("no two equal racks");
    case AdaptationReason::NotSplit:
        return SetupSummaryText::tr("model not split");
    case AdaptationReason::UnequalStages:
        return SetupSummaryText::tr("unequal stages");
    case AdaptationReason::UnequalUnits:
        return SetupSummaryText::tr("one dominant layer");
    case AdaptationReason::OtherGlobalBatch:
        return SetupSummaryText::tr("global batch changed");
    case AdaptationReason::TooFewSteps:
        return SetupSummaryText::tr("too few steps");
    case AdaptationReason::OtherSplit:
        return SetupSummaryText::tr("split changed");
    default:
        return translatedReason(note);
    }
}

QStringList adaptationNoteTexts(const Adaptation& adaptation) {
    QStringList texts;
    for (const AdaptationReason note : adaptation.notes)
        texts << translatedReason(note);
    return texts;
}

} // namespace ringside
