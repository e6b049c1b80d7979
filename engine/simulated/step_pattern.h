// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/trace/events.h"

#include <functional>
#include <vector>

namespace ringside {

/// How one worker spends some consecutive steps after start-up. Times are shares of those steps.
struct StepPattern {
    struct Span {
        double from = 0, until = 0;
        NodeState state = NodeState::Wait;
        bool operator==(const Span&) const = default;
    };

    /// Of those that are no stragglers, the one that sends longest.
    Rank worker = 0;
    double computing = 0, sending = 0, waiting = 0; ///< means over all simulated steps
    /// Whether the spans are the worker's events. Otherwise they are the three means in a row.
    bool hasEvents = false;
    std::vector<Span> spans;
    std::vector<Span> hiddenSends; ///< during computation
    std::vector<double> stepStarts, hopStarts;
    double bytes = 0; ///< that it sends per step
};

struct PatternOptions {
    std::int64_t samples = 0; ///< in the training set
    Step shownSteps = 0; ///< whole periods of local SGD; 0 for only the means
    Step simulatedSteps = 0; ///< raised to the least that the pattern needs
    std::function<bool()> keepGoing;
};

/// Simulates the timing. There are events only if they repeat. Throws as simulate() does, and
/// RunStopped when told to stop.
StepPattern simulateStepPattern(Scenario, const PatternOptions&);

} // namespace ringside
