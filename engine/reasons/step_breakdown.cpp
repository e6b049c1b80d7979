// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/reasons/step_breakdown.h"

#include <deque>
#include <mutex>

namespace ringside {

double StepBreakdown::workPerStep() const {
    const std::optional<TransformerSettings>& model = scenario.model.transformer;
    return static_cast<double>(globalBatch(scenario)) * (model ? model->sequence : 1);
}

std::optional<StepBreakdown> stepBreakdown(
    const Scenario& scenario, std::int64_t samples, double seconds, const StepTimer& timer) {
    constexpr std::size_t maxCached = 64;
    static std::mutex mutex;
    static std::deque<StepBreakdown> cache; // newest first
    std::unique_lock lock(mutex);
    for (const StepBreakdown& known : cache)
        if (known.seconds == seconds && known.samples == samples && known.scenario == scenario)
            return known;
    lock.unlock();
    const std::optional<StepParts> parts = stepParts(scenario, seconds, timer);
    if (!parts)
        return std::nullopt;
    const StepBreakdown breakdown{scenario, samples, seconds, *parts, stepCounts(scenario)};
    lock.lock();
    cache.push_front(breakdown);
    if (cache.size() > maxCached)
        cache.pop_back();
    return breakdown;
}

} // namespace ringside
