// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/setup_answer.h"
#include "views/portable/figure/epoch_lines.h"
#include "views/portable/moment/scene_context.h"
#include "views/portable/panel/wait_rows.h"
#include "views/portable/scene/step_bars.h"

#include <nlohmann/json_fwd.hpp>

namespace ringside {

class PageScenes;
struct PageRun;

/// What the Run tab shows beside its picture: the panel, and the chart *Epochs*.
struct PageResult {
    SetupAnswer answer;
    std::optional<StepBars> bars;
    bool hasCursor = false; ///< the run's steps are those of the setup's bar
    bool isSideBySide = false;
    std::optional<WaitRows> waits; ///< of the whole run
    std::optional<ProgressLines> lines; ///< none without the chart

    /// For a pipeline, whose picture then shows both steps in place of the bars.
    std::optional<BaselineStep> baselineStep() const;
    /// With what the result adds to it.
    SceneContext contextFrom(SceneContext) const;
};

/// `answer` is about the run's last phase. With a baseline, it simulates for up to some seconds.
PageResult pageResult(
    const PageRun&, const SetupAnswer& answer, const std::function<bool()>& keepGoing = {});

// The data of resources/page/panel.js and epochs_chart.js. Each is null if that part is missing.

nlohmann::json panelData(const PageRun&, PageScenes&);
/// The rows of workers, with their contributions around that step unless it is negative.
nlohmann::json rowsData(const PageRun&, Step, PageScenes&);
nlohmann::json epochsData(const PageResult&, const RunStore&);

} // namespace ringside
