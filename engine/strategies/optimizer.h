// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <span>
#include <vector>

namespace ringside {

struct OptimizerStep {
    double learningRate = 0;
    double divisor = 1; ///< turns the gradient sum into a mean
    Step index = 0; ///< updates that this state has seen before
};

/// Applies the scenario's optimizer. `state` has optimizerSlots() adjacent floats per weight.
void applyUpdate(const TrainingSettings&, const OptimizerStep&, std::span<const float> gradientSum,
    std::span<float> weights, std::span<float> state);

/// Checkpoints and restarted workers get Adam's step count in this many floats after its moments.
inline constexpr std::size_t stepCountFloats = 2;
/// The floats of a whole model's optimizer state in that form.
std::size_t serializedStateSize(const TrainingSettings&, std::int64_t parameters);
/// The step count at the end of Adam's serialized state.
Step serializedStepCount(std::span<const float> state);

/// The optimizer state of some weights: momentum, or Adam's moments and step count.
class OptimizerState {
public:
    /// `values` has optimizerSlots() adjacent floats per weight, and has seen so many `updates`.
    explicit OptimizerState(
        const TrainingSettings&, std::vector<float> values = {}, Step updates = 0);

    /// Updates all weights and counts the update.
    void update(std::span<float> weights, std::span<const float> gradientSum, double learningRate,
        double divisor);
    /// Updates the weights from index `first` on. The caller counts: `step.index` is the number of
    /// their updates since construction.
    void updatePart(std::int64_t first, std::span<float> weights,
        std::span<const float> gradientSum, OptimizerStep step);
    void reset();

    std::span<const float> values() const;
    /// The values and Adam's step count. Writing to it replaces the state.
    std::span<float> serialized() { return m_values; }

private:
    bool countsSteps() const;
    Step updates() const;
    void setUpdates(Step);

    const TrainingSettings* m_training;
    std::vector<float> m_values; ///< serialized
};

} // namespace ringside
