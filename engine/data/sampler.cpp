// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/random.h"
#include "engine/data/dataset.h"

#include <algorithm>
#include <limits>
#include <numeric>
#include <stdexcept>

namespace ringside {

Sampler::Sampler(std::int64_t samples, int workers, int batch, std::uint64_t seed)
    : m_samples(samples)
    , m_workers(workers)
    , m_batch(batch)
    , m_seed(seed) {
    if (workers < 1 || batch < 1 || samples > std::numeric_limits<std::uint32_t>::max())
        throw std::invalid_argument(
            "a sampler needs at least one worker, a positive batch size and at most 2^32 samples");
    m_stepsPerEpoch = samples / (std::int64_t{workers} * batch);
    if (m_stepsPerEpoch < 1)
        throw ScenarioError("training.batch",
            phrase("%1 workers with a batch size of %2 need more samples per step than the %3 "
                   "samples of the training set; use a smaller batch",
                {workers, batch, samples}));
}

std::span<const std::uint32_t> Sampler::batch(Step step, Rank rank) {
    if (step < 0 || rank < 0 || rank >= m_workers)
        throw std::invalid_argument("the step or worker index is out of range");
    const auto epoch = static_cast<Epoch>(step / m_stepsPerEpoch);
    // Asynchronous workers straddle the end of an epoch, so an even and an odd one are kept.
    Order& order = m_orders[epoch % m_orders.size()];
    if (order.epoch != epoch || order.rank != rank)
        order = {
            epoch, rank, m_byClass.empty() ? shuffledShare(epoch, rank) : shuffledRun(epoch, rank)};
    return std::span(order.samples).subspan(step % m_stepsPerEpoch * m_batch, m_batch);
}

void Sampler::dealByClass(std::span<const std::int32_t> labels) {
    m_byClass.resize(labels.size());
    std::iota(m_byClass.begin(), m_byClass.end(), 0U);
    std::ranges::stable_sort(m_byClass, {}, [&](std::uint32_t sample) { return labels[sample]; });
}

namespace {
/// Fisher and Yates.
void shuffle(std::span<std::uint32_t> samples, Random random) {
    for (std::size_t last = samples.size(); last > 1; --last)
        std::swap(samples[last - 1], samples[random.below(last)]);
}
} // namespace

// The permutation is a function of (seed, epoch) alone.
std::vector<std::uint32_t> Sampler::shuffledShare(Epoch epoch, Rank rank) const {
    std::vector<std::uint32_t> all(m_samples), share(m_stepsPerEpoch * m_batch);
    std::iota(all.begin(), all.end(), 0U);
    shuffle(all, Random(m_seed, Purpose::Permutation, epoch));
    for (Step step = 0; step < m_stepsPerEpoch; ++step)
        std::copy_n(all.begin() + (step * m_workers + rank) * m_batch, m_batch,
            share.begin() + step * m_batch);
    return share;
}

std::vector<std::uint32_t> Sampler::shuffledRun(Epoch epoch, Rank rank) const {
    std::vector<std::uint32_t> run(m_byClass.begin() + m_samples * rank / m_workers,
        m_byClass.begin() + m_samples * (rank + 1) / m_workers);
    shuffle(run, Random(m_seed, Purpose::Permutation, epoch, 1 + rank));
    return run;
}

} // namespace ringside
