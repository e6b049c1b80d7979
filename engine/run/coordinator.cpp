// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/run/coordinator.h"

#include "engine/process/process_clock.h"
#include "engine/results/host.h"
#include "engine/run/clocked_control.h"
#include "engine/run/coupled_control.h"
#include "engine/shaping/shaped_run.h"
#include "engine/strategies/live_change.h"
#include "engine/trace/remark_text.h"

#include <algorithm>
#include <cmath>
#include <iterator>

namespace ringside {

namespace {

constexpr std::int64_t progressEvery = 100'000'000; // ns

// How long the end of a run waits while nothing arrives.
constexpr int pollMilliseconds = 10;
constexpr int pollsForReply = 100; // a node may hang in a user's code
constexpr int pollsForAnnouncedRows = 2000; // from a node that is known to work

/// By the clock every node has the order before time 0; ns.
std::int64_t startsIn(const RunNodes& nodes) {
    return nodes.leash() ? 0 : 60'000'000 + 5'000'000LL * nodes.count();
}

} // namespace

Coordinator::Coordinator(
    const Scenario& scenario, const CoordinatorOptions& options, RunObserver& observer)
    : m_scenario(scenario)
    , m_options(options)
    , m_observer(observer) { }

Coordinator::~Coordinator() = default;

void Coordinator::watch(int descriptor, std::function<void()> handler) {
    m_watches.push_back({descriptor, std::move(handler)});
}

void Coordinator::stop(Topic why) {
    if (m_stopAsked)
        return;
    m_stopAsked = why;
    m_observer.stateChanged(RunState::Stopping, reasonOf({.topic = why}));
}

std::string Coordinator::reasonOf(const Remark& end) const {
    return endText(end, m_journal->changes(), m_scenario.cluster.workers);
}

EndRow Coordinator::run() {
    prepare();
    EndRow row;
    try {
        m_observer.stateChanged(RunState::Starting, "");
        startNodes();
        meet();
        calibrate();
        train();
    } catch (const RunStopped&) {
        row.outcome = Outcome::Stopped;
        row.topic = *m_stopAsked;
    } catch (const FileError&) {
        stopNodes();
        throw;
    } catch (const RunFailed& error) {
        row = {error.why, Outcome::Failed};
    } catch (const Error& error) {
        row = {{.text = error.what()}, Outcome::Failed};
    }
    return end(row);
}

// --- the run
// -----------------------------------------------------------------------------------------

/// What decides about deaths and orders is another matter where the nodes are coupled than by the
/// clock.
void Coordinator::makeLeaders() {
    m_time.emplace(
        m_nodes->leash(), *m_journal, m_shaping ? std::llround(m_shaping->slowdown()) : 1);
    const TrainingRun run{
        m_scenario, m_plan, *m_nodes, *m_journal, *m_time, [this] { return mayBeMended(); }};
    const Deaths::Services services{[this](const ChangeEvent& event) {
                                        m_rows->add(event);
                                        m_observer.changed(event);
                                    },
        [this](const Remark& remark) { warn(remark); },
        [this](Rank rank, const StartMessage& start) { join(rank, start); }};
    if (m_nodes->leash()) {
        auto deaths = std::make_unique<CoupledDeaths>(m_scenario, m_plan, *m_nodes, services);
        m_control = std::make_unique<CoupledControl>(run, *deaths);
        m_deaths = std::move(deaths);
    } else {
        auto deaths
            = std::make_unique<ClockedDeaths>(m_scenario, m_plan, *m_nodes, *m_time, services);
        m_control = std::make_unique<ClockedControl>(run, *deaths);
        m_deaths = std::move(deaths);
    }
}

void Coordinator::train() {
    m_recorder->run(m_run);
    m_expectedStepSeconds = expectedStepSeconds();
    m_training = true;
    m_processorBefore = processorSecondsSoFar();
    m_rows.emplace(m_nodes->count(), m_nodes->leash() != nullptr);
    makeLeaders();
    if (m_nodes->leash()) // else the control tells of them
        for (const ChangeEvent& row : plannedRows(m_scenario))
            m_journal->plan(row);
    m_time->begin(monotonicNanoseconds() + startsIn(*m_nodes));
    if (m_nodes->leash())
        m_nodes->leash()->begin();
    // Other machines have other clocks; coupled nodes need none.
    m_nodes->hub().sendToAll(StartMessage{.t0Nanoseconds = m_nodes->leash() ? 0 : m_time->origin(),
        .measuredSeconds = m_plan.measuredSeconds,
        .slowdown = m_time->slowdown()});
    m_lastStepSeen = m_lastOrder = monotonicNanoseconds();
    m_observer.stateChanged(RunState::Running, "");
    m_sleep.look();
    while (!isOver()) {
        turn(5);
        lookAfterSleep();
        if (m_nodes->leash())
            m_nodes->leash()->turn(m_sleep.lastLook());
        m_deaths->turn();
        m_control->turn();
        lookAfterNodes();
        tellProgress();
    }
    if (m_deaths->reason())
        throw RunFailed(*m_deaths->reason(), m_scenario.cluster.workers);
}

/// A run that was given up is over when nobody has anything left to tell.
bool Coordinator::isOver() const {
    const bool gaveUp = m_deaths->reason().has_value();
    return std::ranges::all_of(*m_nodes, [&](const RunNode& node) {
        return gaveUp ? node.hasEnded() || node.final : node.isDone();
    });
}

void Coordinator::tellProgress() {
    if (monotonicNanoseconds() < m_nextProgress)
        return;
    m_nextProgress = monotonicNanoseconds() + progressEvery;
    m_journal->collectEvaluations();
    RunProgress progress;
    progress.step = m_journal->rounds().rounds();
    progress.steps = m_plan.steps;
    progress.epochs = static_cast<Epoch>(
        (m_plan.origin() + m_plan.steps + m_plan.stepsPerEpoch - 1) / m_plan.stepsPerEpoch);
    progress.epoch = std::min<Epoch>(progress.epochs,
        static_cast<Epoch>((m_plan.origin() + progress.step) / m_plan.stepsPerEpoch) + 1);
    if (const auto& tracker = m_journal->sampleEpochs()) {
        progress.steps = tracker->expectedRounds();
        progress.epochs = tracker->expectedEpochs();
        progress.epoch = std::min<Epoch>(progress.epochs, tracker->completed() + 1);
    }
    m_stalledUntil = stalledUntil();
    progress.stalled = m_stalledUntil.has_value();
    progress.clusterS = std::max(m_journal->latest(), m_stalledUntil.value_or(Time{})).seconds();
    progress.wallS = m_time->wallSeconds();
    if (progress.step > 0)
        progress.wallLeftS = progress.wallS * static_cast<double>(progress.steps - progress.step)
            / static_cast<double>(progress.step);
    m_observer.progress(progress);
}

// --- the end
// -----------------------------------------------------------------------------------------

void Coordinator::stopNodes() {
    m_endingNodes = true;
    if (!m_nodes)
        return;
    if (m_training)
        collectLastRows();
    Supervision& supervisor = m_nodes->supervisor();
    m_nodes->hub().sendToAll(ExitMessage{});
    supervisor.stop();
    const std::int64_t deadline = monotonicNanoseconds() + 2'600'000'000;
    while (supervisor.alive() > 0 && monotonicNanoseconds() < deadline)
        turn(10);
    supervisor.stopAndWait();
    while (auto arrival = m_nodes->hub().receive())
        handle(std::move(*arrival));
    for (Rank rank = 0; m_rows && rank < m_nodes->count(); ++rank)
        m_rows->end(rank);
    playRows();
    if (m_training)
        reportMissingRows();
}

/// Control messages overtake telemetry, which has its own socket, and a node that exits discards
/// what it could not send yet. So the nodes stay until all rows that they announce have arrived.
void Coordinator::collectLastRows() {
    const Supervision& supervisor = m_nodes->supervisor();
    m_nodes->hub().sendToAll(StopMessage{});
    const auto remainingPolls = [&](int idlePolls) {
        int limit = 0;
        for (Rank rank = 0; rank < m_nodes->count(); ++rank) {
            const RunNode& node = (*m_nodes)[rank];
            const bool canReply
                = !node.hasEnded() && supervisor.isAlive(rank) && !supervisor.isStopped(rank);
            if (canReply && (node.final || node.lastSequence) && !node.hasReportedAll())
                limit = pollsForAnnouncedRows;
            else if (node.rowsInFlight() > 0 || (canReply && !node.lastSequence))
                limit = std::max(limit, pollsForReply);
        }
        return limit - idlePolls;
    };
    // Counting polls instead of time excludes any time for which this process did not run.
    for (int idlePolls = 0; remainingPolls(idlePolls) > 0;) {
        const std::uint64_t before = m_arrivals;
        turn(pollMilliseconds);
        idlePolls = m_arrivals == before ? idlePolls + 1 : 0;
    }
}

void Coordinator::reportMissingRows() {
    for (Rank rank = 0; rank < m_nodes->count(); ++rank) {
        const RunNode& node = (*m_nodes)[rank];
        m_lostRows += static_cast<std::int64_t>(node.rowsInFlight());
        const auto isDeath = [&](const ChangeEvent& change) {
            return change.node == rank && change.action == ChangeAction::Depart;
        };
        if (node.lives() && !node.final && std::ranges::none_of(m_journal->changes(), isDeath))
            m_recorder->note(
                {{.topic = Topic::RowsLost, .node = rank}, NoteKind::Warning, m_journal->latest()});
    }
    if (m_lostRows > 0)
        warn({.topic = Topic::RowsLost, .amount = static_cast<double>(m_lostRows)});
}

std::string Coordinator::recordFailure() const {
    if (std::string failure = m_recorder->failure(); !failure.empty() || m_lostRows == 0)
        return failure;
    return "The run file is incomplete: " + std::to_string(m_lostRows)
        + " events did not reach the coordinator.";
}

std::string Coordinator::savedRecord() const {
    return m_recorder->savedPath();
}

EndRow Coordinator::end(EndRow row) {
    if (!m_stopAsked)
        m_observer.stateChanged(RunState::Stopping, reasonOf(row));
    const double wall = m_training ? m_time->wallSeconds() : 0;
    stopNodes();
    static_cast<Remark&>(row) = m_journal->withWaitCycle(row); // needs the nodes' last rows
    if (m_training)
        endTraining(row, wall);
    const bool whole = row.outcome == Outcome::Finished || (m_deaths && m_deaths->reason());
    m_journal->finish(whole ? row.cluster : m_journal->latest());
    judge(row);
    if (m_shaping) {
        for (Rank rank = 0; m_nodes && rank < m_nodes->count(); ++rank)
            if (const auto& final = (*m_nodes)[rank].final)
                m_shaping->noteDelays(final->lateSeconds, final->overrunSeconds);
        m_shaping->complete(m_run, row, !m_journal->changes().empty());
        m_recorder->run(m_run);
    }
    row.weightsSha256 = m_journal->weightsSha256();
    row.recordingSeconds = m_recorder->writerSeconds();
    m_recorder->finish(row);
    if (row.outcome == Outcome::Finished)
        row.text = recordFailure();
    m_control.reset();
    m_deaths.reset();
    m_nodes.reset();
    m_observer.stateChanged(RunState::Idle, reasonOf(row));
    return row;
}

/// What is known once all nodes have ended: how long it took, and which plans came.
void Coordinator::endTraining(EndRow& row, double wall) {
    double processor = processorSecondsSoFar() - m_processorBefore;
    row.cluster = std::max(m_journal->latest(), m_deaths->end());
    if (row.outcome == Outcome::Stopped)
        row.cluster = std::max(row.cluster, m_stalledUntil.value_or(Time{}));
    for (const RunNode& node : *m_nodes)
        if (node.final) {
            processor += node.final->account.processorSeconds;
            row.cluster = std::max(row.cluster, node.final->account.finish);
        }
    recordClocks();
    m_deaths->departures().recordOpen(row.cluster);
    playRows();
    m_journal->reach(row.cluster);
    if (row.outcome == Outcome::Finished)
        for (const Remark& missed : missedFaults(m_control->planned(), m_journal->changes(),
                 m_scenario.cluster.workers, m_journal->mostStepsDone(), row.cluster))
            warn(missed);
    row.wallS = wall;
    row.processorLoad = wall > 0 ? processor / (wall * m_nodes->supervisor().cores()) : 0;
}

/// How those of other machines went, where nodes go by them.
void Coordinator::recordClocks() {
    for (MachineRow machine : m_nodes->supervisor().machines()) {
        if (machine.clockBandS == 0)
            continue;
        for (Rank rank = machine.firstNode; rank <= machine.lastNode; ++rank)
            if (const auto& final = (*m_nodes)[rank].final)
                machine.earlyArrivals += final->earlyArrivals;
        m_recorder->machine(machine);
    }
}

/// A run that has finished must keep what its architecture promises.
void Coordinator::judge(EndRow& row) const {
    row.replicasIdentical = m_journal->rounds().replicasIdentical();
    const ArchitectureSettings& architecture = m_scenario.architecture;
    // Who applies every result in order never diverges; "newest" loses some, and may.
    const bool mustAgree = (isSynchronous(architecture.kind) && !m_scenario.python)
        || (isEager(architecture.kind) && architecture.missedResults == MissedResults::Queue);
    const bool balanced = !m_journal->eager() || m_journal->eager()->ledger().balanced();
    if (row.outcome != Outcome::Finished || m_lostRows > 0
        || (balanced && (!mustAgree || row.replicasIdentical)))
        return;
    row.outcome = Outcome::Failed;
    row.topic = balanced ? Topic::ReplicasDiffer : Topic::LedgerWrong;
}

} // namespace ringside
