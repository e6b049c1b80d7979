// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/stage_frame.h"

#include "engine/scenario/cluster/topology.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/message_progress.h"
#include "views/portable/moment/stage_words.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ringside {

namespace {

std::optional<double> progressOf(
    const std::vector<StateEvent>& states, const StateEvent& state, Time t) {
    const std::size_t next = static_cast<std::size_t>(&state - states.data()) + 1;
    if (next >= states.size())
        return std::nullopt;
    return elapsedFraction(state.at, states[next].at, t);
}

void fillProgress(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    const auto& states = slice.states[static_cast<std::size_t>(node.rank)];
    const StateEvent* state = stateAt(states, t);
    if (!state)
        return;
    node.state = state->state;
    node.steadyState = index.steady.replacementAt(node.rank, t);
    if (node.server)
        return;
    const auto& computed = index.computeEnd[static_cast<std::size_t>(node.rank)];
    if (state->state == NodeState::Compute)
        node.progress = progressOf(states, *state, t);
    else
        node.progress = computed && t < *computed && state->step == slice.round.step ? 0.0 : 1.0;
}

void fillCulprit(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    if (index.culprit != node.rank)
        return;
    const bool othersComputed = std::any_of(index.computeEnd.begin(), index.computeEnd.end(),
        [t](const std::optional<Time>& end) { return end && *end <= t; });
    // While all compute nobody is late yet, whatever the record knows about the end.
    node.culprit = othersComputed;
    if (node.culprit)
        node.tag = t < slice.round.lastArrival ? StageText::tr("slow") : StageText::tr("last");
}

bool isCommunicating(const NodeFrame& node, const NodeTraffic& traffic, const RoundSlice& slice) {
    const bool sends = std::ranges::any_of(
        traffic.leaving, [&](std::size_t i) { return !info(slice.messages[i].kind).control; });
    return node.state != NodeState::Send
        && (!traffic.arriving.empty() || (sends && node.state == NodeState::Compute));
}

NodeFrame nodeAt(Rank rank, const RoundSlice& slice, const SliceIndex& index, Time t) {
    NodeFrame node;
    node.rank = rank;
    node.server = rank >= index.workers;
    if (static_cast<std::size_t>(rank) >= slice.states.size())
        return node;
    fillProgress(node, slice, index, t);
    index.presenter->fillCard(node, slice, index, t);
    fillCulprit(node, slice, index, t);
    if (index.presenter->hasStacks()) {
        node.stackHeight = index.presenter->stackHeight(index);
        node.stacks = index.presenter->stacks(node, slice, index, t);
    }
    const NodeTraffic traffic = trafficOf(node, slice, index, t);
    node.communicating = isCommunicating(node, traffic, slice);
    index.presenter->describeNode(node, traffic, slice, index, t);
    node.showsDetail = node.showsDetail && !(node.track && node.state == NodeState::Compute);
    return node;
}

/// Names the workers that are still computing as the cause of every wait, also of one for a
/// neighbour that is itself waiting.
void blameComputingWorkers(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    std::set<Rank> computing, waiting;
    Time since = frame.at;
    const bool layerwise = index.units > 0 || shardsState(index.kind);
    for (Rank rank = 0; rank < std::min(index.workers, int(slice.states.size())); ++rank) {
        const std::vector<StateEvent>& states = slice.states[std::size_t(rank)];
        const StateEvent* state = stateAt(states, frame.at);
        if (!state || (state == &states.back() && state->step < slice.round.step))
            continue; // it left the run in an earlier step
        if (state->state == NodeState::Compute && state->step <= slice.round.step)
            computing.insert(rank);
        // A worker without its own gradient still waits for the previous step's result.
        const bool inStep = layerwise || index.partition ? state->step >= slice.round.step
                                                         : hasGradient(rank, index, frame.at);
        if (state->state == NodeState::Wait && inStep
            && !frame.nodes[std::size_t(rank)].communicating) {
            waiting.insert(rank);
            since = std::min(since, state->at);
        }
    }
    if (computing.empty() || waiting.empty())
        return;
    if (layerwise) // some workers are ahead
        computing = {*std::ranges::max_element(computing, {}, [&](Rank rank) {
            const std::vector<StateEvent>& states = slice.states[std::size_t(rank)];
            const auto next = std::ranges::upper_bound(states, frame.at, {}, &StateEvent::at);
            return next == states.end() ? Time::max() : next->at;
        })};
    const QString cause = nodeNames(computing, index.workers);
    for (NodeFrame& node : frame.nodes)
        if (node.server ? node.state == NodeState::Wait && !node.communicating
                        : waiting.contains(node.rank))
            node.note = StageText::tr("for %1").arg(cause);
    const bool all = std::ssize(waiting) + std::ssize(computing) == index.workers;
    frame.sentence = waiting.size() > 2
        ? (all ? StageText::tr("all others wait for %1")
               : StageText::tr("several workers wait for %1"))
              .arg(cause)
        : (waiting.size() == 1 ? StageText::tr("%1 waits for %2") : StageText::tr("%1 wait for %2"))
              .arg(nodeNames(waiting, index.workers), cause);
    frame.waitingSince = since;
}

void fillMessages(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index, Time t) {
    std::set<std::pair<Link, int>> busy;
    for (std::size_t i = 0; i < slice.messages.size() && slice.messages[i].start <= t; ++i) {
        const MessageEvent& message = slice.messages[i];
        const Link link{message.from, message.to};
        const int tree = treeOf(message);

        if (t >= message.delivered)
            continue;
        if (!info(message.kind).control)
            busy.insert({link, tree});
        frame.messages.push_back(messageFrameOf(i, slice, index));
        frame.messages.back().position = elapsedFraction(message.start, message.delivered, t);
    }
    for (const auto& [link, tree] : busy)
        frame.links.push_back({link, tree, 1, {}});
}

} // namespace

MessageFrame messageFrameOf(std::size_t i, const RoundSlice& slice, const SliceIndex& index) {
    const MessageEvent& message = slice.messages[i];
    const QString label = messageLabel(message, index);
    const int summed = label.startsWith(u'c') ? index.presenter->slicesIn(i, slice, index) : 0;
    // An eager-SGD sum also counts the workers that add nothing.
    const bool isCounted = summed > 0 && index.presenter->stackHeight(index) <= maxCountedSum
        && !isEager(index.kind);
    return {.index = i,
        .link = {message.from, message.to},
        .mark = info(message.kind).mark,
        .label = label,
        .tree = treeOf(message),
        .isSum = summed > 0,
        .number = isCounted ? std::optional(summed) : std::nullopt,
        .share = index.shareOf(message),
        .unqueued = index.unqueuedShare(message),
        .delivered = message.delivered};
}

Activity NodeFrame::activity() const {
    if (dead || frozen || idle)
        return dead ? Activity::Dead : frozen ? Activity::Frozen : Activity::Idle;
    switch (steadyState.value_or(state)) {
    case NodeState::Compute:
    case NodeState::Update:
        return Activity::Computing;
    case NodeState::Send:
        return Activity::Sending;
    case NodeState::Wait:
        return server && communicating ? Activity::Receiving : Activity::Waiting;
    case NodeState::Finished:
        break;
    }
    return Activity::Finished;
}

QString NodeFrame::shownNote() const {
    if (steadyState || (activity() == Activity::Sending && !stacks.empty()))
        return {}; // it would change with every hop
    if (track && activity() != Activity::Waiting)
        return roundText(track->step);
    return note.isEmpty() && showsDetail ? detail : note;
}

bool NodeFrame::showsProgress() const {
    const bool hasJoinedSum = contribution.value_or(Contribution::Pending) != Contribution::Pending;
    return state == NodeState::Compute
        && (stacks.empty()
            || (!hasJoinedSum && std::ranges::min(stacks) < std::max(stackHeight, 2)));
}

QString titleOf(const StageFrame& frame) {
    return capital(frame.sentence.isEmpty()
            ? frame.headline
            : QStringLiteral("%1: %2").arg(roundText(frame.number), frame.sentence));
}

QString replayTitleOf(const StageFrame& frame, bool isSimulated) {
    return frame.sentence.isEmpty() ? titleOf(frame)
                                    : (isSimulated ? StageText::tr("Simulated step %1: %2")
                                                   : StageText::tr("Replay of step %1: %2"))
                                          .arg(countText(frame.number + 1), frame.sentence);
}

const StateEvent* stateAt(const std::vector<StateEvent>& states, Time t) {
    const auto after = std::upper_bound(states.begin(), states.end(), t,
        [](Time time, const StateEvent& state) { return time < state.at; });
    return after == states.begin() ? nullptr : &*std::prev(after);
}

Activity activityAt(Rank rank, const RoundSlice& slice, const SliceIndex& index, Time t) {
    return nodeAt(rank, slice, index, t).activity();
}

StageFrame cardsAt(const RoundSlice& slice, const SliceIndex& index, Time t) {
    StageFrame frame;
    frame.at = std::clamp(t, slice.round.begin, std::max(slice.round.begin, slice.round.end));
    frame.number = slice.round.step;
    for (Rank rank = 0; rank < index.nodes(); ++rank)
        frame.nodes.push_back(nodeAt(rank, slice, index, frame.at));
    const QString phase = index.presenter->phase(frame, slice, index);
    frame.headline = QStringLiteral("%1, %2").arg(roundText(slice.round.step), phase);
    if (frame.sentence.isEmpty())
        frame.sentence = phase != StageText::tr("computing") ? phase
            : index.workers == 1 ? StageText::tr("the worker computes its gradient")
                                 : StageText::tr("the workers compute their gradients");
    const bool linkIsBusy = std::ranges::any_of(
        frame.nodes, [](const NodeFrame& node) { return !node.queue.empty(); });
    if (index.presenter->waitsForAll(index) && !linkIsBusy)
        blameComputingWorkers(frame, slice, index);
    for (NodeFrame& node : frame.nodes) // such a card needs no band
        node.communicating = node.communicating && node.activity() != Activity::Sending
            && node.activity() != Activity::Waiting;
    return frame;
}

StageFrame frameAt(const RoundSlice& slice, const SliceIndex& index, Time t) {
    StageFrame frame = cardsAt(slice, index, t);
    fillMessages(frame, slice, index, frame.at);
    return frame;
}

StageFrame frameAt(const RoundSlice& slice, const Scenario& scenario, Time t) {
    return frameAt(slice, SliceIndex(slice, scenario), t);
}

} // namespace ringside
