// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/moment/stage_frame.h"

#include "engine/scenario/topology.h"
#include "views/moment/lens_clock.h"
#include "views/moment/message_progress.h"
#include "views/moment/stage_words.h"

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

void fillRing(NodeFrame& node, const RoundSlice& slice, const std::vector<Time>& updates, Time t) {
    if (!node.server)
        node.ringed = t == slice.round.end;
    else
        node.ringed = std::binary_search(updates.begin(), updates.end(), t);
}

NodeFrame nodeAt(Rank rank, const RoundSlice& slice, const SliceIndex& index,
    const std::vector<Time>& updates, Time t) {
    NodeFrame node;
    node.rank = rank;
    node.server = rank >= index.workers;
    if (static_cast<std::size_t>(rank) >= slice.states.size())
        return node;
    fillProgress(node, slice, index, t);
    index.presenter->fillCard(node, slice, index, t);
    fillCulprit(node, slice, index, t);
    fillRing(node, slice, updates, t);
    for (const std::size_t i : index.outgoing[static_cast<std::size_t>(rank)])
        if (slice.messages[i].queued <= t && t < slice.messages[i].start)
            ++node.waitingToSend;
    index.presenter->describeNode(node, trafficOf(node, slice, index, t), slice, index, t);
    return node;
}

/// Full while a message is on the link, fading over a message's length after it.
double heatOf(const MessageEvent& message, const SliceIndex& index, Time t) {
    if (t < message.start || info(message.kind).control || index.largestBytes <= 0)
        return 0;
    const double size = std::sqrt(message.bytes.value / index.largestBytes);
    const double since = std::max(0.0, (t - message.delivered).seconds());
    const double fade = index.typicalSeconds > 0 ? since / (0.7 * index.typicalSeconds) : 0;
    return size * std::exp(-fade);
}

void fillMessages(StageFrame& frame, const RoundSlice& slice, const SliceIndex& index, Time t) {
    std::map<std::pair<Link, int>, double> heat;
    for (std::size_t i = 0; i < slice.messages.size(); ++i) {
        const MessageEvent& message = slice.messages[i];
        const Link link{message.from, message.to};
        const int tree = treeOf(message);
        double& warmth = heat[{link, tree}];
        warmth = std::max(warmth, heatOf(message, index, t));
        if (t < message.start || t >= message.delivered)
            continue;
        const double size = index.largestBytes > 0 ? message.bytes.value / index.largestBytes : 1;
        frame.messages.push_back({i, link, elapsedFraction(message.start, message.delivered, t),
            size, info(message.kind).mark,
            index.compressed && info(message.kind).mark == Mark::Circle,
            messageLabel(message, index), tree, index.isFinished(i)});
    }
    for (const auto& [lane, warmth] : heat)
        frame.links.push_back({lane.first, lane.second, warmth, {}});
}

} // namespace

const StateEvent* stateAt(const std::vector<StateEvent>& states, Time t) {
    const auto after = std::upper_bound(states.begin(), states.end(), t,
        [](Time time, const StateEvent& state) { return time < state.at; });
    return after == states.begin() ? nullptr : &*std::prev(after);
}

std::optional<PhaseBar> phasesAt(const RoundSlice& slice, const SliceIndex& index, Time t) {
    return index.presenter->phaseBar(slice, index, t);
}

StageFrame cardsAt(const RoundSlice& slice, const SliceIndex& index, Time t) {
    StageFrame frame;
    frame.at = std::clamp(t, slice.round.begin, std::max(slice.round.begin, slice.round.end));
    const std::vector<Time> updates = updateTimes(slice);
    for (Rank rank = 0; rank < index.nodes(); ++rank)
        frame.nodes.push_back(nodeAt(rank, slice, index, updates, frame.at));
    const QString phase = index.presenter->phase(frame, slice, index);
    frame.headline = QStringLiteral("%1, %2").arg(roundText(slice.round.step), phase);
    frame.phases = phasesAt(slice, index, frame.at);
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
