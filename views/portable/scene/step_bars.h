// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/epoch_estimate.h"
#include "engine/simulated/step_pattern.h"

#include <QString>

#include <array>
#include <functional>

namespace ringside {

/// One side of the panel *One step, to scale*.
struct StepBar {
    Scenario scenario;
    double steps = 1; ///< for as many samples as the other side's
    StepPattern pattern;
    int hops = 0; ///< in these steps; 0 unless they are a reason
    bool hasQueue = false; ///< at a server, and that is a reason
    QString name;
    double seconds = 0;
    bool isPrice = false; ///< it takes longer, and saves memory
};

/// The baseline first.
using StepBars = std::array<StepBar, 2>;

struct StepBarInput {
    ModelInput input;
    /// What is simulated in its place, if it is too large.
    std::optional<Scenario> reduced;
    bool operator==(const StepBarInput&) const = default;
};

/// The steps and the patterns of both sides. Blocks for up to a few seconds.
StepBars simulateStepBars(
    const std::array<StepBarInput, 2>&, const std::function<bool()>& keepGoing = {});

struct SetupAnswer;
/// Takes the names and the lengths from a headline that has a factor.
void takeHeadline(StepBars&, const SetupAnswer&, std::int64_t samples);

} // namespace ringside
