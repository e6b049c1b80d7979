// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/optimizer.h"

#include "engine/nn/mlp.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {
/// A float represents every integer below this.
constexpr Step stepCountBase = Step{1} << 24;
} // namespace

void applyUpdate(const TrainingSettings& training, const OptimizerStep& step,
    std::span<const float> gradientSum, std::span<float> weights, std::span<float> state) {
    const float scale = 1.0F / static_cast<float>(step.divisor);
    if (training.optimizer == Optimizer::Sgd)
        return nn::sgdStep(weights, gradientSum, scale, state,
            {static_cast<float>(step.learningRate), static_cast<float>(training.momentum),
                static_cast<float>(training.weightDecay)});
    nn::adamStep(weights, gradientSum, scale, state,
        {.learningRate = step.learningRate,
            .beta1 = training.adamBeta1,
            .beta2 = training.adamBeta2,
            .epsilon = training.adamEpsilon,
            .weightDecay = training.weightDecay,
            .decoupledDecay = training.optimizer == Optimizer::AdamW,
            .step = step.index + 1});
}

std::size_t serializedStateSize(const TrainingSettings& training, std::int64_t parameters) {
    return static_cast<std::size_t>(parameters * optimizerSlots(training))
        + (training.optimizer == Optimizer::Sgd ? 0 : stepCountFloats);
}

Step serializedStepCount(std::span<const float> state) {
    const auto digit = [](float value) { // a damaged file may hold any number
        return value >= 0 && value < stepCountBase ? static_cast<Step>(std::lround(value))
                                                   : Step{0};
    };
    const auto digits = state.last<stepCountFloats>();
    return digit(digits[0]) * stepCountBase + digit(digits[1]);
}

OptimizerState::OptimizerState(
    const TrainingSettings& training, std::vector<float> values, Step updates)
    : m_training(&training)
    , m_values(std::move(values)) {
    if (countsSteps())
        m_values.resize(m_values.size() + stepCountFloats);
    setUpdates(updates);
}

bool OptimizerState::countsSteps() const {
    return m_training->optimizer != Optimizer::Sgd && !m_values.empty();
}

Step OptimizerState::updates() const {
    return countsSteps() ? serializedStepCount(m_values) : 0;
}

void OptimizerState::setUpdates(Step updates) {
    if (!countsSteps())
        return;
    const Step high = updates / stepCountBase, low = updates % stepCountBase;
    const auto digits = std::span(m_values).last<stepCountFloats>();
    digits[0] = static_cast<float>(high);
    digits[1] = static_cast<float>(low);
}

void OptimizerState::update(std::span<float> weights, std::span<const float> gradientSum,
    double learningRate, double divisor) {
    updatePart(0, weights, gradientSum, {learningRate, divisor, 0});
    setUpdates(updates() + 1);
}

void OptimizerState::updatePart(std::int64_t first, std::span<float> weights,
    std::span<const float> gradientSum, OptimizerStep step) {
    if (weights.empty())
        return;
    const auto perWeight = static_cast<std::size_t>(optimizerSlots(*m_training));
    step.index += updates();
    applyUpdate(*m_training, step, gradientSum, weights,
        std::span(m_values).subspan(
            static_cast<std::size_t>(first) * perWeight, weights.size() * perWeight));
}

void OptimizerState::reset() {
    std::ranges::fill(m_values, 0.0F);
}

std::span<const float> OptimizerState::values() const {
    return std::span(m_values).first(m_values.size() - (countsSteps() ? stepCountFloats : 0));
}

} // namespace ringside
