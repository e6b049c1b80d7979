// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/architectures.h"
#include "engine/scenario/scenario.h"

#include <algorithm>

namespace ringside {

/// Of `samples`, those that an epoch does not use: it is K whole steps, and with many workers what
/// does not fill one can be half of the data.
inline std::int64_t samplesLeftOut(const Scenario& scenario, std::int64_t samples) {
    return samples - stepsPerEpoch(scenario, samples) * globalBatch(scenario);
}

/// How many times as long an epoch takes that uses all `samples`: n / (K b w). Charts, comparisons
/// and sweeps show such times, so that numbers of workers can be compared. 1 where no step is
/// filled.
inline double wholeEpochFactor(const Scenario& scenario, std::int64_t samples) {
    const std::int64_t used = samples - samplesLeftOut(scenario, samples);
    return used > 0 ? static_cast<double>(samples) / static_cast<double>(used) : 1;
}

/// The steps over which a run's mean epoch is taken: all of them, and at least one epoch. A shorter
/// run with planned faults or changes counts as it is, because their share depends on its length.
inline Step averagedSteps(const Scenario& scenario, std::int64_t samples) {
    const Step epoch = std::max<Step>(1, stepsPerEpoch(scenario, samples));
    const Step total = totalSteps(scenario, samples);
    const bool hasPlan = !scenario.faults.empty() || !scenario.changes.empty();
    if (total >= epoch || (hasPlan && total > 0))
        return total;
    // The few steps of a timing study stand for a long run, which has whole periods.
    const Step period = scenario.data.samples ? localStepCount(scenario.architecture) : 1;
    return (epoch + period - 1) / period * period;
}

} // namespace ringside
