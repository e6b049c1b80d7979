// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/contribution_rows.h"
#include "views/portable/moment/frame_annotator.h"
#include "views/portable/moment/run_store.h"
#include "views/portable/page/page_result.h"

#include <functional>
#include <set>

namespace ringside {

/// What a page tells of a run besides the messages, which are read round by round.
struct PageRun {
    std::string file;
    QString name; ///< among several runs of its architecture; else empty
    RunStore store{1};
    FrameAnnotator annotator;
    ContributionRows contributions;
    /// Lessons have none, and thus neither waits nor the chart *Epochs*.
    std::optional<PageResult> result;

    /// By rank; see PhaseTracker::receivingWaits().
    std::vector<Time> receivingWaits;

    /// Those of the architecture, or those that Python code has used.
    std::set<Link> links;

    /// The step in which Python code failed or deadlocked. It is the store's last round.
    std::optional<RoundSlice> unfinished;

    const Scenario& scenario() const { return store.scenario(); }
    int workers() const { return scenario().cluster.workers; }
    int nodes() const { return workers() + serverCount(scenario()); }
    /// Whether it has a round to show.
    bool empty() const { return store.rounds().empty(); }
    /// Cluster time from its begin to its end.
    Time length() const { return store.end() && !unfinished ? store.end()->cluster : store.now(); }
    /// Empty if the file has no such round. Throws FileError.
    RoundSlice slice(RoundReader& reader, Step step) const {
        return unfinished && step == unfinished->round.step
            ? *unfinished
            : roundFromFile(reader, scenario(), step);
    }
};

/// `withServerLinks` fills receivingWaits. `goesOn` is asked after each batch of rows; false:
/// PageStopped. Throws FileError.
PageRun readPageRun(const std::string& file, const std::function<bool()>& goesOn,
    bool withServerLinks = true, const SceneContext& = {});

} // namespace ringside
