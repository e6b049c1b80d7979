// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/inspector/inspector_rows.h"

#include "engine/words/number_text.h"
#include "views/portable/moment/stage_words.h"
#include "views/timeline/wait_finder.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <cstdlib>

namespace ringside {

namespace {

/// Seconds with twelve decimals: picoseconds, as they stand in the record.
QString exact(Time time) {
    const std::int64_t second = 1'000'000'000'000;
    const std::int64_t ps = std::abs(time.ps);
    return QStringLiteral("%1%2.%3")
        .arg(time.ps < 0 ? QStringLiteral("-") : QString())
        .arg(ps / second)
        .arg(ps % second, 12, 10, QLatin1Char('0'));
}

QString byteCount(Bytes bytes) {
    return QLocale().toString(bytes.value, 'f', bytes.value == std::floor(bytes.value) ? 0 : 2);
}

/// Within its group of workers; the exact rows have it as it stands in the record.
QString partText(const MessageEvent& message) {
    return handsOverResult(message) ? QString::fromUtf8("Σ") : QString::number(partOf(message));
}

QStringList exactColumns() {
    return {InspectorText::tr("time (s)"), InspectorText::tr("event"), InspectorText::tr("node"),
        InspectorText::tr("peer"), InspectorText::tr("step"), InspectorText::tr("part"),
        InspectorText::tr("bytes"), InspectorText::tr("queued (s)"), InspectorText::tr("start (s)"),
        InspectorText::tr("first bit (s)"), InspectorText::tr("delivered (s)")};
}

QStringList shownColumns(bool ofRound) {
    return {ofRound ? InspectorText::tr("time in step") : InspectorText::tr("time"),
        InspectorText::tr("event"), InspectorText::tr("node"), InspectorText::tr("peer"),
        InspectorText::tr("duration"), InspectorText::tr("queue time"), InspectorText::tr("size"),
        InspectorText::tr("step"), InspectorText::tr("part")};
}

QString lasting(Time time) {
    return time.ps > 0 ? durationText(time.seconds()) : QStringLiteral("0 s");
}

} // namespace

InspectorRows::InspectorRows(int workers, std::optional<Time> base)
    : m_workers(workers)
    , m_base(base) { }

QString InspectorRows::moment(Time at) const {
    if (!m_base)
        return durationText(at.seconds());
    const double from = (at - *m_base).seconds();
    return from < 0 ? QStringLiteral("\u2212") + durationText(-from) : durationText(from);
}

void InspectorRows::add(const MessageEvent& message) {
    const QString kind = word(info(message.kind).id), from = shortName(message.from, m_workers),
                  to = shortName(message.to, m_workers), round = QString::number(message.step + 1),
                  part = QString::number(message.part), shownPart = partText(message);
    m_rows.push_back({message.start,
        {exact(message.start), kind, from, to, round, part, byteCount(message.bytes),
            exact(message.queued), exact(message.start), exact(message.firstBit),
            exact(message.delivered)},
        {moment(message.start), kind, from, to, lasting(message.delivered - message.start),
            lasting(message.start - message.queued), bytesText(message.bytes.value), round,
            shownPart}});
}

void InspectorRows::add(const StateEvent& state, std::optional<Time> until) {
    const QString what = word(nodeStateIds[static_cast<std::size_t>(state.state)]),
                  node = shortName(state.node, m_workers), round = QString::number(state.step + 1);
    const auto dead = m_dead.find(state.node);
    const bool died = state.state == NodeState::Finished && dead != m_dead.end();
    m_rows.push_back({state.at, {exact(state.at), what, node, {}, round, {}, {}, {}, {}, {}, {}},
        {died ? InspectorText::tr("since t = %1").arg(durationText(dead->second.seconds()))
              : moment(state.at),
            died ? InspectorText::tr("dead") : what, node, {},
            until ? lasting(*until - state.at) : QString(), {}, {}, round, {}}});
}

void InspectorRows::add(const std::vector<StateEvent>& states, Time from, Time to) {
    for (std::size_t i = 0; i < states.size(); ++i) {
        const auto until = i + 1 < states.size() ? std::optional(states[i + 1].at) : std::nullopt;
        if (states[i].at <= to && (!until || *until > from))
            add(states[i], until);
    }
}

void InspectorRows::add(const WaitInterval& wait, Step step) {
    const Rank awaited = awaitedNode(wait);
    const QString what = word(nodeStateIds[static_cast<std::size_t>(NodeState::Wait)]),
                  node = shortName(wait.node, m_workers),
                  peer = awaited == noRank ? QString() : shortName(awaited, m_workers),
                  round = QString::number(step + 1);
    m_rows.push_back({wait.begin,
        {exact(wait.begin), what, node, peer, round, {}, {}, {}, exact(wait.begin), {},
            exact(wait.end)},
        {moment(wait.begin), what, node, peer, lasting(wait.end - wait.begin), {}, {}, round, {}}});
}

void InspectorRows::moveTo(InspectorPage& page) {
    std::stable_sort(
        m_rows.begin(), m_rows.end(), [](const Row& a, const Row& b) { return a.at < b.at; });
    page.columns = exactColumns();
    page.shownColumns = shownColumns(m_base.has_value());
    page.rows.clear();
    page.shownRows.clear();
    for (Row& row : m_rows) {
        page.rows.push_back(std::move(row.exact));
        page.shownRows.push_back(std::move(row.shown));
    }
}

} // namespace ringside
