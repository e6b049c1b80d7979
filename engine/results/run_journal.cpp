// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/run_journal.h"

#include "engine/results/data_check.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/strategies/replica.h"
#include "engine/trace/drift.h"

#include <QCryptographicHash>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {
bool isAsynchronousServer(const Scenario& scenario) {
    return updatesOnArrival(scenario.architecture.kind);
}
} // namespace

std::string sha256Of(const std::vector<float>& weights) {
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(QByteArrayView(reinterpret_cast<const char*>(weights.data()),
        static_cast<qsizetype>(weights.size() * sizeof(float))));
    return hash.result().toHex().toStdString();
}

RunJournal::RunJournal(const Scenario& scenario, const RunPlan& plan,
    std::shared_ptr<const Dataset> test, RunSink* recorder)
    : m_scenario(scenario)
    , m_plan(plan)
    , m_recorder(recorder)
    , m_rounds(gridOf(scenario),
          isAsynchronousServer(scenario) || hasSampleEpochs(scenario) || scriptOf(scenario)
              ? 0
              : plan.stepsPerEpoch,
          plan.steps, plan.origin())
    , m_updateBook(scenario.cluster.workers, serverCount(scenario),
          isAsynchronousServer(scenario) ? plan.stepsPerEpoch : 0,
          plan.stepsPerEpoch > 0 ? static_cast<Epoch>(plan.origin() / plan.stepsPerEpoch) : 0)
    , m_snapshots(scenario)
    , m_stepsDone(static_cast<std::size_t>(scenario.cluster.workers), 0) {
    if (scenario.python)
        m_rounds.leaveNoGaps();
    if (isEager(scenario.architecture.kind))
        m_eager.emplace(scenario);
    if (hasSampleEpochs(scenario) && plan.stepsPerEpoch > 0)
        m_sampleEpochs.emplace(plan, scenario.cluster.workers);
    if (test && plan.diagnostics && measuresDrift(scenario))
        m_drift.emplace(scenario, firstWeights(scenario, plan));
    if (m_recorder) {
        m_data = dataToRecord(scenario);
        m_recorder->dataset(m_data);
    }
    if (test)
        m_evaluator.emplace(scenario, std::move(test));
}

void RunJournal::message(const MessageEvent& event) {
    m_latest = std::max(m_latest, event.delivered);
    if (m_recorder)
        m_recorder->message(event);
}

void RunJournal::state(const StateEvent& event) {
    m_latest = std::max(m_latest, event.at);
    if (m_recorder)
        m_recorder->state(event);
}

void RunJournal::step(const StepEvent& event) {
    m_latest = std::max(m_latest, event.done);
    if (event.node >= 0 && event.node < m_scenario.cluster.workers)
        m_stepsDone[static_cast<std::size_t>(event.node)] = event.step + 1;
    if (m_recorder)
        m_recorder->step(event);
    m_updateBook.step(event);
    addCompleteEpochs();
    if (m_eager) { // its rounds are known by their contributions
        m_eager->step(event);
        m_rounds.addLoss(event);
        return;
    }
    add(m_rounds.step(event));
}

void RunJournal::add(const RoundBook::Complete& complete) {
    if (complete.round && m_recorder) {
        if (const std::optional<ChunkValues> values = m_chunkValues.take(complete.round->step))
            m_recorder->chunkValues(*values);
        m_recorder->round(*complete.round);
    }
    if (complete.round && m_gathered)
        m_gathered->lastRound = complete.round;
    if (complete.round && m_gathered && scriptOf(m_scenario))
        m_gathered->stepEnds.push_back(complete.round->end);
    if (complete.epoch)
        add(*complete.epoch);
    if (complete.round && m_sampleEpochs)
        for (const EpochRow& row : m_sampleEpochs->add(*complete.round))
            add(row);
}

void RunJournal::trigger(const TriggerEvent& event) {
    m_latest = std::max(m_latest, event.at);
    if (m_recorder)
        m_recorder->trigger(event);
    if (m_eager)
        m_eager->trigger(event);
}

void RunJournal::contribution(const ContributionEvent& event) {
    m_latest = std::max(m_latest, event.delivered);
    if (m_recorder)
        m_recorder->contribution(event);
    if (!m_eager)
        return;
    for (EagerRound& round : m_eager->contribution(event))
        add(round);
}

void RunJournal::add(EagerRound& round) {
    add(m_rounds.eagerRound(round));
    if (m_gathered)
        m_gathered->eagerRounds.push_back(std::move(round));
}

void RunJournal::drift(const DriftPart& part) {
    if (!m_drift)
        return;
    for (const DriftEvent& event : m_drift->add(part)) {
        if (m_gathered)
            m_gathered->drift.push_back(event);
        if (m_recorder)
            m_recorder->drift(event);
    }
}

void RunJournal::memory(const MemoryEvent& event) {
    m_latest = std::max(m_latest, event.at);
    if (m_recorder)
        m_recorder->memory(event);
}

void RunJournal::call(const CallEvent& event) {
    m_latest = std::max(m_latest, event.at);
    m_calls.add(event);
    if (m_recorder)
        m_recorder->call(event);
}

void RunJournal::candidates(const CandidateEvent& event) {
    if (m_recorder)
        m_chunkValues.add(event);
}

Remark RunJournal::withWaitCycle(const Remark& remark) const {
    if (remark.topic != Topic::Waits || !m_scenario.python)
        return remark;
    const std::vector<CallEvent> chain = m_calls.waitChain();
    if (chain.empty())
        return remark;
    return {.topic = Topic::CodeDeadlock,
        .node = chain.front().node,
        .step = chain.front().step,
        .text = "deadlock: " + waitChainText(chain, m_scenario.python->fileName)};
}

void RunJournal::add(const EpochRow& row) {
    m_epochs.push_back(row);
    if (m_recorder)
        m_recorder->epoch(row);
}

void RunJournal::addCompleteEpochs(bool last) {
    for (const EpochRow& row : m_updateBook.take(last))
        add(row);
}

double RunJournal::openEpochLoss() const {
    return isAsynchronousServer(m_scenario) ? m_updateBook.openEpochLoss()
                                            : m_rounds.openEpochLoss();
}

void RunJournal::snapshot(const Snapshot& part) {
    if (auto whole = m_snapshots.add(part))
        add(*whole);
}

void RunJournal::add(SnapshotBook::Whole& whole) {
    m_weightsSha256 = sha256Of(whole.weights);
    keep(whole);
    if (m_evaluator)
        m_evaluator->request(
            {whole.step, whole.at, m_wallS, std::move(whole.weights), whole.spread});
}

/// Weights that depend on timing cannot be computed again, and where workers differ their mean is
/// what a fork goes on from: both are kept.
void RunJournal::keep(const SnapshotBook::Whole& whole) {
    constexpr std::size_t most = 64 << 20;
    const std::size_t bytes = whole.weights.size() * sizeof(float);
    // Large models are stored only if they cannot be recomputed.
    if (m_recorder
        && (bytes <= most || !isSynchronous(m_scenario.architecture.kind) || !m_changes.empty()))
        m_finalWeights = whole.weights;
    const std::size_t withState = bytes + whole.optimizerState.size() * sizeof(float);
    if (!m_recorder || isSynchronous(m_scenario.architecture.kind)
        || m_keptBytes + withState > most)
        return;
    m_keptBytes += withState;
    m_recorder->checkpoint({whole.step + 1, whole.weights, whole.optimizerState});
}

void RunJournal::plan(const ChangeEvent& event) {
    m_plans.insert(std::ranges::upper_bound(m_plans, event.at, {}, &ChangeEvent::at), event);
}

void RunJournal::reach(Time now) {
    for (; !m_plans.empty() && m_plans.front().at <= now; m_plans.pop_front())
        change(m_plans.front());
}

/// Both ends tell of a link, all workers of new stragglers: it is one change.
void RunJournal::change(const ChangeEvent& event) {
    const auto same = [&](const ChangeEvent& other) {
        return other.action == event.action && other.node == event.node && other.peer == event.peer
            && (event.step >= 0 ? other.step == event.step : other.at == event.at)
            && other.field == event.field && other.value == event.value;
    };
    const bool manyTell = event.action == ChangeAction::Set || event.action == ChangeAction::Cut;
    if (manyTell && std::ranges::any_of(m_changes, same))
        return;
    ChangeEvent& row = m_changes.emplace_back(event);
    if (row.action == ChangeAction::Drop && isSynchronous(m_scenario.architecture.kind))
        row.sequel = Sequel::Fatal; // no step ends without all of its messages
    if (m_recorder)
        m_recorder->change(row);
    if (event.action == ChangeAction::Depart && event.sequel != Sequel::Fatal)
        depart(event);
    else if (event.action == ChangeAction::Restart)
        rejoin(event);
}

/// The books wait for the worker again; those of asynchronous servers never do.
void RunJournal::rejoin(const ChangeEvent& event) {
    if (event.step < 0)
        return;
    if (m_eager)
        m_eager->rejoin(event.node, event.step);
    else
        m_rounds.rejoin(event.node, event.step);
    m_snapshots.rejoin(event.node, event.step);
}

/// The books no longer wait for the dead worker.
void RunJournal::depart(const ChangeEvent& event) {
    const Step from = event.step < 0 ? m_plan.maxSteps() : event.step;
    m_updateBook.depart(event.node);
    if (m_drift)
        m_drift->endBefore(from);
    if (m_eager) {
        for (EagerRound& round : m_eager->depart(event.node, from))
            add(round);
        for (EagerRound& round : m_eager->giveUp())
            add(round);
    } else {
        for (const RoundBook::Complete& complete : m_rounds.depart(event.node, from))
            add(complete);
    }
    for (SnapshotBook::Whole& whole : m_snapshots.depart(event.node, from))
        add(whole);
}

void RunJournal::update(const UpdateEvent& event) {
    m_latest = std::max(m_latest, event.at);
    if (m_gathered)
        m_gathered->updates.push_back(event);
    if (m_recorder)
        m_recorder->update(event);
    m_updateBook.update(event);
    addCompleteEpochs();
}

/// Mean mini-batch loss of the epoch that ended when so many were trained; nullopt: it has no row.
std::optional<double> RunJournal::epochLoss(Epoch trained) const {
    const auto ended = [&](const EpochRow& row) { return row.epoch + 1 == trained; };
    const auto epoch = std::find_if(m_epochs.rbegin(), m_epochs.rend(), ended);
    if (epoch != m_epochs.rend())
        return epoch->trainLoss;
    if (const auto& begun = m_rounds.begunWithin(); begun && ended(*begun))
        return begun->trainLoss;
    return std::nullopt;
}

/// An evaluation may be done before its epoch has ended everywhere, whose loss belongs to it.
void RunJournal::collectEvaluations() {
    if (!m_evaluator)
        return;
    for (Evaluator::Result& result : m_evaluator->take())
        m_evaluated.push_back(std::move(result));
    while (!m_evaluated.empty() && addIfEpochKnown(m_evaluated.front()))
        m_evaluated.pop_front();
}

bool RunJournal::addIfEpochKnown(const Evaluator::Result& result) {
    if (m_sampleEpochs) {
        if (result.step >= m_rounds.rounds() && !m_finished)
            return false;
        add(result, m_sampleEpochs->completedAfter(result.step),
            m_sampleEpochs->lossAt(result.step));
        return true;
    }
    const auto epoch = static_cast<Epoch>(
        m_plan.stepsPerEpoch > 0 ? (result.step + 1 + m_plan.origin()) / m_plan.stepsPerEpoch : 0);
    const std::optional<double> loss
        = epochLoss(m_scenario.training.evaluateEverySteps ? std::max<Epoch>(1, epoch) : epoch);
    if (!loss && !m_finished)
        return false;
    add(result, epoch, loss ? *loss : openEpochLoss());
    return true;
}

void RunJournal::add(const Evaluator::Result& result, Epoch epoch, double trainLoss) {
    EvaluationRow row;
    row.epoch = epoch;
    row.at = result.at;
    row.wallS = result.wallS;
    row.testLoss = result.evaluation.loss;
    row.replicaSpread = result.spread;
    row.testAccuracy = result.evaluation.accuracy;
    row.trainLoss = trainLoss;
    const bool endsSampleEpoch
        = m_sampleEpochs && m_sampleEpochs->completedAfter(result.step - 1) < epoch;
    if (const Step steps = m_plan.stepsPerEpoch;
        steps > 0 && (m_scenario.training.evaluateEverySteps || !endsSampleEpoch))
        row.partialEpoch = m_sampleEpochs
            ? m_sampleEpochs->partialAfter(result.step)
            : static_cast<double>((result.step + 1 + m_plan.origin()) % steps)
                / static_cast<double>(steps);
    m_evaluations.push_back(row);
    if (m_recorder)
        m_recorder->evaluation(row);
}

void RunJournal::finish(Time end) {
    addCompleteEpochs(true);
    if (const auto last = m_sampleEpochs ? m_sampleEpochs->finishAt(end) : m_rounds.finishAt(end))
        add(*last);
    if (m_evaluator)
        m_evaluator->wait();
    m_finished = true;
    collectEvaluations();
    if (m_recorder)
        m_recorder->finalWeights(std::exchange(m_finalWeights, {}));
}

} // namespace ringside
