// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"

#include <optional>
#include <string>

namespace ringside {

/// Without the stated window, chunk size and scaling where the automatic ones give the same run.
Scenario withAutomaticOptions(Scenario);

// The senses in which two scenarios are the same. A new field must be considered in each.

struct Adaptation;

/// Whether they differ at most in their name, notes and reaction to a death.
bool haveSameSettings(const Scenario&, const Scenario&);
/// The same, apart from the optimizer, its rate and the partition of the data.
bool differOnlyInLearning(Scenario, const Scenario&);
/// What runs must share to be points of one chart: all but the architecture, workers, seed, length,
/// Python code and settings without an effect.
std::string setupKey(const Scenario&);

/// MLPs on the same data set, or else the same real model or script.
bool haveSameWorkload(const Scenario&, const Scenario&);
/// Whether their epochs do the same work, or their steps if isTimedPerStep().
bool doSameWork(const Scenario&, const Scenario&);
bool haveSameRacks(const Scenario&, const Scenario&);
/// Whether `rival` is valid and has the workers, racks and global batch of `own`. It may keep
/// multi-GPU nodes that the architecture of `own` does not support.
bool isFairRival(const Scenario& own, const Adaptation& rival);

/// Whether both compute mathematically the same updates, so that their accuracies can differ only
/// by rounding. False where that is not certain.
bool makeSameUpdates(const Scenario&, const Scenario&);
/// What scenarios share whose weights are equal bit for bit at the end of each epoch. None if the
/// weights or their evaluation depend on the timing.
std::optional<Scenario> withoutTiming(const Scenario&);

/// True for scripts and transformers.
bool isTimedPerStep(const Scenario&);
/// Whether its times follow from its settings, and not from a clock.
bool hasStatedTimes(const Scenario&);
/// Whether its updates are the same on any network and with any compute times.
bool hasTimingFreeUpdates(const Scenario&);

} // namespace ringside
