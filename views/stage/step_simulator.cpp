// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/step_simulator.h"

#include <algorithm>

namespace ringside {

namespace {

/// Whether a longer simulation would give more.
bool couldGoOn(const std::shared_ptr<const SimulatedSteps>& steps) {
    return steps && !steps->store.end() && std::ssize(steps->store.rounds()) >= steps->requested;
}

} // namespace

/// Each simulation starts again from step 0, so it is several times as long as the one before.
void StepSimulator::request(const WantedSimulations& wanted, Step shown) {
    constexpr double maxOperations = 1e11;
    constexpr Step firstSteps = 4, growth = 6;
    if (wanted != m_wanted) {
        m_job.cancel();
        m_own = wanted.own == m_wanted.own ? m_own : nullptr;
        m_baseline = wanted.baseline == m_wanted.baseline ? m_baseline : nullptr;
        m_wanted = wanted;
        m_requested = 0;
    }
    if ((!wanted.own && !wanted.baseline) || shown + 1 < m_requested
        || (m_requested > 0 && !couldGoOn(m_own) && !couldGoOn(m_baseline)))
        return;
    m_requested = m_requested == 0 ? shown + firstSteps : growth * (shown + 1);
    m_job.start([this, wanted, steps = m_requested](const LatestJob::Control& job) {
        for (const auto& [scenario, member] : {std::pair(&wanted.own, &StepSimulator::m_own),
                 {&wanted.baseline, &StepSimulator::m_baseline}})
            if (const auto simulated
                = simulatedSteps(*scenario, steps, maxOperations, job.keepGoing))
                job.post([this, member, simulated] {
                    this->*member = simulated;
                    emit changed();
                });
    });
}

SceneContext StepSimulator::completed(SceneContext context) const {
    context.ownSteps = m_own;
    context.baselineSteps = m_baseline;
    return context;
}

} // namespace ringside
