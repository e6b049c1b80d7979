// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/setup_answer.h"
#include "engine/record/step_window.h"
#include "engine/scenario/scenario.h"
#include "views/portable/moment/round_slice.h"
#include "views/portable/moment/run_store.h"

#include <QString>

#include <cstddef>
#include <optional>

namespace ringside {

class ContributionRows;
class Session;

/// A run as it is on screen now. Headings, captions and exports read it instead of asking a
/// session for "its scenario". Do not keep it: the store belongs to the view.
struct DisplayedRun {
    QString name; ///< "Ring allreduce", or the name of a variant
    const RunStore* store = nullptr; ///< null while the view shows a scenario that has not run
    QString file; ///< empty if there is none or it still grows
    QString recordPath; ///< the same, also while it grows
    std::optional<Step> step; ///< on screen
    Time moment; ///< on screen, in the run's own cluster time
    Time origin; ///< its own time at which a clock that several runs share is at 0
    Step firstStep = 0, lastStep = -1; ///< the complete steps
    Scenario scenario; ///< as the run began, or the one that has not run
    std::optional<StepRange> timelineSteps; ///< of a timeline on screen
    const ContributionRows* contributions = nullptr; ///< if the view has that panel
    /// The headline's, for the phase on screen; of several runs, the last one has it.
    std::optional<SetupAnswer> answer;

    bool hasSteps() const { return lastStep >= firstStep; }
    /// The phase of the step on screen; without such a step, the last phase.
    std::size_t phase() const;
    /// The settings in effect in that phase.
    const Scenario& settings() const;
};

/// A session's run, of which a player shows `slice` (which may be empty) at `moment`.
DisplayedRun displayedRun(const Session& session, const RoundSlice& slice, Time moment);

} // namespace ringside
