// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/transformer/transformer.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/schema/synonyms.h"

#include <algorithm>
#include <cmath>

namespace ringside {

TransformerShape::TransformerShape(const TransformerSettings& model)
    : keyValueHeads(model.keyValueHeads.value_or(model.heads))
    , hidden(model.hidden)
    , query(model.headWidth ? 1.0 * *model.headWidth * model.heads : hidden)
    , keyValue(query * keyValueHeads / std::max(1, model.heads))
    , ffn(model.ffn ? *model.ffn : 4 * hidden)
    , ffnMatrices(model.gated ? 3 : 2) { }

std::int64_t parameterCount(const TransformerSettings& model) {
    const TransformerShape shape(model);
    const double norm = (model.biases == Biases::All ? 2 : 1) * shape.hidden;
    double layer = shape.layerWeights() + 2 * norm;
    if (model.biases != Biases::None)
        layer += shape.query + 2 * shape.keyValue;
    if (model.biases == Biases::All)
        layer += 2 * shape.hidden + (shape.ffnMatrices - 1) * shape.ffn;
    const double embeddings = (model.tied ? 1.0 : 2.0) * model.vocabulary + model.positions;
    return std::llround(model.layers * layer + embeddings * shape.hidden + norm);
}

std::int64_t modelParameters(const Scenario& scenario) {
    const ModelSettings& model = scenario.model;
    return model.transformer ? parameterCount(*model.transformer) : parameterCount(model.layers);
}

int layerCount(const Scenario& scenario) {
    const ModelSettings& model = scenario.model;
    return model.transformer ? model.transformer->layers
                             : static_cast<int>(model.layers.size()) - 1;
}

int zeroStageOf(const Scenario& scenario) {
    const ArchitectureKind kind = scenario.architecture.kind;
    const bool shards = shardsState(kind) || (scenario.model.transformer && splitsModel(kind));
    return shards ? scenario.architecture.zeroStage : 0;
}

int microbatchSizeOf(const Scenario& scenario) {
    const ArchitectureSettings& settings = scenario.architecture;
    const int parts = hasFeature(settings.kind, HasStages) ? settings.microbatches : 1;
    return std::max(1, scenario.training.batch / std::max(1, parts));
}

void setMicrobatches(Scenario& scenario, int size, int count) {
    const bool hasStages = hasFeature(scenario.architecture.kind, HasStages);
    scenario.training.batch = hasStages ? size * count : size;
    scenario.training.accumulationSteps = hasStages ? 1 : count;
    if (hasStages)
        scenario.architecture.microbatches = count;
}

ComputeSettings unusedCompute() {
    return {.kind = ComputeKind::PerSample, .seconds = 1};
}

Scenario withTransformerDefaults(Scenario scenario) {
    constexpr std::int64_t assumedSequences = 100'000'000;
    constexpr Step simulatedSteps = 2;
    if (!scenario.model.transformer)
        return scenario;
    if (scenario.cluster.compute.kind == ComputeKind::Measured)
        scenario.cluster.compute = unusedCompute();
    if (!scenario.data.samples) {
        scenario.data.samples = assumedSequences;
        scenario.training.steps = scenario.training.steps.value_or(simulatedSteps);
    }
    if (scenario.training.optimizer == Optimizer::Sgd)
        scenario.training.optimizer = Optimizer::AdamW;
    return scenario;
}

bool appliesToTransformers(std::string_view path) {
    if (path.starts_with("model."))
        return path.starts_with("model.transformer");
    if (path.starts_with("training."))
        return isListedIn(
            path.substr(path.find('.') + 1), "batch accumulation_steps epochs steps recompute");
    if (path.starts_with("data."))
        return path == "data.samples";
    return !path.starts_with("cluster.compute") && !path.starts_with("cluster.gradient_")
        && !isListedIn(path,
            "cluster.allreduce_table architecture.buckets architecture.bucket_bytes "
            "architecture.units architecture.layer_times architecture.reshard_after_forward "
            "architecture.compression");
}

std::string parameterText(std::int64_t count) {
    const bool billions = count >= 999'500'000;
    const double value = static_cast<double>(count) / (billions ? 1e9 : 1e6);
    return fixedText(value, value < 10 ? 2 : value < 100 ? 1 : 0) + (billions ? "B" : "M");
}

} // namespace ringside
