// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/prediction/simulators.h"
#include "views/portable/whatif/curves.h"

#include <deque>
#include <mutex>

namespace ringside {

/// Estimates points of curves on all cores, and keeps the latest simulations. For any thread.
class SimulationCache {
public:
    /// It throws RunStopped once `keepGoing` returns false.
    CurveEstimator estimator(const std::function<bool()>& keepGoing);

private:
    std::optional<EpochTime> simulate(const SimulationJob&, const std::function<bool()>& keepGoing);

    std::mutex m_mutex;
    std::deque<std::pair<SimulationJob, std::optional<EpochTime>>> m_results; ///< newest first
};

} // namespace ringside
