// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/chunk_value_book.h"

#include "engine/scenario/partition/chunk_map.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <span>

namespace ringside {

namespace {

using Candidates = std::span<const CandidateEvent>;

std::int32_t scaledAndRounded(float value, double scale) {
    const auto limit = double(limitsOf(Domain::Signed, {}).most);
    return std::isnan(value) ? 0
                             : std::int32_t(std::round(std::clamp(value * scale, -limit, limit)));
}

/// How hard the workers' numbers at a candidate are to read and to add.
int readingCost(Candidates workers, std::size_t candidate, double scale) {
    int cost = 0, sum = 0;
    for (const CandidateEvent& worker : workers) {
        const int value = scaledAndRounded(worker.gradients[candidate], scale),
                  size = std::abs(value);
        cost += (size == 0           ? 30
                        : size < 10  ? 0
                        : size < 30  ? 2
                        : size < 100 ? 4
                                     : 24)
            + (value < 0 ? 3 : 0);
        sum += value;
    }
    return cost + (sum == 0 ? 30 : std::abs(sum) > 99 ? 10 : 0);
}

struct CandidateChoice {
    int cost = 0, decimals = 0;
    std::vector<std::size_t> candidates; ///< by chunk
};

CandidateChoice chooseCandidates(Candidates workers, int decimals) {
    CandidateChoice choice{.decimals = decimals};
    const double scale = std::pow(10.0, decimals);
    for (std::size_t first = 0; first < workers.front().gradients.size();
        first += ChunkMap::candidatesPerChunk) {
        std::pair best(std::numeric_limits<int>::max(), first);
        for (std::size_t k = first; k < first + ChunkMap::candidatesPerChunk; ++k)
            best = std::min(best, {readingCost(workers, k, scale), k});
        choice.cost += best.first;
        choice.candidates.push_back(best.second);
    }
    return choice;
}

/// With so many decimals, the median gradient has one digit.
int typicalDecimals(Candidates workers) {
    std::vector<float> sizes;
    for (const CandidateEvent& worker : workers)
        for (const float value : worker.gradients)
            if (std::isnormal(value))
                sizes.push_back(std::abs(value));
    if (sizes.empty())
        return 0;
    const auto middle = sizes.begin() + std::ssize(sizes) / 2;
    std::ranges::nth_element(sizes, middle);
    return -int(std::floor(std::log10(*middle)));
}

/// From the first worker that has the weight.
void addWeight(std::vector<std::int32_t>& to, Candidates workers,
    std::vector<float> CandidateEvent::* weights, std::size_t candidate) {
    for (const CandidateEvent& worker : workers)
        if (candidate < (worker.*weights).size() && !std::isnan((worker.*weights)[candidate]))
            return to.push_back(scaledAndRounded(
                (worker.*weights)[candidate], std::pow(10.0, ChunkValues::weightDecimals)));
}

} // namespace

ChunkValueBook::ChunkValueBook(const Scenario& scenario)
    : m_workers(std::size_t(scenario.cluster.workers))
    , m_candidates(hasChunkValues(scenario) ? ChunkMap(scenario).candidates()
                                            : std::vector<std::int64_t>()) { }

void ChunkValueBook::add(const CandidateEvent& event) {
    if (event.gradients.size() == m_candidates.size() && std::size_t(event.worker) < m_workers)
        m_open[event.step].push_back(event);
}

std::optional<ChunkValues> ChunkValueBook::take(Step step) {
    const auto told = m_open.extract(step);
    m_open.erase(m_open.begin(), m_open.lower_bound(step));
    if (!told)
        return std::nullopt;
    const Candidates workers = told.mapped();
    const int typical = typicalDecimals(workers);
    const CandidateChoice choice = std::ranges::min(
        {chooseCandidates(workers, typical), chooseCandidates(workers, typical - 1),
            chooseCandidates(workers, typical + 1)},
        {}, &CandidateChoice::cost);
    ChunkValues row{.step = step, .decimals = choice.decimals};
    for (const std::size_t candidate : choice.candidates) {
        row.parameters.push_back(std::int32_t(m_candidates[candidate]));
        const std::size_t first = row.gradients.size();
        row.gradients.resize(first + m_workers);
        for (const CandidateEvent& worker : workers)
            row.gradients[first + std::size_t(worker.worker)]
                = scaledAndRounded(worker.gradients[candidate], std::pow(10.0, choice.decimals));
        addWeight(row.weights, workers, &CandidateEvent::weights, candidate);
        addWeight(row.updatedWeights, workers, &CandidateEvent::updatedWeights, candidate);
    }
    return row;
}

} // namespace ringside
