// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/process/generation.h"

#include <sys/resource.h>

#include <algorithm>

namespace ringside {

namespace {

constexpr std::int64_t accountEvery = 500'000'000; // ns

double processorSeconds() {
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    const auto seconds = [](const timeval& time) {
        return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) * 1e-6;
    };
    return seconds(usage.ru_utime) + seconds(usage.ru_stime);
}

/// On shaped links the kernel delays messages, although the scenario describes an emulation.
std::shared_ptr<const NicSettings> interfaceSettings(const GenerationSetup& setup) {
    Scenario scenario = setup.scenario;
    scenario.cluster.emulate = !setup.plan.native;
    return nicSettings(scenario);
}

} // namespace

Generation::Generation(const GenerationSetup& setup, std::unique_ptr<ProcessWire> wire, Time now)
    : m_start(setup.start)
    , m_scenario(setup.scenario)
    , m_loop(now)
    , m_trace(setup.endpoint, m_loop, setup.rank, setup.start.generation)
    , m_wire(std::move(wire))
    , m_computer(m_loop)
    , m_node({m_loop, m_wire->pool(), m_trace, *m_wire, m_computer, setup.rank,
          m_scenario.cluster.workers, serverCount(m_scenario), interfaceSettings(setup)})
    , m_participant(m_node, m_scenario, setup.plan, setup.train)
    , m_processorSecondsBefore(processorSeconds()) {
    m_starter.participant = &m_participant;
    m_starter.join = setup.start.join;
    m_loop.at(std::max(m_loop.now(), setup.start.due), Order::Other, setup.rank, &m_starter);
    m_nextAccount = std::max(setup.leader.own(setup.start.t0Nanoseconds), monotonicNanoseconds())
        + accountEvery;
}

Generation::~Generation() {
    m_node.fail(std::make_exception_ptr(RunStopped()));
    m_loop.runPosted(); // the programs unwind while everything they refer to is alive
    m_computer.drain();
}

void Generation::tell() {
    const std::int64_t now = monotonicNanoseconds();
    if (now >= m_nextAccount) {
        m_nextAccount = now + accountEvery;
        m_trace.account(account());
    }
    if (now >= m_trace.nextFlush()) {
        const Time until = doneUntil();
        if (m_starter.started)
            m_node.flushState(until);
        m_trace.flush(until);
    }
}

void Generation::order(const Instruction& what) {
    PendingOrder& order = m_orders.emplace_back();
    order.generation = this;
    order.what = what;
    const Time due = std::visit([](const auto& message) { return message.due; }, what);
    m_loop.at(orderTime(due), Order::Other, 0, &order);
}

void Generation::obey(PendingOrder& order) {
    m_gaveUp = m_gaveUp || std::holds_alternative<GiveUpMessage>(order.what);
    if (!m_gaveUp && m_node.keeps(&order))
        return;
    ++m_obeyed;
    if (const auto* halt = std::get_if<HaltMessage>(&order.what))
        report(HaltedMessage{m_start.generation, halt->attempt,
            m_participant.halt(halt->dead, halt->joining), m_loop.now()});
    else if (const auto* depart = std::get_if<DepartMessage>(&order.what))
        m_participant.goOn(depart->departure);
    else if (std::holds_alternative<EndMessage>(order.what))
        end();
}

NodeAccount Generation::account() const {
    NodeAccount account = m_node.account();
    account.headerBytesSent = m_wire->headerBytesSent();
    account.droppedEvents = static_cast<std::int64_t>(m_trace.dropped());
    account.processorSeconds = processorSeconds() - m_processorSecondsBefore;
    return account;
}

FinalMessage Generation::finish() {
    m_node.flushState(Time::max());
    FinalMessage final;
    final.generation = m_start.generation;
    final.complete = complete();
    final.account = account();
    m_trace.account(final.account);
    m_trace.flush(Time::max());
    while (!m_trace.emptied()) { // the coordinator takes it, or ends this process
        const timespec pause{0, 5'000'000};
        nanosleep(&pause, nullptr);
        m_trace.flush(Time::max());
    }
    final.account.droppedEvents = static_cast<std::int64_t>(m_trace.dropped());
    final.nextSequence = m_trace.nextSequence();
    return final;
}

} // namespace ringside
