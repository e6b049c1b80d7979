// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/chunk_values.h"

#include <span>
#include <vector>

namespace ringside {

/// Copies a worker's values at the candidate weights of ChunkMap, before an exchange overwrites
/// them.
class CandidateProbe {
public:
    CandidateProbe(const Scenario&, Rank);

    /// The gradient of the parameters from `first` to just before `end` has become final.
    void read(std::size_t first, std::size_t end, std::span<const float> weights,
        std::span<const float> gradient);
    const CandidateEvent& event(Step, std::span<const float> updatedWeights);
    /// For a sum of gradients that a worker adds to a round of eager-SGD.
    CandidateEvent contribution(Step round, std::span<const float> sum) const;

private:
    /// Does nothing if `to` is empty.
    void copy(std::span<const float> from, std::vector<float>& to, std::size_t first,
        std::size_t end) const;

    std::vector<std::int64_t> m_candidates;
    CandidateEvent m_event;
};

} // namespace ringside
