// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/step_gradient.h"

#include <cmath>
#include <utility>

namespace ringside {

StepGradient::StepGradient(const Scenario& scenario, const nn::Shape& shape,
    std::shared_ptr<const Dataset> train, Rank rank)
    : m_train(std::move(train))
    , m_rank(rank)
    , m_batchSize(scenario.training.batch)
    , m_batches(scenario.training.accumulationSteps)
    , m_network(shape, m_batchSize)
    , m_sampler(m_train->samples, replicaCount(scenario), m_batchSize * m_batches, scenario.seed) {
    if (scenario.data.deal == Deal::ByClass)
        m_sampler.dealByClass(m_train->labels);
    for (auto last = shape.layers.begin(); last != shape.layers.end(); ++last)
        m_firstParameters.push_back(
            static_cast<std::size_t>(parameterCount({shape.layers.begin(), last + 1})));
}

void StepGradient::begin(Step step) {
    m_step = step;
    m_batch = 0;
    m_forwardTo = 0;
    m_backwardTo = layers();
    m_earlierLoss = 0;
    m_finite = true;
}

void StepGradient::computeAll(std::span<const float> weights, std::span<float> gradient) {
    for (int batch = 0; batch + 1 < m_batches; ++batch) {
        gather(batch);
        m_earlierLoss += static_cast<double>(m_network.gradient(weights, gathered(), gradient));
        accumulate(batch, gradient);
    }
    gather(m_batches - 1);
    setLoss(m_network.gradient(weights, gathered(), gradient));
    finishLayers(0, layers(), gradient);
}

void StepGradient::advance(
    const Passes& passes, std::span<const float> weights, std::span<float> gradient) {
    while (m_batch < passes.batch) {
        advanceBatch({layers(), 0, m_batch}, weights, gradient);
        accumulate(m_batch++, gradient);
        m_forwardTo = 0;
        m_backwardTo = layers();
    }
    advanceBatch(passes, weights, gradient);
}

void StepGradient::advanceBatch(
    const Passes& passes, std::span<const float> weights, std::span<float> gradient) {
    const bool isLast = m_batch + 1 == m_batches;
    if (m_forwardTo == 0)
        gather(m_batch);
    const bool reachesLoss = m_forwardTo < layers() && passes.forwardTo == layers();
    for (; m_forwardTo < passes.forwardTo; ++m_forwardTo)
        m_network.forward(weights, gathered(), m_forwardTo);
    if (reachesLoss && isLast)
        setLoss(m_network.loss(gathered()));
    else if (reachesLoss)
        m_earlierLoss += static_cast<double>(m_network.loss(gathered()));
    while (m_backwardTo > passes.backwardTo) {
        m_network.backward(weights, gathered(), --m_backwardTo, gradient);
        if (isLast)
            finishLayers(m_backwardTo, m_backwardTo + 1, gradient);
    }
}

void StepGradient::gather(int batch) {
    const auto size = static_cast<std::size_t>(m_batchSize);
    m_train->gather(
        m_sampler.batch(m_step, m_rank).subspan(static_cast<std::size_t>(batch) * size, size),
        m_rows);
}

nn::Batch StepGradient::gathered() const {
    return {m_batchSize, m_rows.inputs, m_rows.labels, m_rows.targets};
}

void StepGradient::accumulate(int batch, std::span<const float> gradient) {
    if (batch == 0)
        m_earlierSum.assign(gradient.begin(), gradient.end());
    else
        nn::add(m_earlierSum, gradient);
}

void StepGradient::setLoss(float ofLastBatch) {
    m_loss = static_cast<float>((m_earlierLoss + static_cast<double>(ofLastBatch)) / m_batches);
    m_finite = std::isfinite(m_loss);
}

/// Turns these layers' gradient of the last batch into the mean of all batches.
void StepGradient::finishLayers(int first, int end, std::span<float> gradient) {
    const std::size_t offset = m_firstParameters[static_cast<std::size_t>(first)];
    const std::span<float> values
        = gradient.subspan(offset, m_firstParameters[static_cast<std::size_t>(end)] - offset);
    if (m_batches > 1)
        for (std::size_t i = 0; i < values.size(); ++i)
            values[i] = (m_earlierSum[offset + i] + values[i]) / static_cast<float>(m_batches);
    m_finite = m_finite && nn::allFinite(values);
}

} // namespace ringside
