// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/sweep/shaped_sweep.h"

#include "engine/shaping/shaping_plan.h"

#include <algorithm>
#include <deque>
#include <mutex>
#include <utility>

namespace ringside {

namespace {

/// The GUI expands a sweep on every refresh, and each plan costs several simulations.
ShapingPlan cachedShapingPlan(const Scenario& scenario) {
    using Entry = std::pair<Scenario, ShapingPlan>;
    constexpr std::size_t maxEntries = 512;
    static std::mutex mutex;
    static std::deque<Entry> cache;
    const std::scoped_lock lock(mutex);
    if (const auto known = std::ranges::find(cache, scenario, &Entry::first); known != cache.end())
        return known->second;
    if (cache.size() == maxEntries)
        cache.pop_front();
    return cache.emplace_back(scenario, shapingPlan(scenario)).second;
}

void requireOnlyShapedRuns(const SweepPlan& plan) {
    if (plan.simulate)
        throw ScenarioError("",
            phrase(
                "a sweep cannot be both simulated (--simulate, or \"simulate\" in its definition) "
                "and measured on shaped links (--shaped-links, or \"shaped_links\")"));
    if (std::ranges::count(plan.axes, runKindPath, &SweepAxis::path) > 0)
        throw ScenarioError(std::string(runKindPath),
            phrase("cannot be varied on shaped links, where every run is measured"));
}

} // namespace

void keepShapeablePoints(
    const SweepPlan& plan, std::vector<SweepPoint>& points, std::vector<SkippedPoint>* skipped) {
    requireOnlyShapedRuns(plan);
    std::vector<SkippedPoint> limited;
    for (SweepPoint& point : std::exchange(points, {})) {
        const ShapingPlan shaping = cachedShapingPlan(point.scenario);
        point.shapedWallSeconds = shaping.wallSeconds;
        if (shaping.limit)
            limited.push_back({point.values, {"", shapingLimitText(shaping)}, shaping});
        else
            points.push_back(std::move(point));
    }
    if (points.empty() && !limited.empty())
        throw ScenarioError("",
            phrase("no run of this sweep can be measured: %1", {limited.front().reason.sentence}));
    if (skipped)
        skipped->insert(skipped->end(), limited.begin(), limited.end());
}

} // namespace ringside
