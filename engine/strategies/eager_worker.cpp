// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/strategies/eager_worker.h"

#include "engine/trace/drift.h"

#include <algorithm>
#include <iterator>

namespace ringside {

EagerWorker::EagerWorker(
    Node& node, Replica& replica, Membership& members, const Scenario& scenario)
    : m_node(node)
    , m_replica(replica)
    , m_members(members)
    , m_settings(scenario.architecture)
    , m_watch(scenario)
    , m_activation(node)
    , m_window(node, scenario, replica.plan())
    , m_buffer(scenario.architecture.lateGradient,
          replica.trains() ? static_cast<std::size_t>(replica.parameters()) : 0)
    , m_delivery(node)
    , m_values(m_buffer.sum().size())
    , m_counted(scenario.architecture.divisor == Divisor::Contributors)
    , m_syncEvery(m_settings.modelSyncEveryEpochs * replica.plan().stepsPerEpoch)
    , m_handsOut(node.rank() == 0 || handedOut(scenario) != HandedOut::One)
    , m_tellsWeights(node.rank() == 0 || replicasDrift(scenario))
    // Each measurement sends a model's worth of data, which would slow down a measured run.
    , m_driftInterval(replica.plan().native ? std::max<Step>(1, replica.steps())
                                            : driftInterval(scenario, replica.steps()))
    , m_rounds(replica.plan().gradientTarget ? Standing::never : replica.steps())
    , m_appliedTotal(replica.plan().initialGradients) {
    constexpr int firstBucketPart = 64; // above those of the barrier and the activation window
    for (int bucket = 0; bucket + 1 < std::ssize(replica.buckets()); ++bucket)
        m_triggers.emplace_back(
            node, members, m_watch, scenario, firstBucketPart + bucket, m_activation);
    m_triggers.emplace_back(node, members, m_watch, scenario, 0, m_activation);
    if (hasSampleEpochs(scenario))
        m_counter.emplace(m_appliedTotal);
    if (isFederated(m_settings))
        m_local.emplace(replica);
    if (replica.trains() && replica.plan().diagnostics && measuresDrift(scenario))
        m_clean.emplace(static_cast<std::size_t>(replica.parameters()), node.workers());
}

Work EagerWorker::gradientWork(bool onResult, int piece) {
    if (onResult)
        m_window.beginGradient(m_round);
    m_started += piece == 0 ? 1 : 0;
    return m_replica.buckets().empty() ? m_replica.gradientWork(m_round, m_started - 1)
                                       : m_replica.pieceWork(m_round, piece, m_started - 1);
}

void EagerWorker::pieceReady(int piece) {
    if (piece + 1 < std::ssize(m_triggers) && m_round == m_taken && m_round < rounds())
        m_triggers[static_cast<std::size_t>(piece)].arrive(m_round);
}

/// The last round is shorter where the run's steps are no multiple of a round's.
bool EagerWorker::takeLocalStep() {
    if (!m_local)
        return false;
    m_replica.requireFinite(m_round);
    const auto totalAfter
        = [this](std::int64_t steps) { return m_appliedTotal + steps * m_node.workers(); };
    m_local->take(rateAfter(totalAfter(m_local->count())));
    if (m_local->count() == m_settings.stepsPerRound
        || totalAfter(m_local->count()) >= m_replica.plan().gradientTarget
        || delivered(rounds() - 1))
        return false;
    m_replica.report(m_round);
    return true;
}

void EagerWorker::discardLocalSteps() {
    if (m_local)
        m_local->finish();
}

Step EagerWorker::gradientReady() {
    m_window.endGradient(m_round);
    m_replica.requireFinite(m_round);
    const bool late = m_round < m_taken;
    if (m_clean)
        m_squaredNorm = m_clean->add(m_replica.gradient().values(), rateAfter(m_appliedTotal));
    // Results are applied between computes only: m_applied is the version it was computed from.
    const int gradients = m_local ? m_local->count() : 1;
    m_buffer.put(
        m_local ? m_local->finish() : m_replica.gradient().values(), m_applied, late, gradients);
    // Between a snapshot and its delivery no round is open that a late worker could join.
    const bool joins = m_settings.lateWorker == LateWorker::Join && m_taken == m_delivered;
    if (late && !joins)
        return m_round;
    m_arrivedAt = std::max(m_round, m_taken);
    m_arrival = m_node.now();
    if (m_arrivedAt < rounds())
        trigger().arrive(m_arrivedAt);
    return std::min(m_arrivedAt, rounds() - 1);
}

Vector EagerWorker::takeSnapshot() {
    Result& result = m_results.emplace_back();
    if (!m_spare.empty()) {
        result.sum = std::move(m_spare.back());
        m_spare.pop_back();
    }
    result.sum.resize(m_values);
    ContributionEvent& event = result.event;
    event.worker = m_node.rank();
    event.round = m_taken++;
    event.snapshot = m_node.now();
    event.arrived = m_arrivedAt == event.round;
    if (m_settings.contribute == Contribute::Buffer || event.arrived)
        event.ages = m_buffer.take(event.round, result.sum);
    else
        std::fill(result.sum.begin(), result.sum.end(), 0.0f);
    m_replica.reportContribution(event.round, result.sum);
    for (const std::int32_t age : event.ages)
        ++(age == 0 ? m_onTime : m_late);
    if (m_counted)
        result.sum.push_back(event.ages.empty() ? 0.0f : 1.0f);
    if (m_watch.isOn())
        std::ranges::copy(
            m_watch.see(event, m_arrival, m_buffer.held()), std::back_inserter(result.sum));
    if (m_counter)
        std::ranges::copy(
            m_counter->contribute(m_buffer.produced()), std::back_inserter(result.sum));
    const ModelPart& last = m_replica.shards().bucket(m_replica.shards().buckets() - 1);
    const auto stated
        = m_replica.statedBytes().transform([&](double bytes) { return bytes * last.fraction; });
    return Vector(result.sum, last.count, stated, riders(result).size());
}

std::span<const float> EagerWorker::riders(const Result& result) const {
    return std::span(result.sum).subspan(m_values);
}

void EagerWorker::countGradients(Result& result) {
    const RunPlan& plan = m_replica.plan();
    if (!m_counter) {
        const std::int64_t before = (plan.origin() + result.event.round) * m_node.workers();
        result.totals = {before, before + m_node.workers()};
        return;
    }
    result.totals = m_counter->update(riders(result).last<GradientCounter::payloadSize>());
    result.event.totalGradients = result.totals.after;
    if (plan.gradientTarget && result.totals.after >= *plan.gradientTarget)
        m_rounds = result.event.round + 1;
}

double EagerWorker::rateAfter(std::int64_t gradients) const {
    return learningRateAfter(m_replica.scenario(),
        static_cast<double>(gradients) / m_node.workers(), m_replica.plan().stepsPerEpoch);
}

/// With sample epochs, a step stands for one gradient per worker.
bool EagerWorker::completesPeriod(const Result& result, Step steps) const {
    return m_counter ? result.totals.crosses(steps * m_node.workers())
                     : (result.event.round + 1) % steps == 0;
}

bool EagerWorker::isEvaluated(const Result& result) const {
    const TrainingSettings& training = m_replica.scenario().training;
    const auto completes = [&](Step period) {
        return period > 0 && result.totals.crosses(period * m_node.workers());
    };
    return m_replica.plan().reportsEveryUpdate || result.event.round + 1 == rounds()
        || completes(training.evaluateEveryEpochs * m_replica.plan().stepsPerEpoch)
        || completes(training.evaluateEverySteps.value_or(0));
}

void EagerWorker::serveRestartedWorkers() {
    if (m_delivered >= rounds())
        m_members.dismissJoiners();
    else if (m_members.givesBefore(m_delivered))
        give(m_delivered);
}

void EagerWorker::deliver() {
    countGradients(m_results.back());
    m_results.back().event.delivered = m_node.now();
    if (m_watch.isOn())
        m_watch.decide(m_delivered, riders(m_results.back()).subspan(m_counted));
    for (RoundTrigger& one : m_triggers)
        one.forget(m_delivered);
    ++m_delivered;
    serveRestartedWorkers();
    m_delivery.raise();
}

void EagerWorker::regroup(const Departure& departure) {
    if (!departure.joined.empty())
        m_watch.beginAnew(departure.from);
    else if (!departure.dead.empty())
        m_watch.nobodyBeginsAfter(departure.from);
    trigger().regroup();
    if (m_arrivedAt >= m_taken && m_arrivedAt < rounds())
        trigger().arriveAgain(m_arrivedAt);
    serveRestartedWorkers();
}

void EagerWorker::startAt(Step round) {
    m_round = m_started = m_taken = m_delivered = m_applied = round;
    m_clean.reset(); // what its process before computed is lost, so the clean path is not known
    if (m_counter)
        m_counter.emplace(std::nullopt);
    m_watch.startAt(round, m_node.now());
    trigger().startAt(round);
}

Task<> EagerWorker::receiveState() {
    if (m_members.firstRound() == 0)
        co_return;
    co_await m_members.receiveState(m_replica.weights(), m_replica.restartState());
    if (m_members.dismissed()) {
        m_rounds = m_members.firstRound();
        m_activation.raise();
    }
}

/// The weights as they are after all rounds before this one, of which this worker may not have
/// applied the last: results are applied between computes only.
void EagerWorker::give(Step round) {
    Replica::State state = m_replica.state();
    const auto pending = static_cast<std::size_t>(round - m_applied);
    const bool newest = m_settings.missedResults == MissedResults::Newest;
    for (std::size_t i = newest && pending > 0 ? pending - 1 : 0; i < pending; ++i) {
        const Result& result = m_results[i];
        state.optimizer.update(state.weights, parametersOf(result), rateAfter(result.totals.before),
            divisorOf(result));
    }
    m_members.give(
        round, m_replica.vectorOf(state.weights), m_replica.restartState(state.optimizer));
}

std::span<const float> EagerWorker::parametersOf(const Result& result) const {
    return std::span(result.sum).first(m_values);
}

/// Results up to this round (exclusive) may be applied now.
Step EagerWorker::applicable() const {
    const bool oneByOne = m_settings.lateWorker == LateWorker::CatchUp
        && m_settings.missedResults == MissedResults::Queue && m_delivered < rounds();
    return oneByOne ? std::min(m_round + 1, m_delivered) : m_delivered;
}

bool EagerWorker::applyUpToSync() {
    const bool newest = m_settings.missedResults == MissedResults::Newest;
    const Step upTo = applicable();
    while (m_applied < upTo) {
        apply(m_results.front(), newest && m_applied + 1 < upTo);
        if (m_syncEvery > 0 && completesPeriod(m_results.front(), m_syncEvery))
            m_dueSyncs.push_back(m_applied);
        m_spare.push_back(std::move(m_results.front().sum));
        m_results.pop_front();
        ++m_applied;
        if (!newest && !m_dueSyncs.empty())
            break;
    }
    if (m_dueSyncs.empty())
        return false;
    m_syncRound = m_dueSyncs.front();
    m_dueSyncs.pop_front();
    return true;
}

double EagerWorker::divisorOf(const Result& result) const {
    if (!m_counted)
        return m_members.groupIn(result.event.round).size();
    return std::max(1.0, static_cast<double>(riders(result).front()));
}

void EagerWorker::apply(Result& result, bool lost) {
    ContributionEvent& event = result.event;
    event.applied = m_node.now();
    event.lost = lost;
    if (!lost) {
        if (m_local)
            m_local->applyMean(parametersOf(result), divisorOf(result));
        else
            m_replica.apply(
                parametersOf(result), rateAfter(result.totals.before), divisorOf(result));
        event.fingerprint = m_replica.fingerprint();
    }
    event.overwritten = static_cast<std::int32_t>(m_buffer.dropped() - m_droppedTold);
    m_droppedTold = m_buffer.dropped();
    m_node.trace().contribution(event);
    m_appliedTotal = result.totals.after;
    if (m_handsOut && isEvaluated(result))
        m_replica.reportWeights(event.round);
    if (m_clean && (completesPeriod(result, m_driftInterval) || event.round + 1 == rounds()))
        tellDrift(event.round);
}

/// Every gradient that this worker has computed so far came from a version up to `round`, and every
/// later one comes from a newer version: its share of the path after the round is complete.
void EagerWorker::tellDrift(Step round) {
    DriftPart part{.worker = m_node.rank(),
        .round = round,
        .at = m_node.now(),
        .content = DriftContent::Share,
        .path = static_cast<std::int32_t>(m_syncsDone),
        .firstParameter = 0,
        .values = m_clean->values()};
    m_node.trace().drift(part);
    if (!m_tellsWeights)
        return;
    part.content = DriftContent::Weights;
    part.values = m_replica.weights().values();
    m_node.trace().drift(part);
}

void EagerWorker::endStep() {
    m_replica.report(m_round, m_squaredNorm);
    m_round = m_settings.lateWorker == LateWorker::CatchUp ? m_round + 1 : m_applied;
}

void EagerWorker::synchronised(ModelSync how) {
    if (how == ModelSync::Average)
        m_replica.divideWeights(m_node.workers());
    ++m_syncsDone;
    if (!m_clean)
        return;
    m_clean->restart(m_buffer.sum(), rateAfter(m_appliedTotal));
    if (m_node.rank() == 0)
        m_node.trace().drift({.worker = 0,
            .round = syncRound(),
            .at = m_node.now(),
            .content = DriftContent::Start,
            .path = static_cast<std::int32_t>(m_syncsDone),
            .firstParameter = 0,
            .values = m_replica.weights().values()});
}

void EagerWorker::checkLedger() const {
    const std::int64_t accounted = m_onTime + m_late + m_buffer.held() + m_buffer.dropped();
    if (m_buffer.produced() != accounted)
        throw Error(nodeName(m_node.rank(), m_node.workers()) + " computed "
            + std::to_string(m_buffer.produced()) + " gradients, but " + std::to_string(accounted)
            + " are accounted for; this is a bug in Ringside");
}

} // namespace ringside
