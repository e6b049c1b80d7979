// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/setup/choices.h"

#include "engine/scenario/adaptation/learning_rates.h"
#include "engine/scenario/adaptation/racks.h"
#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/allreduce_table.h"
#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/cluster/machine_links.h"
#include "engine/scenario/cluster/stragglers.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/presets/gpus.h"
#include "engine/scenario/presets/presets.h"
#include "engine/scenario/presets/transformer_presets.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/transformer/transformer_costs.h"
#include "engine/scenario/workload.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "engine/words/verdict_words.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <array>
#include <map>

namespace ringside {

namespace {

/// The preset's name in the user's language; empty where the rate says it all.
QString placeName(const NetworkPreset& preset) {
    if (preset.id == "home-wifi")
        return QCoreApplication::translate("Choices", "home Wi-Fi");
    if (preset.id == "data-centre")
        return QCoreApplication::translate("Choices", "data centre");
    return {};
}

Choice networkChoice(const NetworkPreset& preset) {
    const QString numbers = QStringLiteral("%1, %2").arg(
        rateText(preset.bandwidthBitsPerS), durationText(preset.latencyS));
    const QString place = placeName(preset);
    return {place.isEmpty() ? numbers : QStringLiteral("%1: %2").arg(place, numbers),
        [preset](Scenario& scenario) { scenario = withPreset(scenario, preset); }};
}

Choice slowWorker(double factor) {
    return {QString::fromUtf8("%1 × %2")
                .arg(QCoreApplication::translate("Choices", "one straggler"))
                .arg(QLocale().toString(factor, 'g', 6)),
        [factor](Scenario& scenario) {
            Straggler straggler;
            straggler.kind = StragglerKind::Fixed;
            straggler.worker = std::min(3, scenario.cluster.workers - 1);
            straggler.factor = factor;
            scenario.cluster.stragglers = {straggler};
        }};
}

/// A delay that is felt next to the compute time of one batch.
double feltDelay(const Scenario& scenario) {
    const ComputeSettings& compute = scenario.cluster.compute;
    if (supports(scenario, Capability::GpuCosts)) { // a replica's GPUs divide both among them
        const double seconds
            = transformerBatchSeconds(scenario) * scenario.training.accumulationSteps;
        return std::round(seconds * 1000) / 1000;
    }
    if (compute.kind == ComputeKind::Fixed && compute.seconds > 0)
        return compute.seconds;
    return !supports(scenario, Capability::Training) && compute.kind == ComputeKind::PerSample
        ? statedBatchSeconds(scenario)
        : 0.02;
}

/// Differs from the default network only in latency.
constexpr NetworkPreset highLatencyNetwork{"", "", 100e6, 5e-3, 0, 0};

/// Whether choosing this network would only repeat the result of another entry.
bool isRedundantNetwork(const Choice& network, const Scenario& shown) {
    constexpr double ampleForMlp = 10e9;
    Scenario changed = shown;
    setRacks(changed.cluster, 1);
    const Scenario flat = changed;
    network.apply(changed);
    const ClusterSettings& cluster = changed.cluster;
    if (changed == flat || !cluster.emulate)
        return false;
    const LinkSpeed speed = networkSpeed(cluster);
    if (cluster.gpusPerNode && !usesUplinks(changed)) // one entry shows that it is unused
        return speed != networkNamed("ethernet-25").speed;
    if (cluster.gpusPerNode || workloadPresetOf(shown))
        return speed.latencyS == highLatencyNetwork.latencyS;
    return supports(shown, Capability::Training) && !cluster.gradientBytes
        && speed.bandwidthBitsPerS > ampleForMlp;
}

template <typename Preset>
std::vector<Choice> presetChoices(
    std::span<const Preset> presets, Scenario (*with)(Scenario, const Preset&)) {
    std::vector<Choice> choices;
    for (const Preset& preset : presets)
        choices.push_back({QString::fromUtf8(preset.name),
            [&preset, with](Scenario& scenario) { scenario = with(scenario, preset); },
            QCoreApplication::translate("Catalog", std::string(preset.source).c_str())});
    return choices;
}

} // namespace

std::vector<Choice> clusterNetworkChoices() {
    return presetChoices(clusterNetworks(), withNetwork);
}

std::vector<Choice> interconnectChoices() {
    return presetChoices(interconnects(), withInterconnect);
}

std::vector<Choice> gpuChoices() {
    std::vector<Choice> choices = presetChoices(gpuPresets(), withGpu);
    for (std::size_t i = 0; i < choices.size(); ++i)
        choices[i].text = QString::fromStdString(gpuName(gpuPresets()[i], engineLanguage()));
    return choices;
}

QString gpusText(const ClusterSettings& cluster) {
    const std::string name = gpuName(cluster, engineLanguage());
    return QStringLiteral("%1 × %2").arg(countText(cluster.workers),
        name.empty() ? QStringLiteral("GPU") : QString::fromStdString(name));
}

QString sequenceText(const Scenario& scenario) {
    return QCoreApplication::translate("Choices", "sequences of %1 tokens")
        .arg(countText(scenario.model.transformer.value_or(TransformerSettings()).sequence));
}

QString globalBatchText(const Scenario& scenario) {
    const QString samples = countText(globalBatch(scenario));
    const int steps = scenario.training.accumulationSteps;
    return steps > 1 ? QCoreApplication::translate("Choices", "%1 (%2 accumulation steps)")
                           .arg(samples, countText(steps))
                     : samples;
}

static bool isListedNetwork(std::string_view id) {
    constexpr std::array<std::string_view, 5> nearDuplicates{
        "10-gigabit", "data-centre", "ethernet-1", "ethernet-40", "infiniband-200"};
    return std::ranges::count(nearDuplicates, id) == 0;
}

static std::vector<Choice> presetNetworks(bool listed) {
    std::vector<Choice> choices;
    for (const NetworkPreset& preset : networkPresets()) {
        if (isListedNetwork(preset.id) == listed)
            choices.push_back(networkChoice(preset));
        if (listed && preset.bandwidthBitsPerS == highLatencyNetwork.bandwidthBitsPerS)
            choices.push_back(networkChoice(highLatencyNetwork));
    }
    const std::vector<Choice> cluster = clusterNetworkChoices();
    for (std::size_t i = 0; i < cluster.size(); ++i)
        if (isListedNetwork(clusterNetworks()[i].id) == listed)
            choices.push_back(cluster[i]);
    return choices;
}

std::vector<Choice> networkChoices() {
    std::vector<Choice> choices = presetNetworks(true);
    choices.push_back({QCoreApplication::translate("Choices", "not emulated"),
        [](Scenario& scenario) { scenario.cluster.emulate = false; }});
    return choices;
}

std::vector<Choice> networkChoices(const Scenario& shown) {
    std::vector<Choice> choices = networkChoices();
    std::erase_if(
        choices, [&shown](const Choice& choice) { return isRedundantNetwork(choice, shown); });
    // A timing study cannot be measured, and its step may exceed the simulator's clock. Jitter and
    // loss would also apply inside a node.
    if (!supports(shown, Capability::Training) && supports(shown, Capability::Reconfiguration)
        && validate(shown).empty())
        std::erase_if(choices, [&shown](const Choice& choice) {
            Scenario changed = shown;
            choice.apply(changed);
            const ClusterSettings& cluster = changed.cluster;
            return !cluster.emulate || (cluster.gpusPerNode && cluster.jitterS > 0)
                || !validate(changed).empty();
        });
    if (shown.cluster.gpusPerNode)
        return choices;
    const bool needsRacks = topologyOf(shown.architecture.kind) == Topology::Racks;
    for (Choice& choice : choices)
        choice.apply = [apply = choice.apply, needsRacks](Scenario& scenario) {
            const int racks = needsRacks ? scenario.cluster.racks : 1;
            setRacks(scenario.cluster, 1);
            apply(scenario);
            setRacks(scenario.cluster, racks);
        };
    ClusterSettings racked = shown.cluster;
    const ClusterSettings usual;
    if (racked.racks == 1) { // the entry does not name the previous network's delays
        racked.latencyS = usual.latencyS;
        racked.jitterS = racked.loss = 0;
        setRacks(racked, fewestRacks(racked.workers));
    }
    QString uplink = rateText(racked.betweenRacks.bandwidthBitsPerS);
    if (racked.betweenRacks.latencyS != usual.latencyS)
        uplink += QStringLiteral(", ") + durationText(racked.betweenRacks.latencyS);
    if (racked.racks > 1)
        choices.push_back({QCoreApplication::translate("Choices", "%1 racks, %2")
                               .arg(QString::number(racked.racks), uplink),
            [racked](Scenario& scenario) {
                ClusterSettings& cluster = scenario.cluster;
                cluster.emulate = true;
                cluster.racks = racked.racks;
                cluster.betweenRacks = racked.betweenRacks;
                cluster.latencyS = racked.latencyS;
                cluster.jitterS = racked.jitterS;
                cluster.loss = racked.loss;
            },
            QCoreApplication::translate("Choices", "%1 between the racks, %2 within each")
                .arg(rateText(racked.betweenRacks.bandwidthBitsPerS),
                    rateText(racked.bandwidthBitsPerS))});
    return choices;
}

QString unlistedNetworkName(const Scenario& scenario) {
    const std::vector<Choice> unlisted = presetNetworks(false);
    const int index = matching(unlisted, scenario);
    return index < 0 ? QString() : unlisted[std::size_t(index)].text;
}

std::vector<Choice> stragglerChoices(const Scenario& scenario) {
    const double delay = feltDelay(scenario);
    return {
        {QCoreApplication::translate("Choices", "no stragglers"),
            [](Scenario& changed) { changed.cluster.stragglers.clear(); }},
        slowWorker(2),
        slowWorker(4),
        {QCoreApplication::translate("Choices", "one random worker per step"),
            [delay](Scenario& changed) {
                Straggler straggler;
                straggler.kind = StragglerKind::Random;
                straggler.delayS = delay;
                changed.cluster.stragglers = {straggler};
            }},
        {QCoreApplication::translate("Choices", "delay grows with rank"),
            [delay](Scenario& changed) {
                Straggler straggler;
                straggler.kind = StragglerKind::LinearSkew;
                straggler.stepS = delay / 4;
                changed.cluster.stragglers = {straggler};
            }},
        {QCoreApplication::translate("Choices", "occasional slow phases"),
            [](Scenario& changed) {
                Straggler straggler;
                straggler.kind = StragglerKind::Bursty;
                straggler.probability = 0.02;
                straggler.meanSteps = 10;
                straggler.factor = 3;
                changed.cluster.stragglers = {straggler};
            }},
        {QCoreApplication::translate("Choices", "widely varying times"),
            [](Scenario& changed) {
                changed.cluster.stragglers = {{.kind = StragglerKind::VideoLike}};
            }},
    };
}

QString optimizerText(const Scenario& scenario) {
    const TrainingSettings& training = scenario.training;
    if (training.optimizer != Optimizer::Sgd)
        return training.optimizer == Optimizer::Adam ? QStringLiteral("Adam")
                                                     : QStringLiteral("AdamW");
    return training.momentum == 0
        ? QCoreApplication::translate("Choices", "plain SGD")
        : QCoreApplication::translate("Choices", "momentum %L1").arg(training.momentum);
}

QString dataSplitText(const Scenario& scenario) {
    return scenario.data.deal == Deal::ByClass
        ? QCoreApplication::translate("Choices", "non-IID data")
        : QCoreApplication::translate("Choices", "IID data");
}

QString trainingText(const Scenario& scenario) {
    QStringList parts;
    if (scenario.data.deal == Deal::Shuffled || optimizerSlots(scenario.training) > 0)
        parts << optimizerText(scenario);
    if (scenario.data.deal != Deal::Shuffled)
        parts << dataSplitText(scenario);
    if (supports(scenario, Capability::Training))
        parts << QCoreApplication::translate("Choices", "rate %1")
                     .arg(QLocale().toString(scenario.training.learningRate, 'g', 3));
    return parts.join(QStringLiteral(", "));
}

std::vector<Choice> trainingChoices(const ScenarioRequest& request) {
    const Scenario& own = request.scenario();
    std::vector<Choice> choices;
    if (!supports(own, Capability::Training))
        return choices;
    const auto add = [&](Optimizer optimizer, double momentum, Deal deal) {
        TrainingSettings wanted;
        wanted.optimizer = optimizer;
        wanted.momentum = momentum;
        wanted.learningRate = request.learningRateFor(wanted);
        const auto apply = [wanted, deal](Scenario& scenario) {
            if (optimizerKey(wanted) != optimizerKey(scenario.training))
                scenario.training.learningRate = wanted.learningRate;
            scenario.training.optimizer = wanted.optimizer;
            scenario.training.momentum = wanted.momentum;
            scenario.data.deal = deal;
        };
        Scenario example = own;
        apply(example);
        choices.push_back({trainingText(example), apply});
    };
    add(Optimizer::Sgd, 0, Deal::Shuffled);
    add(Optimizer::Sgd, 0.9, Deal::Shuffled);
    add(Optimizer::Adam, 0, Deal::Shuffled);
    if (!isRegression(own))
        add(Optimizer::Sgd, 0, Deal::ByClass);
    return choices;
}

std::vector<int> batchChoices(const Scenario& scenario) {
    std::vector<int> batches;
    for (int batch : {5, 10, 20, 25, 50, 100, 200, 250, 500, 1000})
        if (std::int64_t(batch) * scenario.training.accumulationSteps * replicaCount(scenario)
                * workersPerBatch(scenario)
            <= assumedSampleCount(scenario))
            batches.push_back(batch);
    if (std::find(batches.begin(), batches.end(), batchPerWorker(scenario)) == batches.end())
        batches.push_back(batchPerWorker(scenario));
    std::sort(batches.begin(), batches.end());
    return batches;
}

int matching(const std::vector<Choice>& choices, const Scenario& scenario) {
    // With racks, a preset for the links within them can match as well as one for the uplinks.
    for (std::size_t i = choices.size(); i-- > 0;) {
        Scenario changed = scenario;
        choices[i].apply(changed);
        if (changed == scenario)
            return int(i);
    }
    return -1;
}

QString networkName(const Scenario& scenario) {
    if (usesAllreduceTable(scenario))
        return QCoreApplication::translate("Choices", "measured allreduce times");
    const LinkSpeed speed = networkSpeed(scenario.cluster);
    const LinkPreset* preset = linkPresetOf(clusterNetworks(), speed);
    return preset ? QString::fromUtf8(preset->name)
                  : QStringLiteral("%1, %2").arg(
                        rateText(speed.bandwidthBitsPerS), durationText(speed.latencyS));
}

QString networkPlaceName(const Scenario& scenario) {
    for (const NetworkPreset& preset : networkPresets())
        if (preset.jitterS > 0 && withPreset(scenario, preset) == scenario)
            return placeName(preset);
    return {};
}

QString deviceFact(const Scenario& scenario) {
    const GpuSettings device = scenario.cluster.gpu.value_or(GpuSettings());
    const auto giga = [&](double perSecond) {
        const double value = perSecond / device.slowdown / 1e9;
        return QLocale().toString(value, 'f', value < 10 ? 1 : 0);
    };
    const QString rates
        = QCoreApplication::translate("Choices", "%1 GFLOP/s and %2 GB/s per worker")
              .arg(giga(device.flops), giga(device.memoryBytesPerS));
    const GpuPreset* gpu = gpuPresetOf(scenario.cluster);
    return gpu && gpu->isUnvalidated
        ? QString::fromStdString(gpuName(*gpu, engineLanguage()) + ": ") + rates
        : rates;
}

QString modelText(const Scenario& scenario) {
    switch (workloadOf(scenario)) {
    case Workload::Script:
        return architectureShortName(scenario);
    case Workload::Transformer: {
        const TransformerSettings& model = transformerOf(scenario);
        return transformerPresetOf(model)
            ? QString::fromStdString(transformerName(model))
            : QCoreApplication::translate("Choices", "%1 transformer")
                  .arg(readerText(parameterText(parameterCount(model))));
    }
    case Workload::Mlp:
    case Workload::CustomCode:
    case Workload::SizedModel:
        break;
    }
    if (const WorkloadPreset* workload = workloadPresetOf(scenario))
        return QString::fromUtf8(workload->name);
    return scenario.cluster.gradientBytes ? QCoreApplication::translate("Choices", "%1 gradient")
                                                .arg(bytesText(gradientBytes(scenario)))
                                          : layersText(scenario.model.layers);
}

QString networkText(const Scenario& scenario) {
    if (!scenario.cluster.emulate)
        return QCoreApplication::translate("Choices", "not emulated");
    if (usesAllreduceTable(scenario) || (scenario.cluster.gpusPerNode && usesUplinks(scenario)))
        return networkName(scenario);
    QString text = QStringLiteral("%1, %2").arg(
        rateText(scenario.cluster.bandwidthBitsPerS), durationText(scenario.cluster.latencyS));
    if (hasUnequalLinks(scenario))
        text += QCoreApplication::translate("Choices", ", unequal links");
    if (rackSize(scenario) >= scenario.cluster.workers)
        return text;
    QString uplink = rateText(scenario.cluster.betweenRacks.bandwidthBitsPerS);
    if (scenario.cluster.betweenRacks.latencyS > scenario.cluster.latencyS)
        uplink += QStringLiteral(", ") + durationText(scenario.cluster.betweenRacks.latencyS);
    return text + QCoreApplication::translate("Choices", "; %1 between racks").arg(uplink);
}

/// "W1 × 2, W3 × 4" for two slowed workers, and their number for more.
static QString severalStragglersText(const std::vector<Straggler>& stragglers) {
    std::map<Rank, double> factors;
    for (const Straggler& straggler : stragglers) {
        if (straggler.kind != StragglerKind::Fixed || straggler.delayS > 0)
            return QCoreApplication::translate("Choices", "custom stragglers");
        factors.try_emplace(straggler.worker, 1).first->second *= straggler.factor;
    }
    if (factors.size() > 2)
        return QCoreApplication::translate("Choices", "%1 stragglers").arg(factors.size());
    QStringList workers;
    for (const auto& [worker, factor] : factors)
        workers
            << QString::fromUtf8("W%1 × %2").arg(worker).arg(QLocale().toString(factor, 'g', 6));
    return workers.join(QStringLiteral(", "));
}

QString stragglerText(const Scenario& given) {
    Scenario scenario = given;
    scenario.cluster.stragglers = appliedStragglers(given.cluster);
    const auto choices = stragglerChoices(scenario);
    if (const int index = matching(choices, scenario); index >= 0)
        return choices[std::size_t(index)].text;
    const auto& stragglers = scenario.cluster.stragglers;
    if (stragglers.size() > 1)
        return severalStragglersText(stragglers);
    const Straggler& straggler = stragglers.front();
    if (straggler.kind == StragglerKind::VideoLike)
        return QCoreApplication::translate("Choices", "widely varying times");
    if (straggler.kind == StragglerKind::Bursty)
        return QCoreApplication::translate("Choices", "random slowdowns by a factor of %L1")
            .arg(straggler.factor);
    if (straggler.kind == StragglerKind::Random)
        return pluralText(straggler.count,
            QCoreApplication::translate("Choices", "%n random worker delayed by %1"),
            QCoreApplication::translate("Choices", "%n random workers delayed by %1"))
            .arg(durationText(straggler.delayS));
    if (straggler.kind != StragglerKind::Fixed || (straggler.delayS > 0 && straggler.factor != 1))
        return QCoreApplication::translate("Choices", "custom stragglers");
    if (straggler.delayS > 0)
        return QCoreApplication::translate("Choices", "worker %1 late by %2")
            .arg(straggler.worker)
            .arg(durationText(straggler.delayS));
    return QString::fromUtf8("%1 × %2")
        .arg(QCoreApplication::translate("Choices", "W%1 slow").arg(straggler.worker))
        .arg(QLocale().toString(straggler.factor, 'g', 6));
}

QString layersText(const std::vector<int>& layers) {
    QStringList widths;
    for (int width : layers)
        widths << QString::number(width);
    return widths.join(QLatin1Char('-'));
}

namespace {
/// Its owner knows it by its name.
QString ownDataText(const DataSettings& data) {
    const QString name = QFileInfo(QString::fromStdString(data.path)).fileName();
    if (!name.isEmpty())
        return name;
    return data.source == DataSource::Csv ? QCoreApplication::translate("Choices", "CSV file")
                                          : QCoreApplication::translate("Choices", "IDX files");
}
} // namespace

QString dataText(const Scenario& scenario) {
    if (!supports(scenario, Capability::Epochs))
        return QCoreApplication::translate("Choices", "timing only");
    if (scenario.data.samples)
        return QCoreApplication::translate("Choices", "%1 samples, timing only")
            .arg(countText(*scenario.data.samples));
    const auto samples = heardSampleCount(scenario);
    const QString count = samples
        ? QCoreApplication::translate("Choices", ", %1").arg(countText(*samples))
        : QString();
    switch (scenario.data.source) {
    case DataSource::FashionMini:
        return QCoreApplication::translate("Choices", "Fashion-MNIST mini") + count;
    case DataSource::FashionMnist:
        return QCoreApplication::translate("Choices", "Fashion-MNIST") + count;
    case DataSource::Hyperplane:
        return QCoreApplication::translate("Choices", "hyperplane") + count;
    case DataSource::Spiral:
        return QCoreApplication::translate("Choices", "spiral") + count;
    case DataSource::Csv:
    case DataSource::Idx:
        return ownDataText(scenario.data) + count;
    }
    return {};
}

QString wholeEpochText() {
    return QCoreApplication::translate(
        "Choices", "epoch times corrected for the dropped last batch");
}

} // namespace ringside
