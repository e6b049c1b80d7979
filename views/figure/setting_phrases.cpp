// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/figure/setting_phrases.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/presets/gpus.h"
#include "engine/scenario/presets/transformer_presets.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/validation/unused_settings.h"
#include "engine/scenario/workload.h"
#include "views/portable/scenario/choices.h"
#include "views/portable/scenario/scenario_field.h"
#include "views/portable/scenario/setting_text.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"

#include <nlohmann/json.hpp>

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <functional>
#include <string_view>

namespace ringside {

namespace {

using SettingValue = nlohmann::ordered_json;
using ScenarioList = std::vector<const Scenario*>;

struct PhraseText {
    Q_DECLARE_TR_FUNCTIONS(SettingPhrases)
};

/// Settings are stated in the order of the first of these prefixes that they have.
constexpr std::array<std::string_view, 20> captionOrder{"architecture.kind", "cluster.workers",
    "architecture.", "cluster.racks", "cluster.gpus_per_node", "cluster.emulate",
    "cluster.bandwidth", "cluster.latency", "cluster.between_racks", "cluster.jitter",
    "cluster.loss", "cluster.nodes", "cluster.machines", "cluster.stragglers", "model.",
    "cluster.gradient", "training.batch", "cluster.", "data.", "training."};
/// These are stated even if they have their default values.
constexpr std::array<std::string_view, 26> mainPaths{"architecture.kind", "architecture.servers",
    "architecture.zero_stage", "architecture.schedule", "architecture.microbatches",
    "architecture.keep", "architecture.quorum", "architecture.period", "cluster.workers",
    "cluster.bandwidth_bits_per_s", "cluster.latency_s",
    "cluster.between_racks.bandwidth_bits_per_s", "cluster.between_racks.latency_s",
    "cluster.compute.kind", "cluster.compute.seconds", "cluster.gpu.flops",
    "cluster.gpu.memory_bytes_per_s", "model.layers", "model.transformer.layers",
    "model.transformer.hidden", "model.transformer.sequence", "model.transformer.precision",
    "data.source", "training.batch", "training.epochs", "seed"};
/// These change no result of a run.
constexpr std::array<std::string_view, 3> minorPaths{
    "data.reader", "training.evaluate_every_epochs", "training.evaluate_every_steps"};

std::ptrdiff_t captionRank(const std::string& path) {
    return std::ranges::find_if(captionOrder, [&](std::string_view prefix) {
        return path.starts_with(prefix);
    }) - captionOrder.begin();
}

const Scenario& defaultScenario() {
    static const Scenario defaults = [] {
        Scenario scenario;
        scenario.model.transformer.emplace();
        scenario.cluster.gpu.emplace();
        return scenario;
    }();
    return defaults;
}

QString fieldLabel(const Setting& field) {
    return nameInSentence(QCoreApplication::translate("ScenarioField", field.label));
}

/// A number with its unit, a word, or the members of a list or object.
QString plainValueText(const SettingValue& value, Unit unit) {
    constexpr std::size_t maxListed = 8;
    if (value.is_number())
        return unitText(value.get<double>(), unit);
    if (value.is_string())
        return QString::fromStdString(value.get<std::string>());
    if (!value.is_structured())
        return QString::fromStdString(jsonText(value));
    if (value.size() > maxListed || (value.is_array() && !value.empty() && value[0].is_array()))
        return PhraseText::tr("%n entry(s)", nullptr, int(value.size()));
    QStringList members;
    for (const auto& [key, member] : value.items())
        if (!member.is_null())
            members << (value.is_object() ? QString::fromStdString(key) + u' ' : QString())
                    + plainValueText(member, unit);
    return members.join(value.is_object() ? QStringLiteral(", ") : QStringLiteral("/"));
}

QString labelledPhrase(const Setting& field, const Scenario& scenario) {
    const SettingValue value = field.value(scenario);
    const ScenarioField* editor = scenarioField(QString::fromStdString(field.path));
    if (value.is_number())
        return fieldLabel(field) + u' ' + plainValueText(value, field.allowed.unit);
    if (value.is_structured() || !editor)
        return QStringLiteral("%1 (%2)").arg(
            fieldLabel(field), plainValueText(value, field.allowed.unit));
    return QStringLiteral("%1: %2").arg(fieldLabel(field), editor->valueText(scenario));
}

QString linkPhrase(const std::string& path, const ClusterSettings& cluster) {
    const bool isInner = !path.starts_with("cluster.between_racks");
    const LinkSpeed speed = isInner
        ? LinkSpeed{cluster.bandwidthBitsPerS, cluster.latencyS}
        : LinkSpeed{cluster.betweenRacks.bandwidthBitsPerS, cluster.betweenRacks.latencyS};
    const QString text = path.ends_with("latency_s")
        ? PhraseText::tr("latency %1").arg(unitText(speed.latencyS, Unit::Seconds))
        : unitText(speed.bandwidthBitsPerS, Unit::BitsPerSecond);
    if (isInner && !hasTwoLinkLevels(cluster))
        return text;
    if (cluster.gpusPerNode)
        return (isInner ? PhraseText::tr("%1 within nodes") : PhraseText::tr("%1 between nodes"))
            .arg(text);
    return (isInner ? PhraseText::tr("%1 within racks") : PhraseText::tr("%1 between racks"))
        .arg(text);
}

QString architecturePhrase(const std::string& path, const Scenario& scenario) {
    const ArchitectureSettings& own = scenario.architecture;
    if (path == "architecture.kind")
        return architectureName(scenario);
    if (path == "architecture.compression")
        return own.compression == Compression::None
            ? PhraseText::tr("no compression")
            : PhraseText::tr("compression to %1")
                  .arg(scenarioField(QString::fromStdString(path))->valueText(scenario));
    if (const SettingValue count = setting(path)->value(scenario);
        path == "architecture.buckets" && count.is_number())
        return PhraseText::tr("%n bucket(s)", nullptr, count.get<int>());
    return optionText(path, scenario);
}

QString computePhrase(const ComputeSettings& compute) {
    const QString time = unitText(compute.seconds, Unit::Seconds);
    return compute.kind == ComputeKind::Fixed
        ? PhraseText::tr("compute time %1 per batch").arg(time)
        : compute.kind == ComputeKind::PerSample
        ? PhraseText::tr("compute time %1 per sample").arg(time)
        : QString();
}

/// Empty where the label and the value say it well enough.
QString specialPhrase(const std::string& path, const Scenario& scenario) {
    const ClusterSettings& cluster = scenario.cluster;
    const TrainingSettings& training = scenario.training;
    if (path.starts_with("architecture."))
        return architecturePhrase(path, scenario);
    if (path.ends_with(".bandwidth_bits_per_s") || path.ends_with(".latency_s"))
        return linkPhrase(path, cluster);
    if (path == "cluster.workers")
        return workersText(cluster.workers);
    if (path == "cluster.emulate")
        return cluster.emulate ? PhraseText::tr("emulated network")
                               : PhraseText::tr("real network");
    if (path == "cluster.racks")
        return PhraseText::tr("%n rack(s)", nullptr, cluster.racks);
    if (path == "cluster.gpus_per_node" && cluster.gpusPerNode)
        return PhraseText::tr("%n GPU(s) per node", nullptr, *cluster.gpusPerNode);
    if (path == "cluster.compute.seconds")
        return computePhrase(cluster.compute);
    if (path == "model.layers")
        return QStringLiteral("MLP ") + layersText(scenario.model.layers);
    if (path == "model.transformer.sequence")
        return sequenceText(scenario);
    if (path == "model.transformer.recompute_fraction" && scenario.model.transformer)
        return PhraseText::tr("recomputation of %1 of the layers")
            .arg(shareText(scenario.model.transformer->recomputeFraction));
    if (path == "data.source" || path == "data.deal" || path == "training.optimizer")
        return scenarioField(QString::fromStdString(path))->valueText(scenario);
    if (path == "data.path")
        return QFileInfo(QString::fromStdString(scenario.data.path)).fileName();
    if (path == "data.samples" && scenario.data.samples)
        return PhraseText::tr("%1 samples").arg(countText(*scenario.data.samples));
    if (path == "training.batch")
        return (splitsModel(scenario.architecture.kind)
                ? PhraseText::tr("batch size %1")
                : PhraseText::tr("batch size %1 per worker"))
            .arg(countText(training.batch));
    if (path == "training.epochs")
        return unitText(training.epochs, Unit::Epochs);
    if (path == "training.steps" && training.steps)
        return unitText(double(*training.steps), Unit::Steps);
    if (path == "training.epoch_by")
        return training.epochBy == EpochBy::Samples ? PhraseText::tr("equal samples")
                                                    : PhraseText::tr("equal steps");
    return path == "seed" ? PhraseText::tr("seed %1").arg(scenario.seed) : QString();
}

/// Empty unless all scenarios give the same text.
QString commonText(const ScenarioList& all, const std::function<QString(const Scenario&)>& text) {
    const QString first = text(*all.front());
    const auto agrees = [&](const Scenario* other) { return text(*other) == first; };
    return !first.isEmpty() && std::all_of(all.begin() + 1, all.end(), agrees) ? first : QString();
}

/// Some texts depend on a second setting. If that differs, the label has to do.
QString scalarPhrase(const Setting& field, const ScenarioList& acting) {
    const auto text = [&](const Scenario& one) { return specialPhrase(field.path, one); };
    const bool needsAll = !field.path.starts_with("architecture.");
    const QString special = needsAll ? commonText(acting, text) : text(*acting.front());
    return special.isEmpty() ? labelledPhrase(field, *acting.front()) : special;
}

QString entryHead(const std::string& list, const SettingValue& entry) {
    if (list == "cluster.nodes")
        return PhraseText::tr("link");
    if (list == "cluster.machines")
        return PhraseText::tr("machine");
    if (list == "faults")
        return PhraseText::tr("fault");
    if (list != "cluster.stragglers")
        return list == "changes" ? PhraseText::tr("change") : fieldLabel(*setting(list));
    const std::string kind = entry.value("kind", "");
    return kind == "fixed"        ? PhraseText::tr("straggler")
        : kind == "random"        ? PhraseText::tr("random stragglers")
        : kind == "bursty"        ? PhraseText::tr("occasional slow phases")
        : kind == "linear_skew"   ? PhraseText::tr("delay that grows with the rank")
        : kind == "rotating_skew" ? PhraseText::tr("rotating delays")
                                  : PhraseText::tr("compute times that vary like video lengths");
}

QString entryPhrase(const Setting& list, const std::string& key, const SettingValue& value) {
    const auto field = std::ranges::find(list.entries, key, &Setting::path);
    const bool isKnown = field != list.entries.end();
    const QString text = plainValueText(value, isKnown ? field->allowed.unit : Unit::None);
    if (key == "node" || key == "name" || key == "action" || key == "at" || key == "set")
        return text;
    if (key == "worker")
        return u'W' + text;
    if (key == "count" && value.is_number())
        return PhraseText::tr("%1 per step").arg(value.get<int>());
    if (key == "factor")
        return PhraseText::tr("%1× slowdown").arg(text);
    return (isKnown ? fieldLabel(*field) : QString::fromStdString(key)) + u' ' + text;
}

bool isListOfEntries(const std::string& path) {
    return path == "cluster.stragglers" || path == "cluster.nodes" || path == "cluster.machines"
        || path == "faults" || path == "changes" || path == "training.decay";
}

/// The part of a path before an index, which is written as "[0]" or ".0".
std::string listPathOf(const std::string& path) {
    static const QRegularExpression index(QStringLiteral(R"((\[|\.\d).*)"));
    return QString::fromStdString(path).remove(index).toStdString();
}

/// Collects the phrases of one group of scenarios.
class CommonSettings {
public:
    explicit CommonSettings(std::span<const Scenario* const> scenarios)
        : m_all(scenarios.begin(), scenarios.end()) { }

    /// `isForced`: also where the setting has no effect.
    void addSetting(const Setting&, bool isForced = false);
    void addPresets();
    std::vector<SettingPhrase> take();

private:
    void addList(const Setting&, const std::vector<SettingValue>& lists);
    void addEntry(const Setting&, std::size_t index, const std::vector<SettingValue>& lists);
    void addCompute(const Setting&, const ScenarioList& acting);
    void addPreset(const char* path, const std::function<QString(const Scenario&)>& name,
        std::vector<std::string> covers);

    ScenarioList m_all;
    std::vector<SettingPhrase> m_phrases;
};

void CommonSettings::addSetting(const Setting& field, bool isForced) {
    const std::string& path = field.path;
    if (path == "name" || path == "notes"
        || (path == "data.samples" && !supports(*m_all.front(), Capability::Epochs)))
        return;
    const bool isKind = path == "architecture.kind";
    ScenarioList acting;
    std::vector<SettingValue> values;
    for (const Scenario* scenario : m_all)
        if (isForced || isKind || takesEffect(field, *scenario)) {
            acting.push_back(scenario);
            values.push_back(isKind ? SettingValue(architectureName(*scenario).toStdString())
                                    : field.value(*scenario));
        }
    if (acting.empty())
        return;
    if (isListOfEntries(path))
        return addList(field, values);
    if (std::ranges::count(values, values.front()) != std::ssize(values))
        return;
    if (path.starts_with("cluster.compute."))
        return addCompute(field, acting);
    const bool isDefault
        = values.front().is_null() || values.front() == field.value(defaultScenario());
    m_phrases.push_back({.path = path,
        .text = scalarPhrase(field, acting),
        .isNotable = std::ranges::count(minorPaths, path) == 0
            && (!isDefault
                || (std::ranges::count(mainPaths, path) > 0 && !values.front().is_null()))});
}

/// A parameter means nothing without the kind of distribution.
void CommonSettings::addCompute(const Setting& field, const ScenarioList& acting) {
    const Scenario& first = *acting.front();
    const ComputeKind kind = first.cluster.compute.kind;
    if (!std::ranges::all_of(
            m_all, [kind](const Scenario* one) { return one->cluster.compute.kind == kind; }))
        return;
    const bool hasOneTime = kind == ComputeKind::Fixed || kind == ComputeKind::PerSample;
    const QString head = hasOneTime ? QString()
        : kind == ComputeKind::Measured
        ? PhraseText::tr("measured compute times")
        : PhraseText::tr("compute times: %1")
              .arg(scenarioField(QStringLiteral("cluster.compute.kind"))->valueText(first));
    const bool isKind = field.path.ends_with(".kind");
    m_phrases.push_back({.path = field.path,
        .text = isKind ? QString() : scalarPhrase(field, acting),
        .head = head,
        .isNotable = isKind || field.value(first) != field.value(defaultScenario())});
}

void CommonSettings::addList(const Setting& field, const std::vector<SettingValue>& lists) {
    const std::size_t size = lists.front().size();
    if (!std::ranges::all_of(lists, [size](const SettingValue& one) { return one.size() == size; }))
        return;
    const bool areStragglers = field.path == "cluster.stragglers";
    if (size == 0)
        m_phrases.push_back({.path = field.path,
            .text = areStragglers ? PhraseText::tr("no stragglers")
                                  : PhraseText::tr("%1: none").arg(fieldLabel(field)),
            .isNotable = areStragglers});
    for (std::size_t index = 0; index < size; ++index)
        addEntry(field, index, lists);
}

void CommonSettings::addEntry(
    const Setting& field, std::size_t index, const std::vector<SettingValue>& lists) {
    const SettingValue& entry = lists.front()[index];
    const auto isCommon = [&](const std::string& key) {
        return std::ranges::all_of(lists, [&](const SettingValue& list) {
            return list[index].value(key, SettingValue()) == entry.value(key, SettingValue());
        });
    };
    if (!entry.is_object() || !isCommon("kind"))
        return;
    const QString head = entryHead(field.path, entry);
    const std::string prefix = field.path + '[' + std::to_string(index) + "].";
    m_phrases.push_back({.path = prefix + "kind", .head = head});
    for (const auto& [key, value] : entry.items())
        if (key != "kind" && !value.is_null() && isCommon(key))
            m_phrases.push_back({.path = prefix + key,
                .text = entryPhrase(field, key, value),
                .head = head,
                .isNotable
                = !(key == "factor" && value == 1) && !(key == "delay_s" && value == 0)});
}

void CommonSettings::addPreset(const char* path,
    const std::function<QString(const Scenario&)>& name, std::vector<std::string> covers) {
    ScenarioList acting = m_all;
    if (covers.front().ends_with("bandwidth_bits_per_s")) // a small cluster may not use the link
        std::erase_if(acting,
            [&](const Scenario* one) { return !takesEffect(*setting(covers.front()), *one); });
    if (const QString text = acting.empty() ? QString() : commonText(acting, name); !text.isEmpty())
        m_phrases.push_back({.path = path, .text = text, .covers = std::move(covers)});
}

void CommonSettings::addPresets() {
    const auto within = [](const std::string& prefix, std::vector<std::string> keys) {
        for (std::string& key : keys)
            key.insert(0, prefix);
        return keys;
    };
    addPreset(
        "model.preset",
        [](const Scenario& one) {
            const WorkloadPreset* workload = workloadPresetOf(one);
            return supports(one, Capability::GpuCosts)
                ? (transformerPresetOf(transformerOf(one)) ? modelText(one) : QString())
                : workload ? QString::fromUtf8(workload->name)
                           : QString();
        },
        within("model.transformer.",
            {"layers", "hidden", "heads", "kv_heads", "head_dim", "ffn", "gated", "vocab", "tied",
                "positions", "biases"}));
    addPreset(
        "cluster.gpu.preset",
        [](const Scenario& one) {
            const QString name = QString::fromStdString(gpuName(one.cluster));
            return name.isEmpty() ? name : PhraseText::tr("%1 GPUs").arg(name);
        },
        within("cluster.gpu.",
            {"flops", "memory_bytes_per_s", "memory_bytes", "matmul_efficiency",
                "attention_efficiency"}));
    const auto linkName
        = [](const ClusterSettings& cluster, const QString& pattern, const LinkPreset* preset) {
              return preset && cluster.emulate && cluster.gpusPerNode && !cluster.allreduceTable
                  ? pattern.arg(QString::fromUtf8(preset->name).remove(u','))
                  : QString();
          };
    addPreset(
        "cluster.bandwidth.preset",
        [&](const Scenario& one) {
            const ClusterSettings& cluster = one.cluster;
            return linkName(cluster, PhraseText::tr("%1 within nodes"),
                linkPresetOf(interconnects(), {cluster.bandwidthBitsPerS, cluster.latencyS}));
        },
        within("cluster.", {"bandwidth_bits_per_s", "latency_s"}));
    addPreset(
        "cluster.between_racks.preset",
        [&](const Scenario& one) {
            return linkName(one.cluster, PhraseText::tr("%1 between nodes"),
                linkPresetOf(clusterNetworks(), networkSpeed(one.cluster)));
        },
        within("cluster.between_racks.", {"bandwidth_bits_per_s", "latency_s"}));
}

std::vector<SettingPhrase> CommonSettings::take() {
    std::ranges::stable_sort(
        m_phrases, {}, [](const SettingPhrase& phrase) { return captionRank(phrase.path); });
    return std::move(m_phrases);
}

/// Sets a field, or the fields of an object, without asking whether the scenario can still run.
void assignValue(Scenario& scenario, const std::string& path, const nlohmann::json& value) {
    bool isField = false;
    for (const Setting& field : settings())
        if (field.path == path) {
            field.set(scenario, value);
            isField = true;
        }
    if (!isField && value.is_object())
        for (const auto& [key, member] : value.items())
            assignValue(scenario, std::string(path).append(".").append(key), member);
}

} // namespace

QString nameInSentence(const QString& name) {
    const bool isEnglish = PhraseText::tr("no stragglers") == u"no stragglers";
    const QString word = name.section(u' ', 0, 0);
    const bool keepsCapital = word == u"Adam" || word == u"Python"
        || std::any_of(word.begin() + (word.isEmpty() ? 0 : 1), word.end(),
            [](QChar letter) { return letter.isUpper(); });
    return isEnglish && !keepsCapital ? name.left(1).toLower() + name.mid(1) : name;
}

std::vector<SettingPhrase> commonSettings(std::span<const Scenario* const> scenarios) {
    if (scenarios.empty())
        return {};
    CommonSettings common(scenarios);
    common.addPresets();
    for (const Setting& field : settings())
        common.addSetting(field);
    return common.take();
}

QStringList joinedPhrases(const std::vector<SettingPhrase>& phrases) {
    const auto entryOf
        = [](const SettingPhrase& one) { return one.path.substr(0, one.path.rfind('.')); };
    QStringList texts;
    for (auto phrase = phrases.begin(); phrase != phrases.end();) {
        const SettingPhrase& first = *phrase;
        QStringList fields;
        do
            fields << phrase++->text;
        while (!first.head.isEmpty() && phrase != phrases.end() && phrase->head == first.head
            && entryOf(*phrase) == entryOf(first));
        fields.removeAll(QString());
        const QString list = fields.join(QStringLiteral(", "));
        texts << (first.head.isEmpty() || list.isEmpty()
                ? first.head + list
                : QStringLiteral("%1 (%2)").arg(first.head, list));
    }
    texts.removeAll(QString());
    return texts;
}

QString settingPhrase(const std::string& path, const std::string& text) {
    SettingValue value = parsedJsonIfAny<SettingValue>(text);
    if (value.is_discarded())
        value = text;
    if (const Setting* list = setting(listPathOf(path));
        list && isListOfEntries(list->path) && list->path != path && !value.is_structured())
        return entryPhrase(*list, path.substr(path.rfind('.') + 1), value);
    const Setting* single = setting(path);
    if (single && path.starts_with("cluster.compute.") && !value.is_string())
        return fieldLabel(*single) + u' ' + plainValueText(value, single->allowed.unit);
    Scenario probe;
    assignValue(probe, path, nlohmann::json(value));
    const std::array all{static_cast<const Scenario*>(&probe)};
    if (single && !isListOfEntries(path))
        return scalarPhrase(*single, {&probe});
    CommonSettings common(all);
    for (const Setting& field : settings())
        if (field.path == path
            || (field.path.starts_with(path + '.') && value.is_object()
                && value.contains(field.path.substr(path.size() + 1))))
            common.addSetting(field, !path.starts_with("cluster.compute"));
    std::vector<SettingPhrase> phrases = common.take();
    if (phrases.size() > 1)
        std::erase_if(phrases,
            [](const SettingPhrase& one) { return !one.isNotable && !one.head.isEmpty(); });
    const QStringList texts = joinedPhrases(phrases);
    return texts.isEmpty() ? plainValueText(value, Unit::None) : texts.join(QStringLiteral(", "));
}

} // namespace ringside
