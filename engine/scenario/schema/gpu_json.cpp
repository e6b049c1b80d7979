// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/gpu_json.h"

#include "engine/scenario/presets/cluster_links.h"
#include "engine/scenario/presets/gpus.h"
#include "engine/scenario/schema/field_values.h"

#include <numeric>

namespace ringside {

namespace {

/// Null if cluster.gpu names no preset. Throws ScenarioError for an unknown one.
const GpuPreset* replaceGpuName(nlohmann::json& scenario) {
    if (!scenario.contains("cluster") || !scenario["cluster"].contains("gpu"))
        return nullptr;
    nlohmann::json& gpu = scenario["cluster"]["gpu"];
    nlohmann::json own = gpu.is_string() ? nlohmann::json{{"preset", gpu}} : gpu;
    if (!own.contains("preset") || !own["preset"].is_string())
        return nullptr;
    gpu = nullptr;
    const GpuPreset& preset = gpuNamed(own["preset"].get<std::string>().substr(0, 80));
    own.erase("preset");
    gpu = jsonOf(preset.device);
    gpu.update(own);
    return &preset;
}

bool hasOwnTransformerGpu(const nlohmann::json& scenario) {
    const auto hasObject = [&](const char* section, const char* key) {
        return scenario.contains(section) && scenario[section].contains(key)
            && scenario[section][key].is_object();
    };
    return hasObject("model", "transformer") && hasObject("cluster", "gpu");
}

nlohmann::json linkJson(const LinkPreset& link) {
    return {
        {"bandwidth_bits_per_s", link.speed.bandwidthBitsPerS}, {"latency_s", link.speed.latencyS}};
}

} // namespace

void expandGpuPreset(nlohmann::json& scenario, std::vector<Fault>& errors) {
    const GpuPreset* preset = nullptr;
    try {
        preset = replaceGpuName(scenario);
    } catch (const ScenarioError& error) {
        errors.push_back({"cluster.gpu", error.faults().front().sentence});
    }
    if (!(preset || hasOwnTransformerGpu(scenario))
        || scenario["cluster"].contains("bandwidth_bits_per_s")
        || scenario["cluster"].contains("racks"))
        return;
    nlohmann::json cluster
        = linkJson(interconnectNamed(preset ? preset->interconnect : "nvlink-a100"));
    const nlohmann::json workers = scenario["cluster"].value("workers", nlohmann::json());
    const bool fillsNodes = preset || !workers.is_number_integer() || workers <= usualGpusPerNode;
    cluster["gpus_per_node"]
        = fillsNodes ? usualGpusPerNode : std::gcd(workers.get<int>(), usualGpusPerNode);
    cluster["between_racks"] = linkJson(networkNamed("infiniband-8x400"));
    cluster.update(scenario["cluster"], true);
    scenario["cluster"] = std::move(cluster);
}

void assignGpuPreset(nlohmann::json& scenario) {
    const GpuPreset* preset = replaceGpuName(scenario);
    if (preset && !scenario["cluster"]["gpus_per_node"].is_null())
        scenario["cluster"].update(linkJson(interconnectNamed(preset->interconnect)));
}

} // namespace ringside
