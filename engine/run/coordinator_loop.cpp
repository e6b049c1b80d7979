// SPDX-License-Identifier: GPL-3.0-or-later
// What the coordinator does while it waits: takes in messages and ends of processes, calls its
// watches.
#include "engine/node/node.h"
#include "engine/process/process_clock.h"
#include "engine/run/coordinator.h"
#include "engine/shaping/shaped_run.h"
#include "engine/trace/change_text.h"

#include <algorithm>
#include <poll.h>
#include <thread>

namespace ringside {

using std::chrono::milliseconds;

namespace {

std::string firstLine(const std::string& text) {
    return text.substr(0, text.find('\n'));
}

} // namespace

void Coordinator::await(const Predicate& done, milliseconds limit, const std::string& what) {
    std::int64_t deadline = monotonicNanoseconds() + std::chrono::nanoseconds(limit).count();
    m_sleep.look();
    while (!done()) {
        if (monotonicNanoseconds() > deadline)
            throw RunFailed({.topic = Topic::NotReady,
                                .amount = static_cast<double>(limit.count()) / 1000,
                                .text = what},
                m_scenario.cluster.workers);
        turn(20);
        if (const auto sleep = m_sleep.look())
            deadline += sleep->counted;
    }
}

/// Many nodes may tell more than can be taken: stops, ends of processes and the clock have their
/// turn all the same.
bool Coordinator::takeArrivals() {
    constexpr int most = 64;
    int taken = 0;
    for (; taken < most; ++taken) {
        auto arrival = m_nodes->hub().receive();
        if (!arrival)
            break;
        ++m_arrivals;
        handle(std::move(*arrival));
    }
    playRows();
    return taken == most;
}

void Coordinator::turn(int timeoutMilliseconds) {
    if (takeArrivals())
        timeoutMilliseconds = 0; // there may be more, of which the descriptors do not tell again
    handleExits();
    if (m_stopAsked && !m_endingNodes)
        throw RunStopped();
    std::vector<pollfd> descriptors;
    for (const int descriptor : m_nodes->hub().descriptors())
        descriptors.push_back({descriptor, POLLIN, 0});
    descriptors.push_back({m_nodes->supervisor().descriptor(), POLLIN, 0});
    for (const Watch& watch : m_watches)
        descriptors.push_back({watch.descriptor, POLLIN, 0});
    if (poll(descriptors.data(), descriptors.size(), timeoutMilliseconds) <= 0)
        return;
    for (std::size_t i = 0; i < m_watches.size(); ++i)
        if (descriptors[descriptors.size() - m_watches.size() + i].revents != 0)
            m_watches[i].handler();
}

void Coordinator::handle(HubArrival&& arrival) {
    if (const auto* control = std::get_if<ControlArrival>(&arrival))
        handle(control->rank, control->message);
    else if (auto* telemetry = std::get_if<TelemetryArrival>(&arrival))
        handle(std::move(telemetry->batch));
    else if (m_recorder)
        m_recorder->note({{.text = "a message that does not belong to this run was dropped: "
                                  + std::get<ForeignArrival>(arrival).reason},
            NoteKind::Warning, m_journal->latest()});
}

void Coordinator::handle(Rank rank, const NodeMessage& message) {
    RunNode& node = (*m_nodes)[rank];
    if (const auto* hello = std::get_if<HelloMessage>(&message)) {
        handle(rank, *hello);
    } else if (std::holds_alternative<ReadyMessage>(message)) {
        node.ready = true;
        if (m_deaths)
            m_deaths->ready(rank);
    } else if (const auto* calibrated = std::get_if<CalibratedMessage>(&message)) {
        m_calibrated[rank] = calibrated->seconds;
    } else if (const auto* final = std::get_if<FinalMessage>(&message)) {
        node.final = *final;
        node.final->account = m_nodes->add(final->account);
        m_recorder->account(node.final->account);
    } else if (const auto* stopped = std::get_if<StoppedMessage>(&message)) {
        node.lastSequence = stopped->nextSequence;
    } else if (const auto* changed = std::get_if<ChangedMessage>(&message)) {
        handle(changed->event);
    } else if (const auto* failed = std::get_if<FailedMessage>(&message)) {
        if (!m_endingNodes && node.lives())
            throw RunFailed(failed->why, m_scenario.cluster.workers);
    } else if (const auto* halted = std::get_if<HaltedMessage>(&message)) {
        m_deaths->report(rank, *halted);
    } else if (const auto* killed = std::get_if<KilledMessage>(&message)) {
        m_deaths->report(rank, *killed);
    } else if (const auto* begun = std::get_if<BegunMessage>(&message)) {
        m_deaths->report(rank, *begun);
    }
}

void Coordinator::handle(Rank rank, const HelloMessage& hello) {
    const std::string name = m_nodes->nameOf(rank);
    if (hello.version != m_options.version)
        throw Error(name + " runs Ringside version " + hello.version + ", but the coordinator runs "
            + m_options.version);
    if (hello.mathsVariant != m_host.mathsVariant)
        throw Error(name + " uses the CPU instruction set " + hello.mathsVariant
            + ", but the coordinator uses " + m_host.mathsVariant
            + ": their results would not be bit-identical");
    (*m_nodes)[rank].contact = hello.contact;
    if (m_deaths)
        m_deaths->greeted(rank);
}

/// Something has taken effect on a node.
void Coordinator::handle(const ChangeEvent& event) {
    m_nodes->add(event);
    m_rows->add(event);
    if (event.action == ChangeAction::Freeze || event.action == ChangeAction::Drop)
        m_observer.changed(event);
}

void Coordinator::handle(TelemetryBatch&& batch) {
    if (!m_training || batch.node < 0 || batch.node >= m_nodes->count())
        return;
    RunNode& node = (*m_nodes)[batch.node];
    m_lostRows += static_cast<std::int64_t>(
        batch.firstSequence - std::min(batch.firstSequence, node.nextSequence));
    node.nextSequence = batch.nextSequence();
    node.heardAt = monotonicNanoseconds();
    node.saidSilent = false;
    if (batch.account)
        m_recorder->account(m_nodes->add(*batch.account));
    m_rows->add(std::move(batch));
}

void Coordinator::playRows() {
    if (!m_rows)
        return;
    m_rows->play([this](const RowOrder::Row& row) {
        m_journal->reach(std::visit([](const auto& told) { return told.at; }, row));
        if (const auto* change = std::get_if<ChangeEvent>(&row))
            m_journal->change(*change);
        else
            record(std::get<TelemetryRow>(row));
    });
}

void Coordinator::record(const TelemetryRow& row) {
    struct Player {
        RunJournal& journal;
        void operator()(const MessageEvent& event) { journal.message(event); }
        void operator()(const StateEvent& event) { journal.state(event); }
        void operator()(const StepEvent& event) { journal.step(event); }
        void operator()(const UpdateEvent& event) { journal.update(event); }
        void operator()(const TriggerEvent& event) { journal.trigger(event); }
        void operator()(const ContributionEvent& event) { journal.contribution(event); }
        void operator()(const MemoryEvent& event) { journal.memory(event); }
        void operator()(const CallEvent& event) { journal.call(event); }
        void operator()(const CandidateEvent& event) { journal.candidates(event); }
        void operator()(const SnapshotSlice& slice) {
            if (slice.drift)
                journal.drift({slice.node, slice.step, slice.at, *slice.drift, slice.path,
                    slice.firstParameter, slice.weights});
            else
                journal.snapshot(
                    {slice.node, slice.step, slice.at, slice.firstParameter, slice.weights});
        }
    };
    m_journal->setWall(m_time->wallSeconds());
    std::visit(Player{*m_journal}, row.told);
    if (const auto* step = std::get_if<StepEvent>(&row.told); step && m_shaping)
        m_shaping->rate().step(*step);
    if (const auto* contribution = std::get_if<ContributionEvent>(&row.told);
        contribution && m_shaping)
        m_shaping->rate().contribution(*contribution);
    if (std::holds_alternative<StepEvent>(row.told)
        || std::holds_alternative<ContributionEvent>(row.told))
        m_lastStepSeen = monotonicNanoseconds();
}

/// That it ended is a change, and told there.
void Coordinator::keepLastWords(const ChildExit& ended) {
    if (!m_endingNodes && !ended.errorOutput.empty())
        m_recorder->note(
            {{.topic = Topic::Wrote, .node = ended.rank, .text = firstLine(ended.errorOutput)},
                outlives(ended) ? NoteKind::Warning : NoteKind::Failure, m_journal->latest()});
}

/// Of a server's end no run gets over.
bool Coordinator::outlives(const ChildExit& ended) const {
    return trains() && m_scenario.architecture.onDeath == OnDeath::Continue
        && ended.rank < m_scenario.cluster.workers;
}

void Coordinator::lose(const ChildExit& ended) {
    const Step step = m_journal->stepsDone(ended.rank);
    const Time at = m_deaths->lose(ended.rank, step, ended.how);
    m_journal->state({.node = ended.rank, .at = at, .state = NodeState::Finished, .step = step});
    m_rows->end(ended.rank);
}

/// Nobody goes on without that node.
void Coordinator::loseForGood(const ChildExit& ended) {
    if (m_endingNodes)
        return;
    const bool trained = m_training && ended.rank < m_scenario.cluster.workers;
    const Time now = m_training ? m_time->now() : Time{};
    m_journal->change(lastingDeathEvent(m_scenario, ended.rank, ended.how,
        trained ? m_journal->stepsDone(ended.rank) : -1, Sequel::Fatal, m_plan.maxSteps(),
        std::max(now, m_journal->latest())));
}

/// A new process takes the place of a dead one's among the others.
void Coordinator::join(Rank rank, StartMessage start) {
    start.slowdown = m_time->slowdown();
    RunNode& node = (*m_nodes)[rank];
    node.life = RunNode::Life::Lives;
    node.heardAt = monotonicNanoseconds();
    m_rows->begin(rank, start.due);
    start.t0Nanoseconds = m_nodes->leash() ? 0 : m_time->origin();
    start.measuredSeconds = m_plan.measuredSeconds;
    m_control->sendPlans(rank);
    m_nodes->hub().send(rank, start);
    if (const auto paused = m_time->pausedAt())
        m_nodes->hub().send(rank, PauseMessage{*paused});
}

void Coordinator::handleExits() {
    std::optional<Remark> fatal;
    const auto tell = [&](const ChildExit& ended) {
        if (m_nodes->wasDiscarded(ended.rank))
            return;
        if (m_deaths && m_deaths->isStarting(ended.rank) && !m_endingNodes)
            return m_deaths->failed(ended.rank,
                "the restarted process " + textOf(ended.how) + ": " + firstLine(ended.errorOutput));
        if (!(*m_nodes)[ended.rank].lives()) {
            (*m_nodes)[ended.rank].life = RunNode::Life::Ended; // it tells nothing more
            return m_rows->end(ended.rank);
        }
        keepLastWords(ended);
        if (outlives(ended))
            return lose(ended);
        loseForGood(ended);
        if (!fatal)
            fatal
                = {.topic = Topic::Death, .node = ended.rank, .text = firstLine(ended.errorOutput)};
    };
    for (const ChildExit& ended : m_nodes->supervisor().collect())
        tell(ended);
    if (!fatal || m_endingNodes)
        return;
    // Others may have died of the same cause: name them together.
    std::this_thread::sleep_for(milliseconds(50));
    for (const ChildExit& ended : m_nodes->supervisor().collect())
        tell(ended);
    throw RunFailed(*fatal, m_scenario.cluster.workers);
}

void Coordinator::warn(const Remark& remark) {
    m_recorder->note({remark, NoteKind::Warning, m_journal->latest()});
    m_observer.warning(remark);
}

} // namespace ringside
