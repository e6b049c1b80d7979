// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/frame_annotator.h"

#include "engine/record/measured_scenario.h"
#include "engine/scenario/cluster/machine_links.h"
#include "engine/words/change_words.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/cluster_damage.h"
#include "views/portable/moment/eager_words.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/moment/stall.h"

#include <algorithm>

namespace ringside {

namespace {

/// When the worker started its gradient for the slice's round; Time::max() if it did not.
Time gradientStart(const RoundSlice& slice, Rank worker) {
    if (std::size_t(worker) < slice.states.size())
        for (const StateEvent& state : slice.states[std::size_t(worker)])
            if (state.state == NodeState::Compute && state.step == slice.round.step)
                return state.at;
    return Time::max();
}

/// The label shares the card's upper edge with others, which take precedence.
void setLateReason(NodeFrame& node, const QString& label, const QString& sentence) {
    node.lateReason = sentence;
    if (node.role.isEmpty() && node.damage.isEmpty() && node.machine.isEmpty())
        node.role = label;
}

/// Without one of its messages, a synchronous step leaves every node waiting.
void showFatalLoss(StageFrame& frame, const std::vector<ChangeEvent>& changes, int workers) {
    const auto loss = std::ranges::find_if(changes, [](const ChangeEvent& change) {
        return change.action == ChangeAction::Drop && change.sequel == Sequel::Fatal;
    });
    if (loss == changes.end())
        return;
    for (NodeFrame& node : frame.nodes)
        node = {.rank = node.rank,
            .server = node.server,
            .action = activityWord(Activity::Waiting),
            .machine = node.machine};
    frame.number = loss->step;
    frame.sentence = changeWords(*loss, workers);
    frame.messages.clear();
    frame.links.clear();
    frame.hop.clear();
    frame.centre = std::pair<QString, QString>();
}

StageFrame outOfMemoryFrame(const StageFrame& simulated) {
    StageFrame frame{.at = simulated.at,
        .headline = StageText::tr("the model does not fit, so it cannot be trained")};
    for (const NodeFrame& node : simulated.nodes)
        frame.nodes.push_back({.rank = node.rank,
            .server = node.server,
            .state = NodeState::Finished,
            .action = StageText::tr("out of memory"),
            .idle = true});
    return frame;
}

} // namespace

void showReason(StageFrame& frame, const Reason& reason) {
    if (frame.serverHop == 0 || reason.part != StepPart::Latency)
        return;
    const bool isPush = frame.serverHop == 1;
    frame.centre = {StageText::tr("hop %1 of %2").arg(frame.serverHop).arg(2),
        isPush ? StageText::tr("push") : StageText::tr("pull")};
    if (isPush)
        frame.sentence = StageText::tr("one hop to the server, and one hop back");
}

FrameAnnotator::FrameAnnotator(const Scenario& scenario, const SceneContext& context)
    : m_workers(scenario.cluster.workers)
    , m_buffers(scenario)
    , m_residuals(scenario)
    , m_staleness(scenario)
    , m_computes(scenario) {
    if (scenario.cluster.emulate)
        takeMachines(scenario);
    setContext(scenario, context);
}

void FrameAnnotator::setContext(const Scenario& scenario, const SceneContext& context) {
    m_context = context;
    m_isOutOfMemory = showsOutOfMemory(scenario, context);
    noteLostWorkers();
}

void FrameAnnotator::noteLostWorkers() {
    m_context.hasLostWorkers = std::ranges::any_of(m_changes, [](const ChangeEvent& change) {
        return change.action == ChangeAction::Depart && change.sequel != Sequel::Fatal;
    });
}

void FrameAnnotator::takeMachines(const Scenario& scenario) {
    constexpr double notableLatencyS = 1e-3; // less is within the noise of a busy machine
    const ClusterSettings& cluster = scenario.cluster;
    m_modelMachines.clear();
    for (const int index : machineOfNodes(scenario)) {
        const MachineSettings& machine = cluster.machines[std::size_t(index)];
        m_modelMachines.push_back({QString::fromStdString(machine.name),
            machine.bandwidthBitsPerS.value_or(cluster.bandwidthBitsPerS)
                    < cluster.bandwidthBitsPerS
                || machine.latencyS.value_or(0) > cluster.latencyS + notableLatencyS});
    }
    if (!m_modelMachines.empty() || !namesRacksOnCards(scenario))
        return;
    const int size = rackSize(scenario);
    for (Rank rank = 0; rank < m_workers; ++rank)
        m_modelMachines.push_back({rackNamePattern(scenario).arg(rank / size)});
    for (int server = 0; server < serverCount(scenario); ++server)
        m_modelMachines.push_back({rackNamePattern(scenario).arg(m_workers / size + server)});
}

void FrameAnnotator::add(const RunBatch& batch) {
    if (const std::optional<Scenario> measured
        = batch.run ? measuredMachines(*batch.run) : std::nullopt)
        takeMachines(*measured);
    m_buffers.add(batch);
    m_values.add(batch);
    m_residuals.add(batch);
    m_staleness.add(batch);
    m_computes.addFreezes(batch.changes);
    for (const StateEvent& state : batch.states)
        m_computes.add(state);
    for (const ChangeEvent& change : batch.changes)
        m_changes.insert(
            std::ranges::upper_bound(m_changes, change.at, {}, &ChangeEvent::at), change);
    noteLostWorkers();
    m_machines.insert(m_machines.end(), batch.machines.begin(), batch.machines.end());
    if (!batch.rounds.empty())
        m_lastRoundEnd = batch.rounds.back().end;
    m_ended = m_ended || batch.end.has_value();
    m_failed = m_failed || (batch.end && batch.end->outcome == Outcome::Failed);
}

void FrameAnnotator::setChanges(std::vector<ChangeEvent> changes) {
    m_changes = std::move(changes);
    std::ranges::stable_sort(m_changes, {}, &ChangeEvent::at);
    noteLostWorkers();
}

StageFrame FrameAnnotator::annotated(StageFrame frame, const RoundSlice& slice) const {
    if (m_isOutOfMemory)
        return outOfMemoryFrame(frame);
    showReason(frame, m_context.reason);
    // A fatal fault follows the last complete round, so that round's final frame shows it.
    markFaults(frame, m_ended && frame.at >= m_lastRoundEnd ? Time::max() : frame.at);
    for (NodeFrame& node : frame.nodes)
        if (node.state == NodeState::Compute && !node.progress)
            node.progress = progressBeyondSlice(node.rank, slice, frame.at);
    tellEagerRound(frame, m_buffers, slice);
    m_residuals.tell(frame);
    markStragglers(frame, frame.at);
    std::vector<QString> roles(frame.nodes.size());
    std::ranges::transform(frame.nodes, roles.begin(), &NodeFrame::role);
    for (NodeFrame& node : frame.nodes) {
        if (node.dead || node.slowdown > 0 || m_computes.secondsAt(node.rank, frame.at) <= 0)
            continue;
        if (node.culprit)
            explainLastArrival(node, slice);
        else
            explainMissedRound(node, slice, frame.at);
    }
    constexpr int maxLabels = 2; // more would cover the picture; the tooltips keep the reasons
    const auto isLate = [](const NodeFrame& node) { return !node.lateReason.isEmpty(); };
    if (std::ranges::count_if(frame.nodes, isLate) > maxLabels)
        for (std::size_t i = 0; i < frame.nodes.size(); ++i)
            frame.nodes[i].role = roles[i];
    m_staleness.annotate(frame, slice);
    if (m_failed && frame.at >= m_lastRoundEnd) {
        showFatalLoss(frame, m_changes, m_workers);
        showBlocked(frame, m_workers);
    }
    markStalled(frame, m_workers);
    return frame;
}

StageFrame FrameAnnotator::annotatedLive(StageFrame frame) const {
    if (m_isOutOfMemory)
        return outOfMemoryFrame(frame);
    markFaults(frame, Time::max());
    if (!frame.isUnfinished) // a straggler's outline would distract from the cause of a stall
        markStragglers(frame, m_lastRoundEnd);
    return frame;
}

std::optional<double> FrameAnnotator::progressBeyondSlice(
    Rank worker, const RoundSlice& slice, Time moment) const {
    const StateEvent* state = stateAt(slice.states[std::size_t(worker)], moment);
    const double seconds = state ? m_computes.secondsAt(worker, state->at) : 0;
    if (!state || seconds <= 0)
        return std::nullopt;
    return std::min(1.0, (moment - state->at).seconds() / seconds);
}

void FrameAnnotator::markFaults(StageFrame& frame, Time moment) const {
    showDamage(frame, damageAt(m_changes, moment));
    for (NodeFrame& node : frame.nodes) {
        node.machine = Crew(m_workers, m_machines).machineOf(node.rank);
        if (std::size_t(node.rank) >= m_modelMachines.size())
            continue;
        const ModelMachine& machine = m_modelMachines[std::size_t(node.rank)];
        if (node.machine.isEmpty())
            node.machine = machine.name;
        node.link = machine.hasSlowLink ? StageText::tr("slow link") : QString();
    }
}

void FrameAnnotator::markStragglers(StageFrame& frame, Time moment) const {
    for (const Slowdown& straggler : m_computes.stragglers(moment, moment)) {
        const auto node = std::ranges::find(frame.nodes, straggler.worker, &NodeFrame::rank);
        if (node == frame.nodes.end() || node->dead)
            continue;
        node->culprit = true;
        node->slowdown = straggler.factor;
        const bool labelledByFault = damageAt(m_changes, moment).factorOf(node->rank) > 1;
        node->tag = labelledByFault ? QString() : slowdownText(straggler.factor);
    }
}

void FrameAnnotator::explainLastArrival(NodeFrame& node, const RoundSlice& slice) const {
    const auto arrival = [&](Rank worker) {
        const Time start = gradientStart(slice, worker);
        return start.seconds() + m_computes.secondsAt(worker, start);
    };
    Rank first = 0;
    for (Rank worker = 1; worker < m_workers; ++worker)
        if (arrival(worker) < arrival(first))
            first = worker;
    node.culprit = false;
    node.tag.clear();
    explainDelay(node, gradientStart(slice, node.rank), first, gradientStart(slice, first));
}

void FrameAnnotator::explainMissedRound(
    NodeFrame& node, const RoundSlice& slice, Time moment) const {
    const SendBuffers::Taken* taken = m_buffers.takenBy(slice.round.step, node.rank);
    if (!taken || taken->fresh || moment < taken->snapshot)
        return;
    const Rank initiator = slice.round.lastWorker;
    const Time start = gradientStart(slice, node.rank);
    const Time initiatorStart = gradientStart(slice, initiator);
    if (start > taken->snapshot)
        setLateReason(node, StageText::tr("late: prior round"),
            StageText::tr("Late because this worker was still in an earlier round"));
    else if (initiatorStart > taken->snapshot)
        setLateReason(node,
            StageText::tr("late: %1 was first").arg(shortName(initiator, m_workers)),
            StageText::tr("Late because %1 already had a gradient from an earlier round and "
                          "started this round without computing a new one")
                .arg(shortName(initiator, m_workers)));
    else
        explainDelay(node, start, initiator, initiatorStart);
}

/// Names the larger part of the delay relative to `other`: a later start or a longer computation.
void FrameAnnotator::explainDelay(NodeFrame& node, Time start, Rank other, Time otherStart) const {
    if (start == Time::max() || otherStart == Time::max())
        return;
    const double later = (start - otherStart).seconds();
    const double longer
        = m_computes.secondsAt(node.rank, start) - m_computes.secondsAt(other, otherStart);
    const QString delay = durationText(std::max({later, longer, 0.0}));
    const QString name = shortName(other, m_workers);
    if (later <= 0 && longer <= 0)
        setLateReason(node, StageText::tr("late: %1 was first").arg(name),
            StageText::tr("Late because %1 started the round first").arg(name));
    else if (later >= longer)
        setLateReason(node, StageText::tr("started %1 later").arg(delay),
            StageText::tr("Late because this worker started computing %1 later than %2")
                .arg(delay, name));
    else
        setLateReason(node, StageText::tr("took %1 longer").arg(delay),
            StageText::tr("Late because this worker took %1 longer than %2 to compute its gradient")
                .arg(delay, name));
}

} // namespace ringside
