// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/baseline.h"
#include "engine/scenario/scenario.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

namespace ringside {

/// Receives the fraction that is done, at most 100 times per run.
using PlaygroundProgress = std::function<void(double)>;

enum class RunEffort : std::uint8_t {
    Quick, ///< times of at most one epoch and two animated steps, to follow a slider
    Full, ///< times of the whole run, or of as many steps as take about a second
    Train, ///< the whole run with real gradients
};

struct PlaygroundRunOptions {
    RunEffort effort = RunEffort::Quick;
    bool firstStepsOnly = false; ///< runs on one clock need steps without gaps
    bool onlyTime = false; ///< the answer has no other member
    std::optional<ComparedSetup> setup; ///< the summary explains the difference from its baseline
    PlaygroundProgress progress;
};

/// A JSON object: "page" for the player, "hue", "complete" if all steps were simulated, "summary"
/// and "extent" as sentences, its main "settings", the estimate's "calculation", the "time" with
/// its "seconds" and the median worker's "shares", the tables "epochs" and "nodes"
/// as CSV lines, and after training the "result" of `ringside-cli simulate --json`. Throws
/// ScenarioError and Error.
std::string playgroundRun(const Scenario& scenario, const PlaygroundRunOptions& options);

} // namespace ringside
