// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/data/dataset.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/workload.h"

namespace ringside {

namespace {

std::string sourceName(const DataSettings& data) {
    switch (data.source) {
    case DataSource::FashionMini:
        return "fashion-mini";
    case DataSource::FashionMnist:
        return "fashion-mnist";
    case DataSource::Hyperplane:
        return "hyperplane";
    case DataSource::Spiral:
        return "spiral";
    case DataSource::Idx:
    case DataSource::Csv:
        break;
    }
    return data.path;
}

} // namespace

std::vector<Fault> checkAgainstModel(const Dataset& part, const Scenario& scenario) {
    std::vector<Fault> faults;
    const std::string source = sourceName(scenario.data);
    const std::vector<int>& layers = scenario.model.layers;
    const DataSource kind = scenario.data.source;
    const bool images = kind == DataSource::FashionMini || kind == DataSource::FashionMnist
        || kind == DataSource::Idx;
    if (layers.empty())
        return faults; // validate() speaks about that
    const int outputs = part.outputs > 0 ? part.outputs : part.classes;
    std::string fitting = '[' + std::to_string(part.features);
    for (std::size_t i = 1; i + 1 < layers.size(); ++i)
        fitting += ", " + std::to_string(layers[i]);
    fitting += ", " + std::to_string(outputs) + ']';
    if (layers.front() != part.features)
        faults.push_back({"model.layers",
            "the first layer has " + std::to_string(layers.front()) + " inputs, but the "
                + (images ? "images of " : "samples of ") + source + " have "
                + std::to_string(part.features) + (images ? " pixels" : " values") + "; use "
                + fitting});
    if (layers.back() != outputs)
        faults.push_back({"model.layers",
            "the last layer has " + std::to_string(layers.back()) + " outputs, but " + source
                + " has " + std::to_string(outputs)
                + (part.outputs > 0 ? " target per sample" : " classes") + "; use " + fitting});
    return faults;
}

std::int64_t trainingSamples(const Scenario& scenario) {
    const auto known = knownSampleCount(scenario);
    return known ? *known : loadData(scenario, Part::Train)->samples;
}

void requireTrainable(const Scenario& scenario) {
    requireCapability(scenario, Capability::Training);
}

void requireOneStep(const Scenario& scenario, std::int64_t samples) {
    if (stepsPerEpoch(scenario, samples) >= 1)
        return;
    const std::string replicas = splitsModel(scenario.architecture.kind) ? "replicas" : "workers";
    const int batches = scenario.training.accumulationSteps;
    throw ScenarioError("training.batch",
        std::to_string(replicaCount(scenario)) + ' ' + replicas + " with batch size "
            + std::to_string(scenario.training.batch)
            + (batches > 1 ? " and " + std::to_string(batches) + " accumulated batches" : "")
            + " need " + std::to_string(globalBatch(scenario)) + " samples per step, but "
            + sourceName(scenario.data) + " has " + std::to_string(samples)
            + (scenario.data.source == DataSource::Csv ? " after holding out the test samples" : "")
            + "; use a smaller batch or fewer " + replicas);
}

} // namespace ringside
