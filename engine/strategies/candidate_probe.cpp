// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/candidate_probe.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/partition/chunk_map.h"

#include <utility>

namespace ringside {

CandidateProbe::CandidateProbe(const Scenario& scenario, Rank rank)
    : m_candidates(ChunkMap(scenario).candidates())
    , m_event{.worker = rank, .gradients = std::vector<float>(m_candidates.size())} {
    const ArchitectureSettings& settings = scenario.architecture;
    if (shardsState(settings.kind) && settings.zeroStage == 3)
        m_event.weights = m_event.gradients;
    else if (shardsState(settings.kind) || hasServers(settings.kind))
        m_event.updatedWeights = m_event.gradients;
}

void CandidateProbe::copy(
    std::span<const float> from, std::vector<float>& to, std::size_t first, std::size_t end) const {
    for (std::size_t i = 0; i < to.size(); ++i)
        if (std::cmp_greater_equal(m_candidates[i], first) && std::cmp_less(m_candidates[i], end))
            to[i] = from[static_cast<std::size_t>(m_candidates[i])];
}

void CandidateProbe::read(std::size_t first, std::size_t end, std::span<const float> weights,
    std::span<const float> gradient) {
    copy(gradient, m_event.gradients, first, end);
    copy(weights, m_event.weights, first, end);
}

const CandidateEvent& CandidateProbe::event(Step step, std::span<const float> updatedWeights) {
    m_event.step = step;
    copy(updatedWeights, m_event.updatedWeights, 0, updatedWeights.size());
    return m_event;
}

CandidateEvent CandidateProbe::contribution(Step round, std::span<const float> sum) const {
    CandidateEvent event{m_event.worker, round, std::vector<float>(m_candidates.size())};
    copy(sum, event.gradients, 0, sum.size());
    return event;
}

} // namespace ringside
