// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/simulated_steps.h"
#include "views/widgets/latest_job.h"

namespace ringside {

/// Simulates the steps that a table of values needs in the background, ahead of the one on screen.
class StepSimulator : public QObject {
    Q_OBJECT
public:
    /// Forgets the steps of other scenarios.
    void request(const WantedSimulations&, Step shown);
    /// With the steps that are known by now.
    SceneContext completed(SceneContext) const;

signals:
    void changed();

private:
    WantedSimulations m_wanted;
    Step m_requested = 0;
    std::shared_ptr<const SimulatedSteps> m_own, m_baseline;
    LatestJob m_job{5};
};

} // namespace ringside
