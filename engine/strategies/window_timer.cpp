// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/window_timer.h"

#include "engine/scenario/adaptation/activation_window.h"

#include <algorithm>

namespace ringside {

namespace {

/// A note from a worker to itself: its window for this round is over.
Tag windowClosed(Step round) {
    return {MessageKind::Activation, round, 1};
}

} // namespace

WindowTimer::WindowTimer(Node& node, const Scenario& scenario, const RunPlan& plan)
    : m_node(node)
    , m_isOn(hasActivationWindow(scenario))
    , m_usesWallClock(plan.native) {
    if (m_isOn)
        m_normal.ps = localStepCount(scenario.architecture)
            * normalGradientTime(scenario, plan.measuredSeconds, node.rank()).ps;
    setLinks({}, scenario);
}

void WindowTimer::setLinks(Time from, const Scenario& scenario) {
    m_lengths.emplace_back(from, Time::fromSeconds(activationWindowSeconds(scenario)));
}

void WindowTimer::expectGradient(Step round) {
    if (m_isOn)
        m_gradient = {.round = round};
}

void WindowTimer::beginGradient(Step round) {
    if (!m_isOn)
        return;
    const bool isAwaited = m_gradient && m_gradient->round == round && m_gradient->isAwaited;
    m_gradient = {.round = round, .normalEnd = m_node.now() + m_normal, .isAwaited = isAwaited};
    if (isAwaited)
        m_node.noteAt(windowClosed(round), m_gradient->normalEnd);
}

void WindowTimer::endGradient(Step round) {
    if (m_gradient && m_gradient->isAwaited)
        m_node.note(windowClosed(round));
    m_gradient.reset();
    m_finishedRound = round;
}

Task<> WindowTimer::passed(Step round) {
    const Time now = m_node.now();
    if (!m_isOn || m_finishedRound >= round)
        co_return;
    // The previous result may have arrived just now, so that a gradient is about to begin. A
    // process that wakes up late may also have a finished gradient that it has not yet noticed.
    if (!m_gradient || (m_usesWallClock && m_gradient->normalEnd < now))
        co_await closedBy(round, now);
    if (!m_gradient || m_gradient->round != round || m_gradient->normalEnd < now)
        co_return;
    const auto next = std::ranges::upper_bound(m_lengths, now, {}, &std::pair<Time, Time>::first);
    m_gradient->isAwaited = true;
    co_await closedBy(round, std::min(m_gradient->normalEnd, now + std::prev(next)->second));
    if (m_gradient)
        m_gradient->isAwaited = false;
}

Task<> WindowTimer::closedBy(Step round, Time deadline) {
    m_node.noteAt(windowClosed(round), deadline);
    for (Step closed = -1; closed != round;) { // an earlier window may have left a second note
        const Message note = co_await m_node.receiveAny(windowClosed(round));
        closed = note.step();
    }
}

} // namespace ringside
