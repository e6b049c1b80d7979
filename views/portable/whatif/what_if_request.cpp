// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/whatif/what_if_request.h"

#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/workload.h"

#include <array>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>

namespace ringside {

WhatIfRequest::WhatIfRequest(const Setup& start)
    : m_start(start)
    , m_setup(start)
    , m_kind(start.scenario.architecture.kind) {
    keepModel();
}

void WhatIfRequest::keepModel() {
    using enum AdaptationReason;
    const Adaptation adaptation = adjustedSetup(m_setup, m_kind, m_edited).adaptation;
    m_modelValues = adaptation.scenario;
    m_modelAdjustments.clear();
    for (const Adjustment& adjustment : adaptation.adjustments)
        if (std::ranges::count(
                std::array{EqualStages, LayerPairs, EqualUnits, DeepModel}, adjustment.reason)
            > 0)
            m_modelAdjustments.push_back(adjustment);
}

AdjustedSetup WhatIfRequest::adjusted() const {
    if (!splitsModel(m_kind) && !shardsState(m_kind))
        return adjustedSetup(m_setup, m_kind, m_edited);
    Setup setup = m_setup;
    PathSet edited = m_edited;
    std::vector<Adjustment> kept;
    for (const Adjustment& adjustment : m_modelAdjustments)
        if (!m_edited.contains(adjustment.path)) {
            copySetting(adjustment.path, m_modelValues, setup.scenario);
            kept.push_back(adjustment);
        }
    edited.insert("model.layers");
    AdjustedSetup result = adjustedSetup(setup, m_kind, edited);
    std::vector<Adjustment>& all = result.adaptation.adjustments;
    if (result.setup.scenario.model.layers == setup.scenario.model.layers)
        all.insert(all.begin(), kept.begin(), kept.end());
    return result;
}

bool WhatIfRequest::operator==(const WhatIfRequest& other) const {
    return m_kind == other.m_kind && m_edited == other.m_edited
        && m_modelValues.model == other.m_modelValues.model
        && m_setup.measuredSeconds == other.m_setup.measuredSeconds
        && m_setup.scenario == other.m_setup.scenario;
}

WhatIfRequest WhatIfRequest::with(Slider slider, double value) const {
    WhatIfRequest next = *this;
    next.set(slider, value);
    return next;
}

WhatIfRequest WhatIfRequest::with(ArchitectureKind kind) const {
    WhatIfRequest next = *this;
    next.m_kind = kind;
    next.keepModel();
    return next;
}

WhatIfRequest WhatIfRequest::withEdit(const std::function<void(Scenario&)>& edit) const {
    WhatIfRequest next = *this;
    Scenario& scenario = next.m_setup.scenario;
    edit(scenario);
    const ComputeSettings& compute = scenario.cluster.compute;
    if (compute != m_setup.scenario.cluster.compute)
        next.m_setup.measuredSeconds = compute.seconds * scenario.training.batch;
    if (scenario.model.transformer != m_setup.scenario.model.transformer) {
        WhatIfRequest restarted(next.m_setup); // a transformer brings its own layout
        restarted.m_start = m_start;
        return restarted;
    }
    next.m_edited.merge(changedPaths(m_setup.scenario, scenario));
    if (scenario.model != m_setup.scenario.model)
        next.keepModel();
    return next;
}

WhatIfRequest WhatIfRequest::withGradientBits(int bits) const {
    WhatIfRequest next = *this;
    int& current = next.m_setup.scenario.cluster.gradientBits;
    const double bytes = gradientBytes(m_setup.scenario) * bits / current;
    current = bits;
    next.set(Slider::GradientSize, bytes);
    return next;
}

WhatIfRequest WhatIfRequest::withTopK(bool on) const {
    WhatIfRequest next = withEdit([on](Scenario& scenario) {
        scenario.architecture.compression = on ? Compression::TopK : Compression::None;
    });
    next.m_edited.erase("architecture.overlap");
    return next;
}

WhatIfRequest WhatIfRequest::withOverlap(bool on) const {
    WhatIfRequest next = *this;
    next.m_setup.scenario.architecture.overlap = on ? Overlap::WithinStep : Overlap::None;
    next.m_edited.insert("architecture.overlap");
    return next;
}

void WhatIfRequest::set(Slider slider, double value) {
    Scenario& scenario = m_setup.scenario;
    const SliderInfo& info = infoOf(slider);
    switch (slider) {
    case Slider::Bandwidth:
    case Slider::Latency:
        return setLink(slider, value);
    case Slider::ComputeTime:
        return setComputeSeconds(value);
    case Slider::Straggler:
        return setSlowdown(value);
    case Slider::GradientSize:
        setGradientBytes(value);
        break;
    case Slider::GpusPerNode:
        scenario = withGpusPerNode(scenario, static_cast<int>(value));
        break;
    case Slider::Batch: // twice the samples take twice the time
        m_setup.measuredSeconds
            = roundedToDigits(m_setup.measuredSeconds * value / scenario.training.batch, 12);
        scenario = withScaledBatch(scenario, static_cast<int>(value));
        break;
    default:
        setting(info.path)->set(
            scenario, info.isWhole ? nlohmann::json(std::llround(value)) : nlohmann::json(value));
    }
    m_edited.insert(info.path);
}

/// Differences between workers and steps keep their proportions.
void WhatIfRequest::setComputeSeconds(double seconds) {
    ComputeSettings& compute = m_setup.scenario.cluster.compute;
    if (compute.kind == ComputeKind::PerSample)
        compute.seconds = seconds / m_setup.scenario.training.batch;
    // The slider shows the time of the adjusted batch, which a split model multiplies.
    const double batchFactor = adjusted().adaptation.batchFactor;
    seconds /= batchFactor;
    if (compute.kind == ComputeKind::Measured || compute.kind == ComputeKind::Fixed)
        compute = {.kind = ComputeKind::Fixed, .seconds = seconds};
    else if (compute.kind == ComputeKind::PerSample)
        compute.seconds /= batchFactor;
    else
        multiplyTimes(compute, seconds / m_setup.measuredSeconds);
    m_setup.measuredSeconds = seconds;
}

/// `bytes` is the size as sent. Segments and tree chunks follow, as with a workload preset.
void WhatIfRequest::setGradientBytes(double bytes) {
    ClusterSettings& cluster = m_setup.scenario.cluster;
    const Scenario& start = m_start.scenario;
    const bool isOriginal
        = bytes == gradientBytes(start) && cluster.gradientBits == start.cluster.gradientBits;
    cluster.gradientBytes
        = isOriginal ? start.cluster.gradientBytes : bytes * 32 / cluster.gradientBits;
    cluster.segmentBytes = isOriginal ? start.cluster.segmentBytes : std::nullopt;
    m_setup.scenario.architecture.pieceBytes
        = isOriginal ? start.architecture.pieceBytes : treeChunkBytes(bytes);
}

/// Stragglers of other kinds stay.
void WhatIfRequest::setSlowdown(double factor) {
    constexpr Rank usualWorker = 3;
    std::vector<Straggler>& all = m_setup.scenario.cluster.stragglers;
    const std::vector<Straggler>& original = m_start.scenario.cluster.stragglers;
    auto fixed = std::ranges::find(all, StragglerKind::Fixed, &Straggler::kind);
    if (fixed == all.end()) {
        const auto earlier = std::ranges::find(original, StragglerKind::Fixed, &Straggler::kind);
        fixed = all.insert(
            all.begin(), {.worker = earlier == original.end() ? usualWorker : earlier->worker});
    }
    fixed->factor = factor;
    if (factor == 1 && fixed->delayS == 0)
        all.erase(fixed);
}

/// The link on screen may be that of racks that the architecture has added.
void WhatIfRequest::setLink(Slider slider, double value) {
    ClusterSettings& cluster = m_setup.scenario.cluster;
    const bool mayAddRacks = topologyOf(m_kind) == Topology::Racks && !hasTwoLinkLevels(cluster);
    const ClusterSettings shown = mayAddRacks ? adjusted().setup.scenario.cluster : cluster;
    LinkSpeed speed = networkSpeed(shown);
    (slider == Slider::Bandwidth ? speed.bandwidthBitsPerS : speed.latencyS) = value;
    if (hasTwoLinkLevels(shown) && !hasTwoLinkLevels(cluster))
        cluster.betweenRacks = {speed.bandwidthBitsPerS, speed.latencyS, shown.betweenRacks.shared};
    else
        setNetworkSpeed(cluster, speed);
    if (hasTwoLinkLevels(shown))
        m_edited.insert("cluster.between_racks");
}

} // namespace ringside
