// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/phase_totals.h"

#include <deque>
#include <functional>

namespace ringside {

/// A short simulation of a phase with one thing changed, extrapolated to the length of that phase.
class Counterfactual {
public:
    explicit Counterfactual(PhaseTotals totals)
        : m_totals(std::move(totals)) { }

    const PhaseTotals& totals() const { return m_totals; }
    /// Seconds per step in the steady state, or the mean if the simulation is too short to tell.
    double steadyStepSeconds() const;
    /// Waiting and exposed communication of a node, for the gradients that it has in `phase`.
    double blockedSeconds(Rank, const PhaseTotals& phase) const;

private:
    PhaseTotals m_totals;
};

/// Simulates the variants that the analysis of one run needs, each at most once. No simulation is
/// longer than the run, and none takes much more than a fifth of a second if two steps allow that.
class Counterfactuals {
public:
    /// After `keepGoing` has returned false, every result is null.
    explicit Counterfactuals(std::function<bool()> keepGoing = {})
        : m_keepGoing(std::move(keepGoing)) { }

    /// Null if the simulation fails. Valid as long as this object.
    const Counterfactual* of(const Scenario&, const RunRow&,
        PhaseTracker::Tracing = PhaseTracker::Tracing::None, Step maxSteps = 0);

private:
    struct Entry {
        Scenario scenario;
        PhaseTracker::Tracing tracing;
        std::optional<Counterfactual> result;
    };
    std::function<bool()> m_keepGoing;
    std::deque<Entry> m_entries;
};

} // namespace ringside
