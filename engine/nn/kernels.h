// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/nn/mlp.h"

#include <Eigen/Core>

#include <cstdint>

/// The arithmetic that the whole network and single layers share. Compiled only into the shared
/// library. Matrices are row-major, with one sample per row. Eigen's vectorized functions get
/// aligned arrays, so that their results do not depend on a buffer's address.
namespace ringside::nn {

using Matrix = Eigen::Matrix<float, Eigen::Dynamic, Eigen::Dynamic, Eigen::RowMajor>;
using MatrixView = Eigen::Map<Matrix>;
using ConstMatrixView = Eigen::Map<const Matrix>;

void addBiases(float* __restrict values, const float* __restrict biases, int rows, int columns);
/// Adds the rows of `values` to `sums`, in order.
void addRows(const float* __restrict values, float* __restrict sums, int rows, int columns);
void applyActivation(Activation, Eigen::ArrayXf& values, int count);
/// `values` are the activation's outputs.
void multiplyByDerivative(
    Activation, const Eigen::ArrayXf& values, Eigen::ArrayXf& errors, int count);

struct LossInput {
    const float* outputs; ///< [size x width]
    const std::int32_t* labels;
    const float* targets; ///< null: the one-hot labels
    int size, width;
    int batch; ///< the loss is a mean over this many samples
};
/// Returns the summed loss, and writes the gradient of the mean loss to `errors`.
double lossAndErrors(Loss, const LossInput&, Eigen::ArrayXf& errors);

} // namespace ringside::nn
