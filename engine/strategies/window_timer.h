// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/node/node.h"
#include "engine/strategies/run_plan.h"

#include <optional>
#include <vector>

namespace ringside {

/// Applies architecture.activation_window for one eager-SGD worker.
///
/// Workers receive a result at different times, so equally fast workers finish their next gradients
/// at different times, and the last of them would miss the round that the first one starts. A
/// worker that began its gradient on the previous result therefore delays its contribution until
/// the gradient is ready. It gives up when it has computed for the normal time, or after the
/// window's length. A straggler thus delays a round no longer than a normal worker in its place.
class WindowTimer {
public:
    WindowTimer(Node&, const Scenario&, const RunPlan&);

    /// The links are those of `scenario` from this time on.
    void setLinks(Time from, const Scenario& scenario);
    void forgetChanges() { m_lengths.resize(1); }

    /// The worker has the result of the round before, and begins once its last message has left.
    void expectGradient(Step round);
    void beginGradient(Step round);
    void endGradient(Step round);
    /// Returns when the worker contributes to `round`, which has been activated.
    Task<> passed(Step round);

private:
    struct Gradient {
        Step round = 0;
        Time normalEnd = Time::max(); ///< known once it has begun
        bool isAwaited = false;
    };

    Task<> closedBy(Step round, Time deadline);

    Node& m_node;
    bool m_isOn, m_usesWallClock;
    Time m_normal;
    std::vector<std::pair<Time, Time>> m_lengths; ///< start and length, by start
    std::optional<Gradient> m_gradient;
    Step m_finishedRound = -1; ///< of the last finished gradient
};

} // namespace ringside
