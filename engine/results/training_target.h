// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/results/result.h"

#include <optional>
#include <span>

namespace ringside {

/// A level of training that runs are timed to.
struct TrainingTarget {
    enum class Kind : std::uint8_t {
        TestAccuracy, ///< at least this, at an evaluation
        SquaredGradientNorm ///< at most this, as the mean of a round; see measuresDrift()
    };
    Kind kind = Kind::TestAccuracy;
    double value = 0;
};

struct TargetReached {
    Step rounds = 0; ///< steps, unless the run has rounds
    Time at;
};

/// The first evaluation with at least this accuracy; null if there is none.
const EvaluationRow* firstWithAccuracy(std::span<const EvaluationRow>, double accuracy);

/// Whether a classifier with this test accuracy has learned nothing.
bool isGuessing(const Scenario&, double accuracy);

/// The steps since training began, at an evaluation that does not end the run.
Step stepsTrained(const EvaluationRow&, const RunRow&);

/// Throws ScenarioError if runs of this scenario do not measure the target's quantity.
void requireMeasured(const TrainingTarget&, const Scenario&);

std::optional<TargetReached> whenReached(const RunResult&, const TrainingTarget&);

/// Five evaluations per epoch, unless the scenario has its own interval in steps.
void evaluateBySteps(Scenario&);

} // namespace ringside
