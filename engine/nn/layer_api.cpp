// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/nn/layer_api.h"

#include "engine/nn/kernels.h"

#include <algorithm>

namespace nn = ringside::nn;

// Every result is computed in an aligned array and then copied; see kernels.h.

namespace {
Eigen::ArrayXf alignedCopy(const float* values, Eigen::Index count) {
    return Eigen::Map<const Eigen::ArrayXf>(values, count);
}
} // namespace

void ringsideLayerForward(
    RingsideLayer layer, const float* weights, const float* input, float* output) {
    const nn::ConstMatrixView matrix(weights, layer.outputs, layer.inputs);
    Eigen::ArrayXf result(Eigen::Index{layer.samples} * layer.outputs);
    nn::MatrixView(result.data(), layer.samples, layer.outputs).noalias()
        = nn::ConstMatrixView(input, layer.samples, layer.inputs) * matrix.transpose();
    if (layer.hasBias != 0)
        nn::addBiases(result.data(), weights + matrix.size(), layer.samples, layer.outputs);
    std::copy_n(result.data(), result.size(), output);
}

void ringsideLayerActivate(std::int32_t activation, float* values, std::int32_t count) {
    Eigen::ArrayXf result = alignedCopy(values, count);
    nn::applyActivation(static_cast<nn::Activation>(activation), result, count);
    std::copy_n(result.data(), count, values);
}

void ringsideLayerInputGradient(RingsideLayer layer, std::int32_t activation, const float* weights,
    const float* input, const float* errors, float* inputErrors) {
    const int count = layer.samples * layer.inputs;
    Eigen::ArrayXf result(count);
    nn::MatrixView(result.data(), layer.samples, layer.inputs).noalias()
        = nn::ConstMatrixView(errors, layer.samples, layer.outputs)
        * nn::ConstMatrixView(weights, layer.outputs, layer.inputs);
    nn::multiplyByDerivative(
        static_cast<nn::Activation>(activation), alignedCopy(input, count), result, count);
    std::copy_n(result.data(), count, inputErrors);
}

void ringsideLayerAddWeightGradient(
    RingsideLayer layer, const float* input, const float* errors, float* gradient) {
    Eigen::ArrayXf result(Eigen::Index{layer.outputs} * layer.inputs);
    nn::MatrixView(result.data(), layer.outputs, layer.inputs).noalias()
        = nn::ConstMatrixView(errors, layer.samples, layer.outputs).transpose()
        * nn::ConstMatrixView(input, layer.samples, layer.inputs);
    Eigen::Map<Eigen::ArrayXf>(gradient, result.size()) += result;
    if (layer.hasBias != 0)
        nn::addRows(errors, gradient + result.size(), layer.samples, layer.outputs);
}

double ringsideLayerLoss(RingsideLayer layer, std::int32_t loss, const std::int32_t* labels,
    const float* targets, std::int32_t batch, float* outputs) {
    Eigen::ArrayXf errors(Eigen::Index{layer.samples} * layer.outputs);
    const double sum = nn::lossAndErrors(static_cast<nn::Loss>(loss),
        {outputs, labels, targets, layer.samples, layer.outputs, batch}, errors);
    std::copy_n(errors.data(), errors.size(), outputs);
    return sum;
}
