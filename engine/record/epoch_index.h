// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/rows.h"
#include "engine/scenario/scenario.h"

#include <span>

namespace ringside {

/// Converts between the steps of a run and its epochs, whether these are counted in rounds or in
/// samples. Epochs count from 0 at the start of training, before any fork.
class EpochIndex {
public:
    EpochIndex() = default;
    /// Keeps a view of `rounds`, which are in step order.
    EpochIndex(const Scenario&, const std::optional<RunRow>&, std::span<const RoundRow> rounds);

    /// For asynchronous servers, whose epochs count the updates of all workers, whereas a round is
    /// a step of the slowest worker. Keeps a view of `epochs`; `gradients` have been computed so
    /// far.
    void countUpdates(std::span<const EpochRow> epochs, std::int64_t gradients);

    /// False until the length of an epoch is known.
    bool isValid() const { return m_stepsPerEpoch > 0; }
    /// Epochs trained, with their fraction, after this many steps of the run.
    double epochsAfter(Step steps) const;
    /// The epoch that a step belongs to.
    Step epochOf(Step step) const { return static_cast<Step>(epochsAfter(step)); }
    /// The step that begins an epoch: negative before a fork, and beyond the recorded rounds for an
    /// epoch that has not begun.
    Step firstStep(Step epoch) const;
    /// Fraction of the run that the recorded rounds cover, 0 to 1.
    double progress() const;
    /// Epochs trained at the end of the run; extrapolated for sample epochs with training.steps.
    double expectedEpochs() const;

private:
    Step recordedSteps() const { return m_rounds.empty() ? 0 : m_rounds.back().step + 1; }
    double epochsAt(Time) const;

    std::span<const RoundRow> m_rounds;
    std::span<const EpochRow> m_epochs;
    std::optional<double> m_meanSteps; ///< per worker so far; set by countUpdates()
    Step m_stepsPerEpoch = 0, m_origin = 0, m_steps = 0;
    int m_workers = 1;
    bool m_bySamples = false, m_hasStepLimit = false;
};

} // namespace ringside
