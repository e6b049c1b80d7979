// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/host_load.h"
#include "engine/record/rows.h"
#include "engine/shaping/shaped_network.h"
#include "engine/shaping/step_rate.h"

namespace ringside {

/// What a coordinator needs for one run on shaped links.
class ShapedRun {
public:
    /// Keeps a reference to the scenario. Throws ScenarioError for a ShapingLimit, and
    /// ShapingUnavailable.
    ShapedRun(const Scenario&, std::int64_t samples);

    double slowdown() const { return m_slowdown; }
    const ShapedNetwork& network() const { return m_network; }
    StepRate& rate() { return m_rate; }
    double linkCheck() const { return m_linkCheck; }

    void noteSuspension() { m_wasSuspended = true; }
    /// What one node has counted, in cluster seconds.
    void noteDelays(double lateSeconds, double overrunSeconds);
    /// Adds the results once the nodes have exited. Only a run that finished unchanged and without
    /// evidence of a disturbance tests the model. Its distance from the model is no such evidence.
    void complete(RunRow&, const EndRow&, bool wasChanged) const;

private:
    Disturbance disturbanceOf(const EndRow&) const;

    const Scenario& m_scenario;
    double m_slowdown;
    ShapedNetwork m_network;
    double m_linkCheck;
    StepRate m_rate;
    bool m_wasSuspended = false;
    double m_lateSeconds = 0, m_overrunSeconds = 0; ///< the most of any node
    HostLoad m_load;
};

} // namespace ringside
