// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/stage_facts.h"

#include "engine/catalog/catalog.h"
#include "engine/scenario/cluster/compressed_size.h"
#include "engine/scenario/validation/split_validation.h"
#include "engine/scenario/workload.h"
#include "engine/theory/model.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "engine/words/split_text.h"
#include "views/portable/moment/holdings.h"
#include "views/portable/moment/left_overs.h"
#include "views/portable/moment/stage_words.h"

#include <QLocale>
#include <QStringList>

#include <algorithm>
#include <bit>
#include <cmath>

namespace ringside {

namespace {

double bytesOf(
    const std::vector<std::size_t>& messages, const RoundSlice& slice, ArchitectureKind kind) {
    double sum = 0;
    for (const std::size_t i : messages)
        if (countsAsTraffic(kind, slice.messages[i], slice.round))
            sum += slice.messages[i].bytes.value;
    return sum;
}

QString now(const NodeFrame& node) {
    return node.detail.isEmpty() ? node.action
                                 : QStringLiteral("%1, %2").arg(node.action, node.detail);
}

void computeFact(QStringList& lines, Rank rank, const RoundSlice& slice, const SliceIndex& index) {
    const auto& end = index.computeEnd[static_cast<std::size_t>(rank)];
    if (!end)
        return;
    const std::vector<StateEvent>& states = slice.states[static_cast<std::size_t>(rank)];
    double seconds = 0; // a model whose layers are gathered is computed in pieces
    for (std::size_t i = 0; i < states.size(); ++i)
        if (states[i].state == NodeState::Compute && states[i].step == slice.round.step)
            seconds += ((i + 1 < states.size() ? std::min(states[i + 1].at, *end) : *end)
                - states[i].at)
                           .seconds();
    if (seconds > 0)
        lines << (index.compressed ? StageText::tr("Compute and compression time in this step: %1")
                                   : StageText::tr("Compute time in this step: %1"))
                     .arg(durationText(seconds));
    if (index.culprit != rank)
        return;
    Time second = slice.round.begin;
    for (Rank other = 0; other < index.workers; ++other)
        if (const auto& arrived = index.computeEnd[static_cast<std::size_t>(other)];
            arrived && other != rank)
            second = std::max(second, *arrived);
    lines << StageText::tr("Last to arrive, %1 after the previous worker")
                 .arg(durationText((*end - second).seconds()));
}

QString onItsWay(const MessageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    const MessageEvent& message = slice.messages[frame.index];
    QString words = StageText::tr("%1, %2, transfer %3 % complete")
                        .arg(frame.label, bytesText(message.bytes.value))
                        .arg(static_cast<int>(frame.position * 100));
    if (const int summed = index.summed[frame.index]; summed > 0)
        words += StageText::tr(", gradients summed: %1").arg(summed);
    return words;
}

} // namespace

static TrafficSentence splitTraffic(const Scenario& scenario) {
    // Most of a transformer's bytes stay inside a node, where they cost little.
    if (!hasValidSplit(scenario) || supports(scenario, Capability::GpuCosts))
        return {};
    const theory::Constants constants = theory::constantsOf(scenario, globalBatch(scenario), 1);
    return {StageText::tr("the busiest worker sends"),
        bytesText(theory::predict(scenario.architecture.kind, constants).bytesPerStepWorker),
        StageText::tr("per step")};
}

TrafficSentence trafficSentence(const Scenario& scenario) {
    const double whole = gradientBytes(scenario);
    // A worker alone moves nothing, and Python code has no formula.
    if (whole <= 0 || !supports(scenario, Capability::BuiltInMessages) || linksOf(scenario).empty())
        return {};
    const Architecture& info = architecture(executedKind(scenario));
    if (splitsModel(info.kind))
        return splitTraffic(scenario);
    // As many samples as one period of local steps takes, so that it has its one average.
    const std::int64_t samples = globalBatch(scenario) * localStepCount(scenario.architecture);
    const theory::Constants constants = theory::constantsOf(scenario, samples, 1);
    const double sent = theory::predict(info.kind, constants).bytesPerStepWorker / whole;
    const auto number = [whole](double gradients) { return bytesText(gradients * whole); };
    const auto factor = [](double value) { return QLocale().toString(value, 'f', 2); };
    const auto perStep = [&](double gradients) {
        return StageText::tr("per step, %1 × gradient size").arg(factor(gradients));
    };
    if (hasServers(info.kind)) {
        const bool uneven = constants.largestShare > 0;
        const double pushed = compressedBytes(scenario.architecture, whole) / whole;
        const double received = pushed * scenario.cluster.workers / gpusPerPush(scenario)
            * (uneven ? constants.largestShare : 1.0 / std::max(1, scenario.architecture.servers));
        return {uneven ? StageText::tr("the busiest server receives")
                       : StageText::tr("each server receives"),
            number(received), perStep(received), true};
    }
    if (constants.compressedBytes > 0) {
        theory::Constants plain = constants;
        plain.compressedBytes = 0;
        return {StageText::tr("each worker sends"), number(sent),
            StageText::tr("per step (uncompressed: %1)")
                .arg(number(theory::predict(info.kind, plain).bytesPerStepWorker / whole))};
    }
    const bool doubles = topologyOf(info.kind) == Topology::Hypercube
        || (isEager(info.kind) && constants.doubling);
    const bool even = doubles
        ? std::has_single_bit(static_cast<unsigned>(scenario.cluster.workers))
        : topologyOf(info.kind) != Topology::Trees || scenario.cluster.workers <= 2;
    const QString who = even && constants.largestShare == 0
        ? StageText::tr("each worker sends")
        : StageText::tr("the busiest worker sends");
    if (const int steps = scenario.architecture.stepsPerRound; isFederated(scenario.architecture))
        return {who, number(sent * steps), StageText::tr("for %n local step(s)", nullptr, steps)};
    return {who, number(sent), perStep(sent)};
}

QString trafficText(const TrafficSentence& traffic) {
    return StageText::tr("%1 %2 per step").arg(traffic.before, traffic.number);
}

QString trafficCaption(const TrafficSentence& traffic) {

    return traffic.toServer ? StageText::tr("into the server, per step")
                            : StageText::tr("per worker and step");
}

QString nodeFacts(
    Rank rank, const StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    if (rank < 0 || rank >= index.nodes() || static_cast<std::size_t>(rank) >= frame.nodes.size()
        || static_cast<std::size_t>(rank) >= slice.states.size())
        return {};
    const NodeFrame& node = frame.nodes[static_cast<std::size_t>(rank)];
    QStringList lines{longName(node, index.workers), StageText::tr("Now: %1").arg(now(node))};
    if (index.partition)
        lines << gridPositionText(*index.partition, rank);
    if (node.activations)
        lines << StageText::tr("Stored micro-batches: %1 (%2 of activations)")
                     .arg(node.activations->microbatches)
                     .arg(bytesText(node.activations->bytes));
    if (!node.server)
        computeFact(lines, rank, slice, index);
    if (node.slowdown > 0)
        lines << StageText::tr("Straggler: takes %1 × as long to compute as the median worker")
                     .arg(QLocale().toString(node.slowdown, 'f', 1));
    if (!node.lateReason.isEmpty())
        lines << node.lateReason;
    if (const QString words = leftOverWords(node); !words.isEmpty())
        lines << capital(words);
    if (const QString words = holdingWords(node); !words.isEmpty())
        lines << capital(words);
    lines << StageText::tr("This step: sends %1, receives %2")
                 .arg(bytesText(bytesOf(
                          index.outgoing[static_cast<std::size_t>(rank)], slice, index.kind)),
                     bytesText(bytesOf(
                         index.incoming[static_cast<std::size_t>(rank)], slice, index.kind)));
    if (!node.queue.empty())
        lines << StageText::tr("Messages queued at this node's network interface: %1")
                     .arg(node.queue.size());
    return lines.join(u'\n');
}

QString linkFacts(
    Link link, const StageFrame& frame, const RoundSlice& slice, const SliceIndex& index) {
    QStringList lines{StageText::tr("%1 to %2")
            .arg(capital(longName(link.from, index.workers)), longName(link.to, index.workers))};
    double bytes = 0;
    int messages = 0;
    for (const MessageEvent& message : slice.messages)
        if (message.from == link.from && message.to == link.to
            && countsAsTraffic(index.kind, message, slice.round)) {
            ++messages;
            bytes += message.bytes.value;
        }
    lines << StageText::tr("Messages in this step: %1 (%2 in total)")
                 .arg(messages)
                 .arg(bytesText(bytes));
    for (const MessageFrame& message : frame.messages)
        if (message.link == link)
            lines << onItsWay(message, slice, index);
    return lines.join(u'\n');
}

QString nodeFacts(Rank rank, const StageFrame& frame, const LiveState& live, int workers) {
    if (rank < 0
        || static_cast<std::size_t>(rank) >= std::min(frame.nodes.size(), live.nodes.size()))
        return {};
    const LiveState::Node& node = live.nodes[static_cast<std::size_t>(rank)];
    if (const NodeFrame& shown = frame.nodes[static_cast<std::size_t>(rank)]; shown.dead)
        return longName(shown, workers) + u'\n' + capital(now(shown));
    const auto percent = [&](NodeState state) {
        return qRound(node.shares[static_cast<std::size_t>(state)] * 100);
    };
    QStringList lines{longName(frame.nodes[static_cast<std::size_t>(rank)], workers),
        (rank < workers
                ? StageText::tr("Recent steps: %1 % compute, %2 % send, %3 % update, %4 % wait")
                : StageText::tr(
                      "Recent steps: %1 % compute, %2 % send or receive, %3 % update, %4 % wait"))
            .arg(percent(NodeState::Compute))
            .arg(percent(NodeState::Send))
            .arg(percent(NodeState::Update))
            .arg(percent(NodeState::Wait))};
    lines << StageText::tr("Sends %1/s; messages so far: %L2")
                 .arg(bytesText(node.bytesPerSecond))
                 .arg(node.messages);
    if (live.slow == rank)
        lines << StageText::tr("This worker arrived last in most of the recent steps");
    return lines.join(u'\n');
}

QString linkFacts(Link link, const StageFrame& frame, int workers) {
    QString words = StageText::tr("%1 to %2")
                        .arg(capital(longName(link.from, workers)), longName(link.to, workers));
    for (const LinkFrame& one : frame.links)
        if (one.link == link && !one.rate.isEmpty())
            words += u'\n' + one.rate;
    return words;
}

QString nodeInWords(const NodeFrame& node) {
    QString words = now(node);
    if (!node.tag.isEmpty() && !words.endsWith(node.tag))
        words += QStringLiteral(", ") + node.tag;
    if (!node.role.isEmpty())
        words += QStringLiteral(", ") + node.role;
    if (!node.link.isEmpty())
        words += QStringLiteral(", ") + node.link;
    if (!node.damage.isEmpty() && !words.contains(node.damage))
        words += QStringLiteral(", ") + node.damage;
    if (node.activations)
        words += QStringLiteral(", ")
            + StageText::tr("%1 stored").arg(node.activations->microbatches);
    if (const QString held = node.leftOver ? leftOverWords(node) : node.buffer; !held.isEmpty())
        words += QStringLiteral(", ") + held;
    return words;
}

QString cutText(const QString& one, const QString& other) {
    return StageText::tr("The link between %1 and %2 is cut.").arg(one, other);
}

QString transitText(const QString& label, const QString& from, const QString& to) {
    return StageText::tr("%1 in transit from %2 to %3.").arg(label, from, to);
}

QString stageInWords(const StageFrame& frame, const Scenario& scenario) {
    const int workers = scenario.cluster.workers;
    QStringList sentences{
        QStringLiteral("%1, %2.").arg(architectureName(scenario), workersText(workers))};
    if (!frame.headline.isEmpty())
        sentences << capital(frame.headline) + u'.';
    for (const NodeFrame& node : frame.nodes)
        sentences << StageText::tr("%1: %2").arg(longName(node, workers), nodeInWords(node)) + u'.';
    for (const Link& cut : frame.cuts)
        sentences << cutText(longName(cut.from, workers), longName(cut.to, workers));
    for (const MessageFrame& message : frame.messages)
        sentences << transitText(message.label, longName(message.link.from, workers),
            longName(message.link.to, workers));
    return sentences.join(u' ');
}

} // namespace ringside
