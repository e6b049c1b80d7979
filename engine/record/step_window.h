// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"

#include <optional>
#include <vector>

namespace ringside {

/// The first and the last of consecutive steps, from 0.
struct StepRange {
    Step first = 0, last = 0;

    Step count() const { return last - first + 1; }
    bool contains(Step step) const { return step >= first && step <= last; }
};

/// The time in which a run did some of its steps.
struct StepWindow {
    StepRange steps;
    Time begin, end; ///< the ends of the step before the first, and of the last

    bool contains(Time at) const { return at > begin && at <= end; }
};
/// The steps of a run. With an asynchronous server, workers have no common steps. As in
/// runMetrics(), a step then consists of as many gradients as there are workers, and its row has
/// only an index and times.
std::vector<RoundRow> stepRows(
    const Scenario&, const std::vector<RoundRow>& rounds, std::vector<Time> gradientEnds);
/// Throws ScenarioError for --rounds unless the run has completed these steps.
StepWindow stepWindow(const std::vector<RoundRow>& rounds, StepRange);
/// The same from a run file. Also throws FileError.
StepWindow stepWindow(const std::string& runFile, StepRange);

/// Cuts the rows of a run down to those of a run that consists of one window: its times and rounds
/// count from the window's begin. Earlier changes take effect at that begin.
class WindowedRows {
public:
    explicit WindowedRows(const StepWindow& window)
        : m_window(window) { }

    /// Takes the batches of a run file in order.
    RunBatch cut(const RunBatch&);

private:
    struct Node {
        std::optional<StateEvent> before; ///< its state at the begin, until that is passed on
        bool isActive = false;
    };
    Time shifted(Time at) const;
    void cutStates(const RunBatch&, RunBatch& result);
    void cutEagerRows(const RunBatch&, RunBatch& result) const;

    StepWindow m_window;
    std::vector<Node> m_nodes;
};

} // namespace ringside
