// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"

#include <functional>
#include <optional>
#include <vector>

namespace ringside {

/// Finds out whether the simulator reproduces a recorded run, by simulating its scenario and its
/// changes again and comparing the times at which the steps end. The comparison stops at the first
/// fault, and after about a second of simulation.
class ReproductionCheck {
public:
    explicit ReproductionCheck(Scenario scenario)
        : m_scenario(std::move(scenario)) { }

    /// Rows in the order of a run file. Messages are not needed.
    void add(const RunBatch&);
    /// False only if a step differs, so a run that was timed by a clock or has a user's Python code
    /// passes. Simulates at most three times: while the file is read, when the reader has caught
    /// up, and when the run has ended.
    bool passes(const std::function<bool()>& keepGoing = {}) const;

    struct StepEnd {
        Rank worker = noRank;
        Step step = 0;
        Time at;
    };

private:
    enum class Progress : std::uint8_t { None, Reading, CaughtUp, Ended };

    Scenario m_scenario;
    std::optional<RunRow> m_run;
    std::vector<ChangeEvent> m_changes;
    std::vector<StepEnd> m_steps;
    bool m_hasEnd = false;
    Progress m_progress = Progress::None;
    mutable Progress m_checkedProgress = Progress::None;
    mutable std::size_t m_checkedSteps = 0;
    mutable bool m_passes = true;
};

} // namespace ringside
