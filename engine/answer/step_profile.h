// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/simulated_result.h"

#include <array>
#include <cstdint>

namespace ringside {

enum class StepPart : std::uint8_t {
    Compute,
    Recomputation,
    Bubble,
    UnevenSplit,
    Update,
    TensorAllreduces,
    Communication,
    Stragglers
};

/// The quantities that decide the time of one step, which processes one global batch.
struct StepProfile {
    StepProfile(const ModelInput&, const AnswerEstimator&);

    Scenario scenario;
    double seconds = 0;
    double stepsPerEpoch = 0;
    /// By StepPart; they add up to `seconds`. The stragglers' part is the time that disappears
    /// without them, and can be negative.
    std::array<double, 8> parts{};
    double hops = 0; ///< latencies in a row, without overlap
    double sentBytes = 0; ///< per worker
    double serverGradients = 0; ///< that one server receives; 0 without servers
    double uplinkBytes = 0; ///< that a rack sends to others; 0 if that is not known

    double part(StepPart which) const { return parts[static_cast<std::size_t>(which)]; }
};

} // namespace ringside
