// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/simulation_cache.h"

#include "engine/base/error.h"
#include "engine/base/side_by_side.h"
#include "engine/node/node.h"
#include "engine/prediction/estimator.h"

namespace ringside {

CurveEstimator SimulationCache::estimator(const std::function<bool()>& keepGoing) {
    return [this, keepGoing](const std::vector<ModelInput>& inputs, Effort effort) {
        if (!keepGoing())
            throw RunStopped();
        if (effort == Effort::Formula)
            return serialEstimator()(inputs, effort);
        const Simulator simulator
            = [&](const SimulationJob& job) { return simulate(job, keepGoing); };
        return sideBySide(inputs.size(), [&](std::size_t index) {
            return estimateEpoch(inputs[index], {effort, simulator});
        });
    };
}

std::optional<EpochTime> SimulationCache::simulate(
    const SimulationJob& job, const std::function<bool()>& keepGoing) {
    constexpr std::size_t maxResults = 600;
    std::unique_lock lock(m_mutex);
    for (const auto& [known, time] : m_results)
        if (known == job)
            return time;
    lock.unlock();
    const std::optional<EpochTime> time = directSimulator(keepGoing)(job);
    if (!keepGoing())
        throw RunStopped();
    lock.lock();
    m_results.emplace_front(job, time);
    if (m_results.size() > maxResults)
        m_results.pop_back();
    return time;
}

} // namespace ringside
