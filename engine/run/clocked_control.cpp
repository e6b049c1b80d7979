// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/clocked_control.h"

#include "engine/scenario/architectures.h"
#include "engine/strategies/planned_stops.h"

#include <algorithm>
#include <cmath>
#include <csignal>

namespace ringside {

namespace {

/// Wall time after which every node has an order, and has told of the steps it finished before.
constexpr double orderSeconds = 0.015;
constexpr auto orderNanoseconds = static_cast<std::int64_t>(orderSeconds * 1e9);

bool needsSignal(FaultAction action) {
    return action == FaultAction::Kill || action == FaultAction::Freeze
        || action == FaultAction::Resume || action == FaultAction::Restart;
}

} // namespace

ControlAnswer ClockedControl::pause() {
    if (m_run.time.paused())
        return {false, "the run is paused already"};
    const std::int64_t at = monotonicNanoseconds() + orderNanoseconds;
    m_run.time.pause(at);
    m_run.nodes.sendToLiving(PauseMessage{at});
    record(m_run.time.at(at), ChangeAction::Pause);
    return {true, "The run is paused."};
}

ControlAnswer ClockedControl::resume() {
    if (!m_run.time.paused())
        return {false, "the run is not paused"};
    record(m_run.time.at(*m_run.time.pausedAt()), ChangeAction::Continue);
    m_run.nodes.sendToLiving(
        ContinueMessage{m_run.time.resume(monotonicNanoseconds() + orderNanoseconds)});
    return {true, "The run has resumed."};
}

ControlAnswer ClockedControl::setPace(double) {
    return {false,
        "the pace cannot be changed, because this run is not emulated and runs in real time"};
}

ControlAnswer ClockedControl::set(const std::string&, const std::string&) {
    return {
        false, "settings cannot be changed during this run, because the network is not emulated"};
}

/// The fastest worker's step may end before the order arrives, so short steps get a few more.
Step ClockedControl::nextCommonStep() const {
    const Step rounds = m_run.journal.rounds().rounds();
    const double seconds
        = rounds > 0 ? m_run.time.wallSeconds() / static_cast<double>(rounds) : orderSeconds;
    const double more = std::floor(orderSeconds / std::max(seconds, 1e-4));
    return m_run.journal.mostStepsDone() + 1 + static_cast<Step>(more);
}

std::string ClockedControl::atOnce(const std::string& action) {
    if (action == "\"nan\"")
        return "{\"step\":" + std::to_string(nextCommonStep()) + '}';
    const double soon = m_run.time.now().seconds() + orderSeconds;
    return "{\"cluster_s\":" + std::to_string(soon) + '}';
}

ControlAnswer ClockedControl::inject(const PlannedFault& fault, bool planned) {
    if (needsSignal(fault.action) && !planned) {
        carryOut(fault);
        return {true,
            fault.action == FaultAction::Restart
                ? fault.node + " is restarting and will report when it has rejoined."
                : fault.action == FaultAction::Kill ? fault.node + " is being killed (SIGKILL)."
                : fault.action == FaultAction::Freeze
                ? fault.node + " is being frozen (SIGSTOP)."
                : fault.node + " is being resumed (SIGCONT)."};
    }
    m_faults.add(fault);
    m_planned.push_back(fault);
    if (!needsSignal(fault.action))
        tellAll(fault);
    if (fault.step)
        return {true, "Scheduled for step " + std::to_string(*fault.step) + '.'};
    return {true, "Scheduled at " + std::to_string(*fault.clusterS) + " s."};
}

void ClockedControl::turn() {
    if (m_run.time.paused())
        return;
    Step begun = m_run.journal.mostStepsDone();
    // Who has done its last step begins no other; of a shared pool nobody knows which is the last.
    const ArchitectureSettings& architecture = m_run.scenario.architecture;
    if (!updatesOnArrival(architecture.kind) || architecture.quota == Quota::PerWorker)
        begun = std::min(begun, m_run.plan.maxSteps() - 1);
    for (const PlannedFault& fault : m_faults.due(begun, m_run.time.now().seconds()))
        carryOut(fault);
    const auto& changes = m_run.journal.changes();
    while (m_judged < changes.size())
        judge(changes[m_judged++]);
    lookAfterFrozen();
}

/// What no synchronous step can outlast ends the run, unless somebody may mend it.
void ClockedControl::judge(const ChangeEvent& change) const {
    if (!isSynchronous(m_run.scenario.architecture.kind))
        return;
    const bool cut = change.action == ChangeAction::Cut && !m_run.mayBeMended()
        && !m_faults.willEnd(FaultAction::Heal, m_run.nodes.nameOf(change.node));
    if (cut || change.action == ChangeAction::Drop)
        throw RunFailed(waitsForEver(change.peer, {change}), m_run.scenario.cluster.workers);
}

void ClockedControl::lookAfterFrozen() const {
    constexpr std::int64_t patience = 2'000'000'000; // ns
    for (Rank rank = 0; !m_run.mayBeMended() && rank < m_run.nodes.count(); ++rank) {
        const auto frozen = m_run.nodes[rank].frozenAt;
        if (frozen && monotonicNanoseconds() - *frozen > patience
            && !m_faults.willEnd(FaultAction::Resume, m_run.nodes.nameOf(rank)))
            throw RunFailed({.topic = Topic::Frozen, .node = rank}, m_run.scenario.cluster.workers);
    }
}

/// A fault that needs a signal; of the others the nodes tell, but for a heal.
void ClockedControl::carryOut(const PlannedFault& fault) {
    const Rank rank = m_run.nodes.rankOf(fault.node);
    RunNode& node = m_run.nodes[rank];
    if (!node.lives() && fault.action != FaultAction::Restart)
        return;
    ChangeEvent event{.at = m_run.time.now(), .node = rank, .step = fault.step.value_or(-1)};
    Supervision& supervisor = m_run.nodes.supervisor();
    switch (fault.action) {
    case FaultAction::Restart:
        event.action = ChangeAction::Kill;
        if (node.lives())
            m_run.journal.change(event);
        return m_clockedDeaths.restart(rank);
    case FaultAction::Kill:
        event.action = ChangeAction::Kill;
        supervisor.signal(rank, SIGKILL);
        break;
    case FaultAction::Freeze:
        event.action = ChangeAction::Freeze;
        node.frozenAt = monotonicNanoseconds();
        supervisor.signal(rank, SIGSTOP);
        break;
    case FaultAction::Resume:
        event.action = ChangeAction::Resume;
        node.frozenAt.reset();
        supervisor.signal(rank, SIGCONT);
        break;
    default:
        event.action = ChangeAction::Heal;
        event.at = std::max(event.at, Time::fromSeconds(fault.clusterS.value_or(0)));
        event.peer = m_run.nodes.rankOf(fault.peer);
        break;
    }
    m_run.journal.change(event);
}

Time ClockedDeaths::lose(Rank rank, Step step, const ProcessEnd& how) {
    m_nodes[rank].life = RunNode::Life::Ended;
    m_nodes[rank].frozenAt.reset();
    if (m_restarted.erase(rank) > 0)
        m_departures.restart(rank, now(), step);
    else
        m_departures.died(rank, step, how, now());
    tellWhoIsAwaited(rank);
    return now();
}

void ClockedDeaths::restart(Rank rank) {
    if (!m_nodes[rank].lives())
        return m_departures.restart(rank, now());
    m_restarted.insert(rank);
    m_nodes.supervisor().signal(rank, SIGKILL);
}

void ClockedDeaths::send(Rank to, const CoordinatorMessage& order) {
    if (std::holds_alternative<EndMessage>(order))
        m_nodes.supervisor().signal(to, SIGKILL);
    else
        Deaths::send(to, order);
}

} // namespace ringside
