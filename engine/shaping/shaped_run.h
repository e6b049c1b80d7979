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

    /// Adds the results once the nodes have exited. Only an undisturbed run tests the model.
    void complete(RunRow&, bool isUndisturbed) const;

private:
    const Scenario& m_scenario;
    double m_slowdown;
    ShapedNetwork m_network;
    StepRate m_rate;
    HostLoad m_load;
};

} // namespace ringside
