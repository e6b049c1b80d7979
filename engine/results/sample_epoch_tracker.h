// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/rows.h"
#include "engine/strategies/run_plan.h"

#include <optional>
#include <vector>

namespace ringside {

/// Groups eager rounds into epochs by sample count: epoch e ends with the first round whose
/// gradient total reaches e times that of a synchronous epoch.
class SampleEpochTracker {
public:
    SampleEpochTracker(const RunPlan&, int workers);

    /// Takes the rounds in order and returns the epochs that this one ends; very short epochs can
    /// end together. As in RoundBook, an epoch that a fork starts within has no row, and the last
    /// row is held back until finishAt().
    std::vector<EpochRow> add(const RoundRow&);
    std::optional<EpochRow> finishAt(Time end);

    /// Epochs completed since training began.
    Epoch completed() const { return m_open.epoch; }
    /// The same at the end of a round that has been added.
    Epoch completedAfter(Step round) const;
    /// The fraction of the next epoch that is done by then.
    double partialAfter(Step round) const;
    /// Mean training loss of the epoch that this round belongs to.
    double lossAt(Step round) const;
    /// Length of the run; the one that the scenario leaves open is extrapolated.
    Step expectedRounds() const;
    Epoch expectedEpochs() const;

private:
    struct EpochEnd {
        Step round = 0;
        double loss = 0;
    };

    RunPlan m_plan;
    std::int64_t m_gradientsPerEpoch;
    std::int64_t m_total;
    Step m_rounds = 0;
    EpochRow m_open;
    Step m_openRounds = 0;
    double m_lossSum = 0;
    std::vector<EpochEnd> m_ends;
    std::vector<std::int64_t> m_totals; ///< of gradients, by round
    std::optional<EpochRow> m_last;
};

} // namespace ringside
