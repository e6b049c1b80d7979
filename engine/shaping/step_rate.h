// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/events.h"

namespace ringside {

/// Derives an epoch time from a few steps. Each worker's rate is taken between the starts of its
/// gradients, over whole periods after the first, so neither end of the run distorts it.
class StepRate final : public TraceSink {
public:
    StepRate(const Scenario&, std::int64_t samples);

    void step(const StepEvent&) override;
    void contribution(const ContributionEvent&) override;
    void message(const MessageEvent&) override { }
    void state(const StateEvent&) override { }
    void snapshot(const Snapshot&) override { }

    /// Of a whole epoch; 0 if there were too few steps.
    double epochSeconds() const;

private:
    double m_stepsPerEpoch;
    std::size_t m_period;
    bool m_countsRounds;
    bool m_settlesSlowly; ///< asynchronous workers start together, and only later take turns
    std::vector<std::vector<Time>> m_starts; ///< by worker
};

struct SimulatedTimes {
    double epochSeconds = 0; ///< by StepRate
    double seconds = 0;
    std::vector<NodeAccount> accounts;
};
/// Simulates the timing of all of the scenario's steps.
SimulatedTimes simulatedTimes(const Scenario&, std::int64_t samples);

} // namespace ringside
