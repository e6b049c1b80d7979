// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/presets/workload_presets.h"

#include "engine/scenario/partition/model_units.h"
#include "engine/scenario/presets/preset_lookup.h"
#include "engine/scenario/presets/transformer_presets.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/workload.h"

#include <algorithm>
#include <array>

namespace ringside {

namespace {

double float32Bytes(const WorkloadPreset& workload) {
    return 4 * static_cast<double>(workload.parameters);
}

ComputeSettings workloadCompute(const WorkloadPreset& workload) {
    return {.kind = ComputeKind::PerSample, .seconds = workload.secondsPerSample};
}

} // namespace

std::span<const WorkloadPreset> workloadPresets() {
    static constexpr std::array all{
        WorkloadPreset{"resnet-50", "ResNet-50", 25'557'032, 128, 2.759e-3, 1'281'167, 4,
            "Parameters: torchvision. Compute: 362.44 images/s on one V100, float32, batch 128 "
            "(github.com/Oneflow-Inc/DLPerf). Data: ImageNet (github.com/tensorflow/models). Equal "
            "buckets are assumed.",
            "V100 16 GB", 16},
        WorkloadPreset{"vgg-16", "VGG-16", 138'357'544, 64, 6.494e-3, 1'281'167, 8,
            "Parameters: torchvision. Compute: 154 images/s on one P100, batch 64 "
            "(github.com/tensorflow/tensorflow, benchmarks of 2017). Data: ImageNet "
            "(github.com/tensorflow/models). Equal buckets are assumed.",
            "P100 16 GB", 16},
        WorkloadPreset{"bert-large", "BERT-large", 330'000'000, 256, 1.724e-3, 25'000'000, 8,
            "Parameters and compute: 580 sequences/s of 128 tokens on one A100, mixed precision, "
            "batch 256 (github.com/NVIDIA/DeepLearningExamples). The data set size and equal "
            "buckets are assumed.",
            "A100 80 GB", 80},
        WorkloadPreset{"gpt-2", "GPT-2", 124'000'000, 12, 11.25e-3, 8'823'810, 8,
            "Parameters, 135 ms per step and OpenWebText's 9.04 billion tokens: "
            "github.com/karpathy/nanoGPT. One A100 and 12 sequences of 1024 tokens are inferred "
            "from its configuration. Equal buckets are assumed.",
            "A100 40 GB", 40, "gpt-2-transformer"},
        WorkloadPreset{"mpt-7b", "MPT-7B", 6'658'859'008, 6, 0.1924, 65'433'600, 8,
            "Parameters, 10,643 tokens/s per H100 (bfloat16, 6 sequences of 2048 tokens) and 134 "
            "billion training tokens: github.com/mosaicml/llm-foundry. The compute time includes "
            "FSDP communication between 8 GPUs. Equal buckets are assumed.",
            "H100 80 GB", 80, "mpt-7b-transformer"},
    };
    return all;
}

const WorkloadPreset& workloadNamed(std::string_view id) {
    return presetNamed(workloadPresets(), id, "workload");
}

Units equalUnits(int count) {
    Units units;
    units.listed.assign(static_cast<std::size_t>(count),
        {1.0 / count, forwardShare / count, (1 - forwardShare) / count});
    return units;
}

Scenario withWorkload(Scenario scenario, const WorkloadPreset& workload) {
    constexpr Step simulatedSteps = 5;
    scenario = withoutTransformer(std::move(scenario));
    if (workloadPresetOf(scenario) != &workload) {
        scenario.name = workload.id;
        scenario.notes.clear();
    }
    scenario.model = {};
    scenario.data = {.samples = workload.samples};
    scenario.training
        = {.batch = workload.batch, .steps = simulatedSteps, .epochBy = scenario.training.epochBy};
    scenario.cluster.emulate = true;
    scenario.cluster.gradientBytes = float32Bytes(workload);
    scenario.cluster.segmentBytes.reset();
    scenario.cluster.compute = workloadCompute(workload);
    scenario.architecture.placement = Placement::Even;
    scenario.architecture.buckets = {.equal = workload.parts};
    scenario.architecture.bucketBytes.reset();
    scenario.architecture.units = equalUnits(workload.parts);
    scenario.architecture.pieceBytes.reset();
    return scenario;
}

const WorkloadPreset* workloadPresetOf(const Scenario& scenario) {
    for (const WorkloadPreset& workload : workloadPresets())
        if (!supports(scenario, Capability::Training)
            && scenario.cluster.gradientBytes == float32Bytes(workload)
            && scenario.cluster.compute == workloadCompute(workload))
            return &workload;
    return nullptr;
}

Scenario workloadScenario(const WorkloadPreset& workload) {
    return scenarioFromJson(
        std::ranges::find(builtInScenarios(), workload.id, &BuiltInScenario::name)->text);
}

} // namespace ringside
