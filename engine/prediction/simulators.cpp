// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/prediction/simulators.h"

#include "engine/base/error.h"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

namespace ringside {

Simulator throwingSimulator(std::function<bool()> keepGoing, bool causes) {
    return [keepGoing = std::move(keepGoing), causes](const SimulationJob& job) {
        return std::optional(simulatedEpochTime(job.input.scenario,
            {job.input.computeSeconds, job.input.samples, job.maxSteps, causes, keepGoing}));
    };
}

Simulator directSimulator(std::function<bool()> keepGoing) {
    return [simulator = throwingSimulator(std::move(keepGoing))](
               SimulationJob job) -> std::optional<EpochTime> {
        job.input.scenario.cluster.emulate = true;
        // Users cannot enter the unlimited bandwidth that a step's breakdown needs.
        constexpr double maxBitsPerS = 1e13;
        Scenario checked = job.input.scenario;
        ClusterSettings& cluster = checked.cluster;
        for (double* rate : {&cluster.bandwidthBitsPerS, &cluster.betweenRacks.bandwidthBitsPerS})
            *rate = std::min(*rate, maxBitsPerS);
        try {
            return validate(checked).empty() ? simulator(job) : std::nullopt;
        } catch (const Error&) {
            return std::nullopt;
        }
    };
}

Simulator limitedSimulator(Simulator simulator, double transfers) {
    using Known = std::pair<SimulationJob, std::optional<EpochTime>>;
    struct State {
        double left = 0;
        std::vector<Known> known;
    };
    return
        [simulator = std::move(simulator), state = std::make_shared<State>(State{transfers, {}})](
            const SimulationJob& job) -> std::optional<EpochTime> {
            if (const auto known = std::ranges::find(state->known, job, &Known::first);
                known != state->known.end())
                return known->second;
            if (state->left <= 0)
                return std::nullopt;
            const Scenario& scenario = job.input.scenario;
            state->left -= transfersPerStep(scenario)
                * static_cast<double>(
                    std::min(job.maxSteps, averagedSteps(scenario, job.input.samples)));
            return state->known.emplace_back(job, simulator(job)).second;
        };
}

} // namespace ringside
