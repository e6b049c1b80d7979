// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/trace/columns.h"

#include <cstdint>
#include <vector>

namespace ringside {

/// A worker's values at the candidate weights of ChunkMap. The journal stores only ChunkValues.
struct CandidateEvent {
    Rank worker = noRank;
    Step step = 0;
    std::vector<float> gradients; ///< with eager-SGD, what the worker adds to the round
    /// Before and after the step, where messages carry weights. NaN if the worker lacks one.
    std::vector<float> weights, updatedWeights;
};
template <>
inline constexpr auto rowTable<CandidateEvent> = RowTable{"candidate", "",
    std::tuple{Column{"worker", &CandidateEvent::worker, "", Domain::Worker},
        Column{"step", &CandidateEvent::step}, Column{"gradients", &CandidateEvent::gradients},
        Column{"weights", &CandidateEvent::weights},
        Column{"updated_weights", &CandidateEvent::updatedWeights}}};

/// The numbers that the animation shows in one step.
struct ChunkValues {
    static constexpr int weightDecimals = 3;

    Step step = 0;
    std::int32_t decimals = 0;
    std::vector<std::int32_t> parameters, gradients, weights, updatedWeights;

    bool operator==(const ChunkValues&) const = default;
};
template <>
inline constexpr auto rowTable<ChunkValues> = RowTable{"chunk_value",
    "one row per step, with one weight of each chunk that the workers exchange. Recorded for "
    "trained runs of up to 8 workers whose animation has a table of values",
    std::tuple{
        Column{"step", &ChunkValues::step, "step or round index, from 0"},
        Column{"decimals", &ChunkValues::decimals,
            "the gradients are multiplied by ten to this power, and rounded", Domain::Signed},
        Column{"parameters", &ChunkValues::parameters,
            "JSON list: index of the weight in the model, by bucket or unit and then by chunk; -1 "
            "for an empty chunk",
            Domain::OrNone},
        Column{"gradients", &ChunkValues::gradients,
            "JSON list: for each of those weights, the gradient of every worker", Domain::Signed},
        Column{"weights", &ChunkValues::weights,
            "JSON list: those weights before the step, in thousandths; only with ZeRO stage 3",
            Domain::Signed},
        Column{"updated_weights", &ChunkValues::updatedWeights,
            "JSON list: the same after the step; only with ZeRO or a parameter server",
            Domain::Signed},
    }}.later();

} // namespace ringside
