// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/phase_totals.h"

#include <optional>
#include <span>
#include <vector>

namespace ringside {

struct RunBatch;

/// The mean over a range of steps, in seconds. 0 means that the range is too short to tell.
struct StepTime {
    double perGradient = 0; ///< in which the workers compute one gradient each
    double perRound = 0; ///< differs only in eager-SGD, whose rounds skip workers
};

/// The epoch time of a range of steps. Every step counts, whether or not its epoch is complete.
/// wholeEpochFactor() scales the result to all samples.
double epochSeconds(const Scenario&, const RunRow&, const StepTime&);
/// Of a run that has finished, with its start-up.
double epochSecondsOfRun(const Scenario&, const RunRow&, const EndRow&, std::span<const EpochRow>,
    std::int64_t gradients);

/// The time in which the surviving workers compute as many gradients as there were workers. It is
/// 0 during any other fault, and until each survivor's pace is known.
double survivorStepSeconds(const Phase&, const std::vector<double>& periods);

/// Times the phases of a run. It needs neither messages nor states.
class PhaseTimes {
public:
    explicit PhaseTimes(const Scenario& = {});

    /// Rows in the order of a run file.
    void add(const RunBatch&);

    const PhaseList& phases() const { return m_tracker.phases(); }
    /// See finishedGradients().
    std::int64_t gradients() const;
    /// The first step of a phase only marks its start, because the phase before affects that step.
    StepTime stepTime(std::size_t phase) const;
    /// Scaled to all samples. None for a disrupted phase, and for one with fewer than two steps.
    /// A finished run with one phase has that of epochSecondsOfRun().
    std::optional<double> wholeEpochSeconds(std::size_t phase) const;

private:
    struct RoundRange {
        std::optional<RoundRow> first;
        RoundRow last;
    };

    PhaseTracker m_tracker;
    std::vector<RoundRange> m_rounds; ///< by phase
    std::optional<RunRow> m_run;
    std::optional<EndRow> m_end; ///< once all other rows have been added
    std::optional<EndRow> m_announcedEnd;
    std::vector<NodeAccount> m_accounts;
    std::vector<ChangeEvent> m_changes;
    std::vector<EpochRow> m_epochs;
    std::int64_t m_stepRows = 0;
};

} // namespace ringside
