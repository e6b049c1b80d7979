// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/shaping/step_rate.h"

#include "engine/scenario/whole_epoch.h"
#include "engine/sim/simulation.h"

namespace ringside {

StepRate::StepRate(const Scenario& scenario, std::int64_t samples)
    : m_stepsPerEpoch(static_cast<double>(stepsPerEpoch(scenario, samples))
          * wholeEpochFactor(scenario, samples))
    , m_period(static_cast<std::size_t>(localStepCount(scenario.architecture)))
    , m_countsRounds(isEager(scenario.architecture.kind) && !hasSampleEpochs(scenario))
    , m_settlesSlowly(updatesOnArrival(scenario.architecture.kind))
    , m_starts(static_cast<std::size_t>(scenario.cluster.workers)) { }

void StepRate::step(const StepEvent& event) {
    if (!m_countsRounds)
        m_starts.at(static_cast<std::size_t>(event.node)).push_back(event.computeBegin);
}

void StepRate::contribution(const ContributionEvent& event) {
    if (m_countsRounds)
        m_starts.at(static_cast<std::size_t>(event.worker)).push_back(event.snapshot);
}

double StepRate::epochSeconds() const {
    const std::size_t stride = m_countsRounds ? 1 : m_period;
    double rate = 0;
    for (const std::vector<Time>& starts : m_starts) {
        if (starts.size() <= 2 * stride)
            return 0;
        const std::size_t periods = (starts.size() - 1) / stride;
        const std::size_t first = m_settlesSlowly ? periods / 2 : 1;
        rate += static_cast<double>((periods - first) * m_period)
            / (starts[periods * stride] - starts[first * stride]).seconds();
    }
    return m_stepsPerEpoch * static_cast<double>(m_starts.size()) / rate;
}

SimulatedTimes simulatedTimes(const Scenario& scenario, std::int64_t samples) {
    StepRate rate(scenario, samples);
    Simulation simulation(scenario, planOf(scenario, samples, 0, nullptr), nullptr, rate);
    simulation.run();
    return {rate.epochSeconds(), simulation.end().seconds(), simulation.accounts()};
}

} // namespace ringside
