// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/remedies.h"
#include "engine/base/chance.h"
#include "engine/prediction/epoch_estimate.h"

#include <functional>
#include <optional>

namespace ringside {

/// Which accuracy a set-up reaches, and when.
struct Goal {
    double accuracy = 0; ///< share of the test samples, 0 to 1
    int epochs = 0; ///< until the first evaluation that has it
    double seconds = 0; ///< cluster time until then
    double lowSeconds = 0; ///< of the evaluation before; the accuracy was reached in between
};

/// A remedy with what it does.
struct Advised : Remedied {
    double epochSeconds = 0; ///< mean, of all samples (engine/scenario/whole_epoch.h)
    bool behind = false; ///< another architecture that learns as this one does is quicker
    /// When it reaches the goal's accuracy; nullopt = not in thrice the goal's epochs.
    std::optional<Goal> goal;
    /// Not trained for the goal: late gradients teach no more than fresh ones, and its epochs are
    /// no shorter than those of an architecture that waits for everybody.
    bool hopeless = false;
    EstimateSource source = EstimateSource::Formula;
    /// Its goal comes from a training of its own with one seed, so it cannot be ranked.
    bool goalFromOneSeed = false;
    BySeed otherSeeds; ///< epoch seconds; only of the leading rows, and only if timing is random
};

/// What is to be short: an epoch, or, because some changes need more epochs, the time to the goal.
enum class Ranking { EpochTime, GoalTime };

/// What would help most.
struct Advice {
    Setup setup; ///< see comparableScenario()
    double epochSeconds = 0;
    BySeed otherSeeds; ///< as in Advised
    std::optional<double> epochSecondsWithoutOverlap; ///< set if any row losesOverlap()
    EpochEstimate estimate; ///< of the set-up
    bool simulated = false; ///< from simulatedAdvice(), whatever the sources of its times
    std::vector<Advised> rows; ///< by secondsOf(), also those with goalFromOneSeed
    std::optional<Goal> goal;
    Ranking ranking = Ranking::EpochTime; ///< of the rows
    /// What the ranking is by, of the set-up and of a row; infinite where the goal is not reached.
    double seconds() const;
    double secondsOf(const Advised&) const;
    /// Whether the row's architecture cannot overlap communication as the set-up does.
    bool losesOverlap(const Advised&) const;
};
void rankBy(Advice&, Ranking);

using KeepGoing = std::function<bool()>;

/// By formula, at once: a few milliseconds.
Advice predictedAdvice(const Setup&);
/// From simulatedEstimate(); takes up to some seconds.
Advice simulatedAdvice(const Setup&, const KeepGoing& = {});
/// Trains in virtual time to find the goal, and when the rows reach it, and ranks them by that.
/// Leaves the goal out where there is no accuracy, and where that would take more than some
/// seconds.
void addGoal(Advice&, const KeepGoing& = {});

/// With every epoch time scaled by the reportedPartOfEpoch() of the advice's scenario.
Advice asReported(Advice);

} // namespace ringside
