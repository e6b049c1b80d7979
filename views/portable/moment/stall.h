// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"
#include "engine/base/time.h"
#include "engine/trace/phases.h"
#include "views/portable/moment/run_store.h"
#include "views/portable/moment/stage_frame.h"

#include <QString>

#include <optional>
#include <set>
#include <vector>

namespace ringside {

/// Why some or all workers cannot finish a step.
struct Stall {
    std::vector<Disruption> causes;
    std::set<Rank> blocked; ///< workers that wait
    /// Workers of an asynchronous server that train on regardless. Empty: no step can complete.
    std::set<Rank> training;
    Time since;

    bool isTotal() const { return training.empty(); }
};

/// The stall in which a run is as of its latest rows, or in which it has ended. A death that has
/// ended the run is described by its end row instead, and so is deadlocked code, which ends it at
/// once.
std::optional<Stall> stallOf(const RunStore&);
/// "Training is stalled: W3 is frozen. Blocked: W0, W1, W2."
QString stallSentence(const Stall&, const RunStore&);
/// The nodes as of the latest rows, within a step that is not complete. FrameAnnotator::
/// annotatedLive() adds the marks of faults and stragglers.
StageFrame unfinishedFrame(const RunStore&, const std::optional<Stall>&);
/// In a recorded step: names the frozen nodes and cut links of a frame as the cause if every other
/// node waits and nothing is in transit.
void markStalled(StageFrame&, int workers);

} // namespace ringside
