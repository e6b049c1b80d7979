// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/setup/model_list.h"

#include "engine/scenario/adaptation/model_adaptation.h"
#include "engine/scenario/cluster/compute_times.h"
#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/presets/gpus.h"
#include "engine/scenario/presets/transformer_presets.h"
#include "engine/scenario/presets/workload_presets.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

std::vector<std::vector<int>> shallowLayers(const Scenario& scenario) {
    const DataSource source = scenario.data.source;
    if (source == DataSource::FashionMini)
        return {{196, 32, 10}, {196, 64, 10}, {196, 256, 64, 10}};
    if (source == DataSource::FashionMnist || source == DataSource::Idx)
        return {{784, 64, 10}, {784, 128, 10}, {784, 256, 64, 10}};
    const int inputs = scenario.model.layers.front(), outputs = scenario.model.layers.back();
    return {{inputs, outputs}, {inputs, 32, outputs}, {inputs, 64, 64, outputs}};
}

/// `next` with the workers, GPU, global batch and network that the user has set in `own`, if it can
/// run with them.
ScenarioRequest withChosenCluster(const ScenarioRequest& next, const ScenarioRequest& own) {
    const ClusterSettings &chosen = own.scenario().cluster, &usual = own.origin().cluster;
    const auto ifValid = [](const ScenarioRequest& changed, const ScenarioRequest& otherwise) {
        return changed.adapted().errors.empty() ? changed : otherwise;
    };
    ScenarioRequest result = next;
    Scenario values = next.scenario();
    if (own.isEdited("cluster.workers")) {
        values.cluster.workers = chosen.workers;
        result = ifValid(next.withValues(values, {"cluster.workers"}), next);
    }
    if (values.model.transformer && own.scenario().model.transformer) {
        if (const GpuPreset* gpu = gpuPresetOf(chosen);
            gpu && (gpu != gpuPresetOf(usual) || own.isEdited("cluster.gpu.flops")))
            result = ifValid(
                result.withValues(withGpu(result.scenario(), *gpu), {"cluster.gpu.flops"}), result);
        result = ifValid(result.withGlobalBatch(own.fixedGlobalBatch()), result);
    }
    constexpr const char* networkPath = "cluster.between_racks.bandwidth_bits_per_s";
    if (networkSpeed(chosen) == networkSpeed(usual) && !own.isEdited(networkPath))
        return result;
    values = result.scenario();
    setNetworkSpeed(values.cluster, networkSpeed(chosen));
    return ifValid(result.withValues(values, {networkPath}), result);
}

} // namespace

ModelList::ModelList(const ScenarioRequest& request)
    : m_request(request)
    , m_mlp(request.lastMlp()) {
    addMlps();
    addWorkloads();
}

void ModelList::addMlps() {
    const Scenario &own = m_mlp.scenario(), &origin = m_mlp.origin();
    std::vector<std::vector<int>> all = shallowLayers(own);
    Scenario shallow = own; // so that the entry does not depend on the present width
    shallow.model.layers = all.front();
    const std::vector<int> deep = deepLayers(shallow);
    all.push_back(deep);
    for (const Scenario* known : {&origin, &own})
        if (known->data.source == own.data.source
            && std::ranges::count(all, known->model.layers) == 0)
            all.push_back(known->model.layers);
    for (const std::vector<int>& layers : all) {
        if (layers == own.model.layers)
            m_current = m_choices.size();
        if (layers == deep)
            m_choices.push_back(
                {QCoreApplication::translate("Choices", "MLP, %1 layers").arg(deep.size() - 1),
                    [deep, layers = all.front()](Scenario& scenario) {
                        if (deepLayers(scenario) != deep)
                            scenario = withScaledModel(scenario, layers);
                        scenario = withDeepModel(scenario);
                    },
                    layersText(deep)});
        else
            m_choices.push_back(
                {QStringLiteral("MLP ") + layersText(layers), [layers](Scenario& scenario) {
                     if (scenario.model.layers != layers)
                         scenario.architecture.units = {}; // they describe the other model
                     scenario = withScaledModel(scenario, layers);
                 }});
    }
    m_mlpCount = m_choices.size();
}

void ModelList::addWorkloads() {
    const Scenario& own = m_request.scenario();
    const auto add = [this](const auto& preset, auto scenarioOf, bool isOwn) {
        if (isOwn)
            m_current = m_choices.size();
        m_choices.push_back({QString::fromUtf8(preset.name),
            [&preset, scenarioOf](Scenario& scenario) { scenario = scenarioOf(preset); },
            QCoreApplication::translate("Catalog", std::string(preset.source).c_str())});
    };
    for (const WorkloadPreset& preset : workloadPresets())
        if (preset.transformer.empty())
            add(preset, workloadScenario, workloadPresetOf(own) == &preset);
    const std::optional<TransformerSettings>& transformer = own.model.transformer;
    for (const TransformerPreset& preset : transformerPresets())
        add(preset, transformerScenario,
            transformer && transformerPresetOf(*transformer) == &preset);
    if (m_current < m_mlpCount && m_mlp != m_request) {
        m_current = m_choices.size();
        m_choices.push_back({modelText(own), [](Scenario&) { }});
    }
}

ScenarioRequest ModelList::choose(int index, int maxWorkers) const {
    const auto chosen = static_cast<std::size_t>(index);
    if (chosen == m_current || chosen >= m_choices.size())
        return m_request;
    const Scenario shown = m_mlp.adapted().scenario;
    Scenario edited = shown;
    m_choices[chosen].apply(edited);
    if (chosen < m_mlpCount)
        return m_mlp.withEdit(shown, edited);
    if (edited.cluster.workers > maxWorkers)
        edited = ScenarioRequest(edited).withWorkers(maxWorkers).adapted().scenario;
    const ScenarioRequest next = m_request.followedBy(ScenarioRequest(edited));
    const Scenario& origin = m_request.origin();
    return workloadPresetOf(origin) || origin.model.transformer ? withChosenCluster(next, m_request)
                                                                : next;
}

} // namespace ringside
