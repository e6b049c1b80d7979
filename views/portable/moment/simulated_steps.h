// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/frame_annotator.h"
#include "views/portable/moment/run_store.h"

#include <functional>
#include <memory>

namespace ringside {

/// The first steps of a scenario, simulated for a table of values: its baseline's, or its own if
/// the run on screen was not trained.
struct SimulatedSteps {
    Step requested = 0; ///< it has fewer if the run is short or expensive, or cannot be simulated
    RunStore store;
    FrameAnnotator annotator;
};

/// The scenarios that the picture of a run needs simulated.
struct WantedSimulations {
    std::optional<Scenario> own, baseline;
    bool operator==(const WantedSimulations&) const = default;
};
WantedSimulations wantedSimulations(const Scenario&, const RunValues&, const SceneContext&);

/// Trains as many of the steps as take at most `maxOperations`. Null without a scenario. Blocks.
std::shared_ptr<const SimulatedSteps> simulatedSteps(const std::optional<Scenario>&, Step steps,
    double maxOperations, const std::function<bool()>& keepGoing = {});

/// The context with what the first `steps` of the run need. Blocks, by default for up to about a
/// second per simulation.
SceneContext withSimulatedSteps(
    SceneContext, const Scenario&, const RunValues&, Step steps, double maxOperations = 1e10);

/// The recorded numbers of a step, or else the simulated ones; null if there are none.
const ChunkValues* valuesOfStep(const RoundRow&, const RunValues&, const SceneContext&);

} // namespace ringside
