// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/nn/kernels.h"

#include <algorithm>
#include <cmath>

namespace ringside::nn {

namespace {

double softmaxLoss(const LossInput& in, Eigen::ArrayXf& result) {
    const auto batch = static_cast<float>(in.batch);
    float* errors = result.data();
    double loss = 0;
    for (int row = 0; row < in.size; ++row) {
        const float* score = in.outputs + static_cast<std::ptrdiff_t>(row) * in.width;
        float* error = errors + static_cast<std::ptrdiff_t>(row) * in.width;
        const float largest = *std::max_element(score, score + in.width);
        for (int k = 0; k < in.width; ++k)
            error[k] = score[k] - largest;
        loss -= error[in.labels[row]];
    }
    auto exponentials = result.head(static_cast<Eigen::Index>(in.size) * in.width);
    exponentials = exponentials.exp();
    for (int row = 0; row < in.size; ++row, errors += in.width) {
        float sum = 0;
        for (int k = 0; k < in.width; ++k)
            sum += errors[k];
        loss += std::log(sum);
        const float factor = 1.0F / (sum * batch);
        for (int k = 0; k < in.width; ++k)
            errors[k] *= factor;
        errors[in.labels[row]] -= 1.0F / batch;
    }
    return loss;
}

double squaredLoss(const LossInput& in, Eigen::ArrayXf& errors) {
    double loss = 0;
    for (int i = 0; i < in.size * in.width; ++i) {
        const bool hot = !in.targets && in.labels[i / in.width] == i % in.width;
        const float target = in.targets ? in.targets[i] : (hot ? 1.0F : 0.0F);
        const float difference = in.outputs[i] - target;
        loss += 0.5 * difference * difference;
        errors[i] = difference / static_cast<float>(in.batch);
    }
    return loss;
}

} // namespace

// Plain loops instead of Eigen's reductions and broadcasts, which peel by the alignment of the
// caller's buffers and would change the order of the sums.
void addBiases(float* __restrict values, const float* __restrict biases, int rows, int columns) {
    for (int row = 0; row < rows; ++row, values += columns)
        for (int column = 0; column < columns; ++column)
            values[column] += biases[column];
}

void addRows(const float* __restrict values, float* __restrict sums, int rows, int columns) {
    for (int row = 0; row < rows; ++row, values += columns)
        for (int column = 0; column < columns; ++column)
            sums[column] += values[column];
}

void applyActivation(Activation activation, Eigen::ArrayXf& values, int count) {
    auto part = values.head(count);
    switch (activation) {
    case Activation::Relu: // written so that a NaN stays one
        for (float& value : part)
            value = 0.0F > value ? 0.0F : value;
        break;
    case Activation::Sigmoid:
        part = part.logistic();
        break;
    case Activation::Tanh:
        part = part.tanh();
        break;
    }
}

void multiplyByDerivative(
    Activation activation, const Eigen::ArrayXf& values, Eigen::ArrayXf& errors, int count) {
    const auto outputs = values.head(count);
    auto part = errors.head(count);
    switch (activation) {
    case Activation::Relu:
        part = (outputs > 0.0F).select(part, 0.0F);
        break;
    case Activation::Sigmoid:
        part *= outputs * (1.0F - outputs);
        break;
    case Activation::Tanh:
        part *= 1.0F - outputs.square();
        break;
    }
}

double lossAndErrors(Loss loss, const LossInput& input, Eigen::ArrayXf& errors) {
    return loss == Loss::Softmax ? softmaxLoss(input, errors) : squaredLoss(input, errors);
}

} // namespace ringside::nn
