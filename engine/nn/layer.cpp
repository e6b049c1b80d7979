// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/nn/layer.h"

#include "engine/nn/layer_api.h"

#include <algorithm>
#include <stdexcept>

namespace ringside::nn {

namespace {

void requireSize(std::span<const float> values, int rows, int columns) {
    if (std::ssize(values) != std::int64_t{rows} * columns)
        throw std::invalid_argument("the size of an array does not match its layer");
}

RingsideLayer checkedLayer(const LinearLayer& layer, std::span<const float> input) {
    const auto samples = static_cast<int>(std::ssize(input) / layer.inputs);
    requireSize(input, samples, layer.inputs);
    requireSize(layer.weights, layer.outputs, layer.inputs + (layer.hasBias ? 1 : 0));
    return {layer.inputs, layer.outputs, samples, layer.hasBias ? 1 : 0};
}

} // namespace

std::vector<float> LinearLayer::forward(std::span<const float> input) const {
    const RingsideLayer layer = checkedLayer(*this, input);
    std::vector<float> output(static_cast<std::size_t>(layer.samples) * outputs);
    ringsideLayerForward(layer, weights.data(), input.data(), output.data());
    return output;
}

void LinearLayer::activate(std::span<float> values) const {
    ringsideLayerActivate(static_cast<std::int32_t>(activation), values.data(),
        static_cast<std::int32_t>(values.size()));
}

std::vector<float> LinearLayer::inputGradient(
    std::span<const float> input, std::span<const float> errors) const {
    const RingsideLayer layer = checkedLayer(*this, input);
    requireSize(errors, layer.samples, outputs);
    std::vector<float> result(input.size());
    ringsideLayerInputGradient(layer, static_cast<std::int32_t>(activation), weights.data(),
        input.data(), errors.data(), result.data());
    return result;
}

void LinearLayer::addWeightGradient(
    std::span<const float> input, std::span<const float> errors, std::span<float> gradient) const {
    const RingsideLayer layer = checkedLayer(*this, input);
    requireSize(errors, layer.samples, outputs);
    requireSize(gradient, outputs, inputs + layer.hasBias);
    ringsideLayerAddWeightGradient(layer, input.data(), errors.data(), gradient.data());
}

double LinearLayer::toErrors(
    Loss loss, const Batch& samples, int batchSize, std::span<float> output) const {
    requireSize(output, samples.size, outputs);
    const bool hasTargets = loss == Loss::MeanSquaredError && !samples.targets.empty();
    const auto isClass = [&](std::int32_t label) { return label >= 0 && label < outputs; };
    if (hasTargets)
        requireSize(samples.targets, samples.size, outputs);
    else if (std::ssize(samples.labels) != samples.size
        || !std::ranges::all_of(samples.labels, isClass))
        throw std::invalid_argument("every sample needs a class label within the output layer");
    return ringsideLayerLoss({inputs, outputs, samples.size, 0}, static_cast<std::int32_t>(loss),
        samples.labels.data(), hasTargets ? samples.targets.data() : nullptr, batchSize,
        output.data());
}

} // namespace ringside::nn
