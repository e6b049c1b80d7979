// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/adaptation/learning_rates.h"

#include "engine/scenario/adaptation/model_adaptation.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr double usualSgdRate = 0.1;

/// Adam moves a weight by about its rate per step. With few inputs, weights must grow larger, and
/// the hyperplane's are the largest.
double usualAdamRate(const Scenario& scenario) {
    const DataSource source = scenario.data.source;
    if (source == DataSource::Hyperplane)
        return 0.03;
    return source == DataSource::Csv || source == DataSource::Spiral ? 0.01 : 0.001;
}

/// Momentum m multiplies the effective step by 1 / (1 - m). A threefold step remains stable.
double momentumRateFactor(const TrainingSettings& training) {
    return std::min(1.0, 3 * (1 - training.momentum));
}

double withOneDigit(double rate) {
    const double scale = std::pow(10, -std::floor(std::log10(rate)));
    return std::round(rate * scale) / scale;
}

/// The hyperplane's targets are not normalized.
double deepSgdRateLimit(const Scenario& scenario) {
    return scenario.data.source == DataSource::Hyperplane ? 0.002 : usualSgdRate;
}

} // namespace

std::string optimizerKey(const TrainingSettings& training) {
    return training.optimizer == Optimizer::Sgd
        ? "sgd " + std::to_string(std::lround(1e6 * training.momentum))
        : "adam";
}

bool needsSameRate(const TrainingSettings& a, const TrainingSettings& b) {
    return a.optimizer == Optimizer::Sgd && b.optimizer == Optimizer::Sgd
        && momentumRateFactor(a) == momentumRateFactor(b);
}

double usualLearningRate(const Scenario& scenario, const Scenario& origin) {
    const TrainingSettings &own = scenario.training, &first = origin.training;
    double rate = usualAdamRate(scenario);
    if (optimizerKey(own) == optimizerKey(first) || needsSameRate(own, first))
        rate = first.learningRate;
    else if (own.optimizer == Optimizer::Sgd)
        rate = withOneDigit(momentumRateFactor(own)
            * (first.optimizer == Optimizer::Sgd && first.learningRate > 0
                    ? first.learningRate / momentumRateFactor(first)
                    : usualSgdRate));
    return scenario.model.layers.size() > origin.model.layers.size() && isDeepModel(scenario)
        ? std::min(rate, deepModelRateLimit(scenario))
        : rate;
}

/// The limits were found by training the built-in scenarios.
double deepModelRateLimit(const Scenario& scenario) {
    constexpr double adamLimit = 0.004;
    return scenario.training.optimizer == Optimizer::Sgd
        ? withOneDigit(deepSgdRateLimit(scenario) * momentumRateFactor(scenario.training))
        : std::min(adamLimit, deepSgdRateLimit(scenario));
}

} // namespace ringside
