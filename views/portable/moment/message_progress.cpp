// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/message_progress.h"

#include "views/portable/moment/stage_words.h"

#include <QStringList>

#include <algorithm>

namespace ringside {

double elapsedFraction(Time from, Time to, Time t) {
    if (to <= from)
        return t >= to ? 1 : 0;
    return std::clamp(
        static_cast<double>((t - from).ps) / static_cast<double>((to - from).ps), 0.0, 1.0);
}

MessageCount countMessages(
    const RoundSlice& slice, MessageKind kind, Time t, std::optional<Step> step) {
    MessageCount result;
    for (const MessageEvent& message : slice.messages)
        if (message.kind == kind && (!step || message.step == *step)) {
            ++result.total;
            result.started += message.start <= t;
            result.delivered += message.delivered <= t;
        }
    return result;
}

NodeTraffic trafficOf(
    const NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    NodeTraffic traffic;
    for (const std::size_t i : index.outgoing[static_cast<std::size_t>(node.rank)])
        if (slice.messages[i].start > t)
            break;
        else if (t < slice.messages[i].delivered)
            traffic.leaving.push_back(i);
    for (const std::size_t i : index.incoming[static_cast<std::size_t>(node.rank)]) {
        const MessageEvent& message = slice.messages[i];
        if (info(message.kind).control)
            continue;
        ++traffic.expected;
        traffic.delivered += message.delivered <= t;
        if (message.firstBit <= t && t < message.delivered)
            traffic.arriving.push_back(i);
        else if (t < message.firstBit)
            traffic.missing.insert(message.from);
    }
    return traffic;
}

void partsBySender(
    NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, MessageKind kind, Time t) {
    const auto w = static_cast<std::size_t>(index.workers);
    std::vector<double> all(w), here(w);
    for (const std::size_t i : index.incoming[static_cast<std::size_t>(node.rank)]) {
        const MessageEvent& message = slice.messages[i];
        if (message.kind != kind || message.from >= index.workers)
            continue;
        const double weight = std::max(1.0, message.bytes.value);
        all[static_cast<std::size_t>(message.from)] += weight;
        here[static_cast<std::size_t>(message.from)]
            += weight * elapsedFraction(message.firstBit, message.delivered, t);
    }
    for (std::size_t from = 0; from < w; ++from)
        if (all[from] > 0)
            node.parts[from] = here[from] / all[from];
}

void gatheredParts(NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    const auto& computed = index.computeEnd[static_cast<std::size_t>(node.rank)];
    node.parts.assign(static_cast<std::size_t>(index.workers), 0.0);
    node.parts[static_cast<std::size_t>(node.rank)] = computed && t >= *computed ? 1 : 0;
    for (const std::size_t i : index.incoming[static_cast<std::size_t>(node.rank)]) {
        const MessageEvent& message = slice.messages[i];
        if (message.part >= 0 && message.part < index.workers)
            node.parts[static_cast<std::size_t>(message.part)]
                = elapsedFraction(message.firstBit, message.delivered, t);
    }
}

std::vector<int> stackOfWholeGradients(const NodeFrame& node) {
    return {int(std::ranges::count_if(node.parts, [](double part) { return part >= 1; }))};
}

bool hasGradient(Rank worker, const SliceIndex& index, Time t) {
    const std::optional<Time>& end = index.computeEnd[std::size_t(worker)];
    return end && t >= *end;
}

/// The step whose gradient the worker is computing, or computed last.
static Step ownStep(const NodeFrame& node, const RoundSlice& slice, Time t) {
    std::optional<Step> last;
    for (const StateEvent& state : slice.states[std::size_t(node.rank)])
        if (state.state == NodeState::Compute) {
            if (state.at > t)
                return last.value_or(std::max<Step>(0, state.step - 1));
            last = state.step;
        }
    const StateEvent* state = stateAt(slice.states[std::size_t(node.rank)], t);
    return last.value_or(state ? std::max<Step>(0, state->step) : slice.round.step);
}

StepTrack stepsAhead(const NodeFrame& node, const RoundSlice& slice, Time t) {
    constexpr std::int64_t minCells = 5, maxCells = 12;
    Step fastest = slice.round.step;
    for (const std::vector<StateEvent>& states : slice.states)
        for (const StateEvent& state : states)
            if (state.state == NodeState::Compute)
                fastest = std::max(fastest, state.step);
    // Where workers are too far apart for a cell per step, the track starts with the run.
    const bool near = fastest - slice.round.step + 2 <= maxCells;
    const Step first = near ? std::max<Step>(0, slice.round.step - 1) : 0;
    const Step step = ownStep(node, slice, t);
    const std::int64_t cells = std::max<std::int64_t>(minCells, fastest - first + 1);
    return {step, cells,
        std::clamp<std::int64_t>(step - first + (node.state != NodeState::Compute), 0, cells)};
}

StepTrack periodOfStep(Step step, const RoundSlice& slice, const SliceIndex& index) {
    const std::vector<Step>& averaged = slice.averagedSteps;
    const auto next = std::ranges::lower_bound(averaged, step);
    // Where the messages are not known, as ahead of a live run, periods have their full length.
    const Step done = (step - (next == averaged.begin() ? 0 : next[-1] + 1)) % index.period;
    const Step end = next == averaged.end() ? std::max(index.horizon, step + 1) : *next + 1;
    return {step, std::min<Step>(index.period, end - (step - done)), done};
}

StepTrack stepsInPeriod(
    const NodeFrame& node, const RoundSlice& slice, const SliceIndex& index, Time t) {
    StepTrack track = periodOfStep(ownStep(node, slice, t), slice, index);
    track.done += node.state != NodeState::Compute;
    return track;
}

QString nodeNames(const std::set<Rank>& ranks, int workers) {
    if (ranks.size() > 2)
        return StageText::tr("%1 workers").arg(ranks.size());
    QStringList list;
    for (const Rank rank : ranks)
        list << shortName(rank, workers);
    return list.join(QStringLiteral(", "));
}

QString receiversText(
    const std::vector<std::size_t>& messages, const RoundSlice& slice, int workers) {
    std::set<Rank> ranks;
    for (const std::size_t i : messages)
        ranks.insert(slice.messages[i].to);
    const bool servers = !ranks.empty() && *ranks.begin() >= workers;
    if (servers && ranks.size() > 2)
        return StageText::tr("to %1 servers").arg(ranks.size());
    return StageText::tr("to %1").arg(nodeNames(ranks, workers));
}

} // namespace ringside
