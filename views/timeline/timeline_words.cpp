// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/timeline/timeline_words.h"

#include "engine/scenario/architectures.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/stage_words.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace ringside {

namespace {

struct Words {
    Q_DECLARE_TR_FUNCTIONS(TimelineWords)
};

QString stateWord(NodeState state) {
    switch (state) {
    case NodeState::Compute:
        return Words::tr("computing");
    case NodeState::Send:
        return Words::tr("sending");
    case NodeState::Update:
        return Words::tr("updating");
    case NodeState::Wait:
        return Words::tr("waiting");
    case NodeState::Finished:
        break;
    }
    return Words::tr("finished");
}

QString messageSentence(const WaitInterval& wait, const QString& who, int workers) {
    const QString other = shortName(wait.waitedFor(), workers);
    if (wait.cause == WaitCause::Hub && wait.culprit != wait.node)
        return wait.linkPeer == noRank
            ? Words::tr("%1 for %2, which was applying an update.").arg(who, other)
            : Words::tr("%1 for %2, whose link was busy.").arg(who, other);
    if (wait.linkPeer == noRank)
        return Words::tr("%1 for %2, which was sending.").arg(who, other);
    if (wait.cause == WaitCause::Link && wait.culprit == wait.node)
        return Words::tr("%1 for its own message to reach %2.").arg(who, other);
    if (wait.cause == WaitCause::Hub || wait.linkPeer == wait.node)
        return Words::tr("%1 for a message in transit from %2.").arg(who, other);
    return Words::tr("%1 for %2, whose message to %3 was in transit.")
        .arg(who, other, shortName(wait.linkPeer, workers));
}

/// A moment of cluster time, exact to a microsecond.
QString momentText(Time moment) {
    return Words::tr("%1 s").arg(QLocale().toString(moment.seconds(), 'f', 6));
}

} // namespace

QString waitSentence(const WaitInterval& wait, int workers) {
    const QString who
        = Words::tr("%1 waited %2")
              .arg(shortName(wait.node, workers), durationText((wait.end - wait.begin).seconds()));
    if (wait.cause == WaitCause::Barrier)
        return wait.culprit == noRank
            ? Words::tr("%1 until enough workers were ready.").arg(who)
            : Words::tr("%1 until enough workers were ready; the last to finish computing was %2.")
                  .arg(who, shortName(wait.culprit, workers));
    if (const Rank worker = computingWorker(wait); worker != noRank)
        return Words::tr("%1 for %2, which was still computing.")
            .arg(who, shortName(worker, workers));
    if (wait.waitedFor() == noRank)
        return Words::tr("%1; the run file does not show for whom.").arg(who);
    if (wait.cause == WaitCause::Link || wait.cause == WaitCause::Hub)
        return messageSentence(wait, who, workers);
    return Words::tr("%1 for %2.").arg(who, shortName(wait.waitedFor(), workers));
}

QString intervalFacts(Rank node, const Lanes& lanes, std::size_t index, Time moment) {
    LaneInterval interval = lanes.at(node, index);
    QString state = stateWord(interval.state);
    if (interval.state == NodeState::Wait)
        for (const auto& [begin, end] : lanes.receiving(node, interval.begin, interval.end)) {
            if (end <= moment) {
                interval.begin = end;
                continue;
            }
            const bool isReceiving = begin <= moment;
            interval = {isReceiving ? begin : interval.begin, isReceiving ? end : begin,
                interval.state, interval.step};
            state = isReceiving ? activityWord(Activity::Receiving) : state;
            break;
        }
    const QString head
        = QStringLiteral("%1: %2, %3")
              .arg(shortName(node, lanes.workers()), state, roundText(interval.step));
    if (interval.open)
        return Words::tr("%1\nsince %2").arg(head, momentText(interval.begin));
    return Words::tr("%1\nstart %2, duration %3")
        .arg(head, momentText(interval.begin),
            durationText((interval.end - interval.begin).seconds()));
}

QString columnFacts(
    Rank node, const Lanes& lanes, const TimelineAxis& axis, std::size_t first, std::size_t last) {
    const Time begin = axis.begin(first), end = axis.end(last);
    const StateSums sums = lanes.sums(node, begin, end);
    const auto percent = [&](NodeState state) {
        const double whole = std::max((end - begin).seconds(), 1e-12);
        return std::lround(100 * sums[static_cast<std::size_t>(state)].seconds() / whole);
    };
    const QString who = shortName(node, lanes.workers());
    const QString head = first == last
        ? QStringLiteral("%1, %2").arg(who, roundText(axis.step(first)))
        : Words::tr("%1, steps %L2 to %L3")
              .arg(who)
              .arg(axis.step(first) + 1)
              .arg(axis.step(last) + 1);
    const QString format = node < lanes.workers()
        ? Words::tr("%1\n%2 % computing, %3 % sending, %4 % updating, %5 % waiting")
        : Words::tr("%1\n%2 % computing, %3 % sending or receiving, %4 % updating, %5 % waiting");
    return format.arg(head)
        .arg(percent(NodeState::Compute))
        .arg(percent(NodeState::Send))
        .arg(percent(NodeState::Update))
        .arg(percent(NodeState::Wait));
}

QString timelineResult(const Lanes& lanes, Time begin, Time end) {
    double computing = 0, sending = 0;
    std::vector<double> waits;
    for (Rank worker = 0; worker < lanes.workers(); ++worker) {
        const StateSums sums = lanes.sums(worker, begin, end);
        const auto seconds
            = [&](NodeState state) { return sums[static_cast<std::size_t>(state)].seconds(); };
        computing += seconds(NodeState::Compute) + seconds(NodeState::Update);
        sending += seconds(NodeState::Send);
        waits.push_back(seconds(NodeState::Wait));
    }
    const double waiting = std::reduce(waits.begin(), waits.end());
    const double total = computing + sending + waiting, length = (end - begin).seconds();
    if (!(total > 0))
        return {};
    const QString shares
        = Words::tr("In %1, the workers compute for %2 of their time, send for %3 and wait for %4")
              .arg(durationText(length), shareText(computing / total), shareText(sending / total),
                  shareText(waiting / total));
    const auto [least, most] = std::ranges::minmax_element(waits);
    if (*most - *least < 0.05 * length)
        return shares + u'.';
    return Words::tr("%1; the waits range from %2 (%3) to %4 (%5).")
        .arg(shares, durationText(*least), shortName(Rank(least - waits.begin()), lanes.workers()),
            durationText(*most), shortName(Rank(most - waits.begin()), lanes.workers()));
}

QString timelineKey() {
    QStringList lines{
        Words::tr("Grey: computing. Blue: sending, or a server receiving. Yellow: waiting."),
        Words::tr("Drag the cursor to move within a step.")};
    lines << Words::tr("Dashed vertical line: a fault or setting change took effect.")
          << Words::tr("Line between lanes: a message (visible when zoomed in).")
          << Words::tr("A bar at the end of a message line shows how uncertain the arrival time "
                       "is. The machines' clocks are not exactly in sync.")
          << Words::tr("Click a wait to see whom the node waits for. Scroll to zoom, drag to pan, "
                       "double-click to reset.");
    return lines.join(u'\n');
}

std::pair<std::size_t, std::size_t> roundsInRange(
    const TimelineAxis& axis, const AxisRange& range) {
    std::size_t first = axis.roundAt(axis.timeAt(range.from));
    std::size_t last = axis.roundAt(axis.timeAt(range.to));
    // A sliver of a neighbour at the edge does not count.
    const auto sliver = [&](std::size_t round) { return 0.1 * axis.rangeOf(round, round).span(); };
    if (first < last && axis.at(axis.end(first)) - range.from < sliver(first))
        ++first;
    if (first < last && range.to - axis.at(axis.begin(last)) < sliver(last))
        --last;
    return {first, last};
}

QString timelineSubtitle(const TimelineAxis& axis, const AxisRange& range) {
    const bool seconds = axis.unit() == TimelineUnit::Seconds;
    const QString what = seconds ? Words::tr("cluster time") : Words::tr("step axis");
    if (axis.rounds() == 0)
        return what;
    const auto [first, last] = roundsInRange(axis, range);
    if (first == last)
        return QStringLiteral("%1, %2").arg(what, roundText(axis.step(first)));
    return Words::tr("%1, steps %L2 to %L3")
        .arg(what)
        .arg(axis.step(first) + 1)
        .arg(axis.step(last) + 1);
}

std::vector<Arrival> arrivalsOf(const Lanes& lanes, const TimelineAxis& axis, std::size_t round) {
    std::vector<Arrival> arrivals;
    for (Rank worker = 0; lanes.hasArrivals() && worker < lanes.workers(); ++worker) {
        // Its compute ends with the last piece of this step at or after the round's begin.
        const auto found = lanes.find(worker, axis.begin(round));
        const std::size_t first = found.value_or(0);
        const std::size_t last = std::min(first + 4096, lanes.count(worker));
        std::optional<Time> end;
        for (std::size_t i = first; i < last; ++i) {
            const LaneInterval interval = lanes.at(worker, i);
            if (interval.step > axis.step(round))
                break;
            if (interval.state != NodeState::Compute || interval.step != axis.step(round))
                continue;
            end = interval.end;
        }
        if (end)
            arrivals.push_back({worker, *end});
    }
    if (arrivals.size() < static_cast<std::size_t>(lanes.workers()))
        return {};
    std::stable_sort(arrivals.begin(), arrivals.end(),
        [](const Arrival& a, const Arrival& b) { return a.at < b.at; });
    return arrivals;
}

bool tied(const std::vector<Arrival>& arrivals) {
    return arrivals.size() < 2 || arrivals.back().at == arrivals[arrivals.size() - 2].at;
}

QString arrivalFacts(const std::vector<Arrival>& arrivals, Step step, int workers) {
    if (arrivals.size() < 2)
        return {};
    QStringList order;
    for (const Arrival& arrival : arrivals)
        order << shortName(arrival.worker, workers);
    const QString list = Words::tr("Order in which workers finished computing in %1: %2.")
                             .arg(roundText(step), order.join(QStringLiteral(", ")));
    if (tied(arrivals))
        return Words::tr("%1\nNo single worker was last.").arg(list);
    return Words::tr("%1\n%2 finished last, %3 later than %4.")
        .arg(list, order.last(), durationText((arrivals.back().at - arrivals.front().at).seconds()),
            order.first());
}

} // namespace ringside
