// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/explore_controls.h"

#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/cluster/allreduce_table.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/presets/gpus.h"
#include "engine/scenario/presets/transformer_presets.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/workload.h"
#include "views/explore/quantity_slider.h"
#include "views/portable/scenario/choices.h"
#include "views/scenario/choice_list.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QPushButton>
#include <QVBoxLayout>

#include <QScrollArea>
#include <algorithm>
#include <utility>

namespace ringside {

using Scale = QuantitySlider::Scale;

namespace {

/// The factor of a set-up that has one slow worker and nothing else; 1 = nobody is slow, none =
/// stragglers that the slider cannot show.
std::optional<double> slowFactorOf(const Scenario& scenario) {
    const auto& stragglers = scenario.cluster.stragglers;
    if (stragglers.empty())
        return 1;
    const Straggler& one = stragglers.front();
    const bool plain
        = stragglers.size() == 1 && one.kind == StragglerKind::Fixed && one.delayS == 0;
    return plain ? std::optional(one.factor) : std::nullopt;
}

} // namespace

ExploreControls::ExploreControls(QWidget* parent)
    : QWidget(parent)
    , m_kind(new ArchitectureBox) {
    setObjectName(QStringLiteral("ground"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 4, 0);
    column->setSpacing(4);
    addExamples();
    m_workload = addList(tr("Workload"), workloadChoices(),
        [this](const Choice* choice) { chooseWorkload(choice); });
    addTransformerControls();
    addClusterControls();
    addNetworkControls();
    addWorkloadControls();
    auto* back = new QPushButton(tr("Reset to the scenario"));
    connect(back, &QPushButton::clicked, this, [this] { begin(m_start); });
    column->addWidget(back);
    column->addStretch();
    for (QComboBox* list : findChildren<QComboBox*>())
        list->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

QWidget* ExploreControls::createScrollArea() {
    auto* scroll = new QScrollArea; // a low screen has no room for all of them
    scroll->setWidget(this);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    scroll->setMinimumWidth(250);
    return scroll;
}

QuantitySlider* ExploreControls::addSlider(const QString& name, const char* path, double low,
    double high, const std::function<void(double)>& edit) {
    const Setting* field = setting(path);
    const Allowed allowed = field ? field->allowed : Allowed{1, 1000};
    const bool whole = field && field->type == SettingType::WholeNumber;
    auto* slider = new QuantitySlider(
        name, whole ? Unit::None : allowed.unit, low, high, Scale::Logarithmic);
    slider->setLimits(allowed.open == Allowed::Open::Low ? low / 1000 : allowed.low, allowed.high);
    if (whole)
        slider->setWhole();
    layout()->addWidget(slider);
    connect(slider, &QuantitySlider::moved, this, [this, slider, edit, path] {
        if (std::string_view(path) == "training.batch") // also if it is the scenario's own again
            m_edited.insert(path);
        edit(slider->value());
        apply();
    });
    connect(slider, &QuantitySlider::held, this,
        [this, slider](bool on) { emit held(on ? slider->text() : QString()); });
    return slider;
}

QComboBox* ExploreControls::addList(const QString& name, const std::vector<Choice>& choices,
    const std::function<void(const Choice*)>& edit) {
    auto* list = new QComboBox;
    list->setAccessibleName(name);
    list->setToolTip(name);
    list->addItem(name + QStringLiteral(" …"));
    addChoices(list, choices);
    list->setMaxVisibleItems(list->count());
    layout()->addWidget(list);
    connect(list, &QComboBox::activated, this, [this, choices, edit](int index) {
        edit(index > 0 ? &choices[std::size_t(index - 1)] : nullptr);
        apply();
    });
    return list;
}

QCheckBox* ExploreControls::addSwitch(const QString& name, const std::function<void(bool)>& edit) {
    auto* box = new QCheckBox(name);
    layout()->addWidget(box);
    connect(box, &QCheckBox::clicked, this, [this, edit](bool on) {
        edit(on);
        apply();
    });
    return box;
}

void ExploreControls::addExamples() {
    auto* list = new QComboBox;
    list->setAccessibleName(tr("Example questions"));
    list->addItems({tr("Example questions …"), tr("One worker is half as fast"),
        tr("A tenth of the bandwidth"), tr("20 ms latency per link"),
        tr("ResNet-50 on 64 GPUs: Ethernet or InfiniBand?"), tr("A 7B model on 1,024 GPUs")});
    list->view()->setMinimumWidth(list->sizeHint().width());
    layout()->addWidget(list);
    connect(list, &QComboBox::activated, this, [this, list](int index) {
        list->setCurrentIndex(0);
        if (index > 0)
            chooseExample(index);
    });
}

void ExploreControls::addTransformerControls() {
    m_gpu = addList(tr("GPU"), gpuChoices(), [this](const Choice* choice) {
        if (choice)
            choice->apply(m_requested.scenario);
    });
    m_sequence = addSlider(
        tr("Sequence length"), "model.transformer.sequence", 128, 131072, [this](double tokens) {
            if (std::optional<TransformerSettings>& model = m_requested.scenario.model.transformer)
                model->sequence = int(tokens);
        });
    m_sequence->setMultiple(128);
}

void ExploreControls::addClusterControls() {
    Scenario& scenario = m_requested.scenario;
    layout()->addWidget(m_kind);
    connect(m_kind, &QComboBox::activated, this, [this] {
        m_architecture = m_kind->kind();
        apply();
    });
    m_overlap = addSwitch(tr("Overlap communication"), [&scenario](bool on) {
        scenario.architecture.overlap = on ? Overlap::WithinStep : Overlap::None;
    });
    m_halfPrecision = addSwitch(tr("16-bit gradients"), [this, &scenario](bool on) {
        const double bytes = gradientBytes(scenario) * (on ? 0.5 : 2);
        scenario.cluster.gradientBits = on ? 16 : 32;
        setGradientBytes(bytes);
    });
    m_workers = addSlider(tr("Workers"), "cluster.workers", 1, 1024,
        [&scenario](double count) { scenario.cluster.workers = int(count); });
    m_servers = addSlider(tr("Servers"), "architecture.servers", 1, 64,
        [&scenario](double count) { scenario.architecture.servers = int(count); });
    m_gpus = addSlider(tr("GPUs per node"), "cluster.gpus_per_node", 1, 16,
        [&scenario](double count) { scenario = withGpusPerNode(scenario, int(count)); });
}

void ExploreControls::addNetworkControls() {
    const auto choose = [this](const Choice* choice) {
        if (choice)
            choice->apply(m_requested.scenario);
    };
    const auto setter = [this](double LinkSpeed::*member) {
        return [this, member](double value) { setLink(member, value); };
    };
    m_interconnect = addList(tr("Link inside a node"), interconnectChoices(), choose);
    m_localRate = addSlider(tr("Inside a rack"), "cluster.bandwidth_bits_per_s", 1e6, 1e13,
        [this](double rate) { m_requested.scenario.cluster.bandwidthBitsPerS = rate; });
    m_network = addList(tr("Network preset"), networkChoices(), choose);
    m_rate = addSlider(tr("Bandwidth"), "cluster.bandwidth_bits_per_s", 1e6, 1e12,
        setter(&LinkSpeed::bandwidthBitsPerS));
    m_latency
        = addSlider(tr("Latency"), "cluster.latency_s", 1e-6, 0.1, setter(&LinkSpeed::latencyS));
}

void ExploreControls::addWorkloadControls() {
    m_batch = addSlider(tr("Batch size"), "training.batch", 1, 8192,
        [this](double batch) { setBatch(int(batch)); });
    m_size = addSlider(tr("Gradient size"), "cluster.gradient_bytes", 1e3, 1e11,
        [this](double bytes) { setGradientBytes(bytes); });
    m_compute = addSlider(tr("Compute time"), "cluster.compute.seconds", 1e-4, 100,
        [this](double seconds) { setComputeSeconds(seconds); });
    m_slow = addSlider(
        tr("Straggler slowdown"), "", 1, 10, [this](double factor) { setSlowdown(factor); });
    m_slow->setPrefix(QString::fromUtf8("× "));
    m_samples = addSlider(tr("Data set size"), "data.samples", 1e3, 1e9,
        [this](double samples) { m_requested.scenario.data.samples = std::int64_t(samples); });
}

void ExploreControls::begin(const Setup& setup) {
    m_start = setup;
    startFrom(m_start);
    apply();
}

void ExploreControls::startFrom(const Setup& setup) {
    m_requested = m_computeBase = setup;
    m_applied = setup.scenario;
    m_architecture = setup.scenario.architecture.kind;
    m_edited.clear();
}

void ExploreControls::makeOneSlow() {
    setSlowdown(2);
    apply();
}

void ExploreControls::setWorkers(int workers) {
    m_requested.scenario.cluster.workers = workers;
    apply();
}

void ExploreControls::setTransformer(const TransformerPreset& preset) {
    startFromModel(withTransformer(setup().scenario, preset));
    apply();
}

/// A transformer brings its own layout, so earlier edits no longer apply.
void ExploreControls::startFromModel(const Scenario& scenario) {
    startFrom({scenario, scenario.cluster.compute.seconds * scenario.training.batch});
}

void ExploreControls::chooseExample(int index) {
    enum Example : std::uint8_t { OneStraggler = 1, LowBandwidth, HighLatency, ResNet, LargeModel };
    startFrom(m_start);
    ClusterSettings& cluster = m_requested.scenario.cluster;
    const LinkSpeed speed = networkSpeed(cluster);
    if (index == OneStraggler) {
        setSlowdown(2);
    } else if (index == LowBandwidth) {
        setNetworkSpeed(cluster, {speed.bandwidthBitsPerS / 10, speed.latencyS});
    } else if (index == HighLatency) {
        setNetworkSpeed(cluster, {speed.bandwidthBitsPerS, 0.02});
    } else {
        const WorkloadPreset& workload = workloadNamed(index == ResNet ? "resnet-50" : "mpt-7b");
        startFrom({workloadScenario(workload), workload.secondsPerSample * workload.batch});
        if (index == LargeModel)
            cluster.workers = 1024;
    }
    apply();
    if (index >= ResNet)
        emit networksCompared(QLatin1String(index == ResNet ? "infiniband-100" : "ethernet-100"));
}

/// Without a workload, the starting scenario returns.
void ExploreControls::chooseWorkload(const Choice* workload) {
    Scenario& scenario = m_requested.scenario;
    if (workload) {
        const bool hadTransformer = supports(scenario, Capability::GpuCosts);
        workload->apply(scenario);
        if (hadTransformer || supports(scenario, Capability::GpuCosts))
            return startFromModel(Scenario(scenario));
        m_requested.measuredSeconds = scenario.cluster.compute.seconds * scenario.training.batch;
    } else if (workloadIndex(scenario) >= 0) {
        startFrom(m_start);
    }
    m_computeBase = m_requested;
}

/// Twice the samples take twice the time.
void ExploreControls::setBatch(int batch) {
    const double factor = double(batch) / m_computeBase.scenario.training.batch;
    ComputeSettings& compute = m_requested.scenario.cluster.compute;
    compute = m_computeBase.scenario.cluster.compute;
    if (compute.kind != ComputeKind::PerSample)
        multiplyTimes(compute, factor);
    m_requested.scenario.training.batch = batch;
    m_requested.measuredSeconds = m_computeBase.measuredSeconds * factor;
}

/// Differences between workers and steps keep their proportions.
void ExploreControls::setComputeSeconds(double seconds) {
    ComputeSettings& compute = m_requested.scenario.cluster.compute;
    if (compute.kind == ComputeKind::Measured || compute.kind == ComputeKind::Fixed)
        compute = {.kind = ComputeKind::Fixed, .seconds = seconds};
    else
        multiplyTimes(compute, seconds / m_requested.measuredSeconds);
    m_requested.measuredSeconds = seconds;
    m_computeBase = m_requested;
}

/// `bytes` is the size as sent. Segments and tree chunks follow, as with a workload preset.
void ExploreControls::setGradientBytes(double bytes) {
    ClusterSettings& cluster = m_requested.scenario.cluster;
    const Scenario& start = m_start.scenario;
    const bool original
        = bytes == gradientBytes(start) && cluster.gradientBits == start.cluster.gradientBits;
    cluster.gradientBytes
        = original ? start.cluster.gradientBytes : bytes * 32 / cluster.gradientBits;
    cluster.segmentBytes = original ? start.cluster.segmentBytes : std::nullopt;
    m_requested.scenario.architecture.pieceBytes
        = original ? start.architecture.pieceBytes : treeChunkBytes(bytes);
}

void ExploreControls::setSlowdown(double factor) {
    std::vector<Straggler>& stragglers = m_requested.scenario.cluster.stragglers;
    if (factor == slowFactorOf(m_start.scenario).value_or(1))
        stragglers = m_start.scenario.cluster.stragglers;
    else if (factor <= 1)
        stragglers.clear();
    else
        stragglers = {{.worker = 3, .factor = factor}};
}

void ExploreControls::setLink(double LinkSpeed::*member, double value) {
    ClusterSettings& cluster = m_requested.scenario.cluster;
    const ClusterSettings& shown = setup().scenario.cluster;
    LinkSpeed speed = networkSpeed(shown);
    speed.*member = value;
    if (hasTwoLinkLevels(shown) && !hasTwoLinkLevels(cluster))
        cluster.betweenRacks = {speed.bandwidthBitsPerS, speed.latencyS, shown.betweenRacks.shared};
    else
        setNetworkSpeed(cluster, speed);
}

void ExploreControls::apply() {
    m_edited.merge(
        changedPaths(std::exchange(m_applied, m_requested.scenario), m_requested.scenario));
    m_adjusted = adjustedSetup(m_requested, m_architecture, m_edited);
    showCluster();
    showWorkload();
    emit changed();
}

void ExploreControls::showCluster() {
    const Scenario& scenario = setup().scenario;
    const ClusterSettings& cluster = scenario.cluster;
    m_kind->setKind(scenario.architecture.kind);
    m_overlap->setChecked(scenario.architecture.overlap != Overlap::None);
    m_overlap->setEnabled(setting("architecture.overlap")->acts(scenario)
        && scenario.architecture.compression == Compression::None);
    m_workers->setMultiple(cluster.gpusPerNode.value_or(1));
    m_workers->setValue(cluster.workers);
    m_servers->setValue(scenario.architecture.servers);
    m_servers->setVisible(serverCount(scenario) > 0);
    m_gpus->setValue(cluster.gpusPerNode.value_or(1));
    m_gpus->setVisible(spansRacks(scenario.architecture.kind));
    m_interconnect->setCurrentIndex(matching(interconnectChoices(), scenario) + 1);
    m_interconnect->setVisible(cluster.gpusPerNode.has_value());
    m_localRate->setValue(cluster.bandwidthBitsPerS);
    m_localRate->setVisible(cluster.racks > 1);
    const QString unlisted = unlistedNetworkName(scenario);
    m_network->setItemText(
        0, unlisted.isEmpty() ? m_network->accessibleName() + QStringLiteral(" …") : unlisted);
    m_network->setCurrentIndex(matching(networkChoices(), scenario) + 1);
    m_rate->setValue(networkSpeed(cluster).bandwidthBitsPerS);
    m_latency->setValue(networkSpeed(cluster).latencyS);
    for (QWidget* control : QWidgetList{m_interconnect, m_localRate, m_network, m_rate, m_latency})
        control->setEnabled(!usesAllreduceTable(scenario));
}

void ExploreControls::showWorkload() {
    const Scenario& scenario = setup().scenario;
    const int workload = workloadIndex(scenario);
    m_workload->setItemText(
        0, workload >= 0 ? tr("Reset to the scenario") : tr("Model: %1").arg(modelText(scenario)));
    m_workload->setCurrentIndex(workload + 1);
    const std::optional<TransformerSettings>& transformer = scenario.model.transformer;
    const GpuPreset* gpu = gpuPresetOf(scenario.cluster);
    m_gpu->setCurrentIndex(gpu ? int(gpu - gpuPresets().data()) + 1 : 0);
    m_gpu->setVisible(transformer || gpu);
    m_sequence->setValue(transformer ? transformer->sequence : 1);
    m_sequence->setVisible(transformer.has_value());
    for (QWidget* control : QWidgetList{m_halfPrecision, m_size, m_compute})
        control->setVisible(!transformer);
    m_halfPrecision->setChecked(scenario.cluster.gradientBits == 16);
    const bool splits = splitsModel(scenario.architecture.kind); // sizes follow from the layers
    m_halfPrecision->setEnabled(m_halfPrecision->isChecked()
        || (scenario.architecture.compression == Compression::None && !splits));
    m_size->setEnabled(!splits);
    m_batch->setValue(scenario.training.batch);
    m_size->setValue(gradientBytes(scenario));
    m_compute->setValue(setup().measuredSeconds);
    m_samples->setValue(double(assumedSampleCount(m_requested.scenario)));
    const auto slow = slowFactorOf(scenario);
    m_slow->setValue(slow.value_or(1));
    m_slow->setToolTip(slow
            ? tr("Slows one worker down by this factor. At × 1 there is no straggler.")
            : tr("Current stragglers: %1. Moving the slider replaces them with one straggler.")
                  .arg(stragglerText(scenario)));
}

} // namespace ringside
