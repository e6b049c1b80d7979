// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/page/page_rounds.h"

#include "engine/scenario/json_text.h"
#include "views/moment/lens_clock.h"
#include "views/moment/stage_words.h"
#include "views/page/page_diagrams.h"
#include "views/timeline/timeline_words.h"
#include "views/words/number_text.h"

#include <QRegularExpression>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

using Json = nlohmann::json;

/// Every moment of the round at which something may change.
std::vector<Time> changesIn(const PageRun& run, const RoundSlice& slice) {
    std::vector<Time> times = updateTimes(slice);
    times.insert(times.end(), {slice.round.begin, slice.round.end});
    for (const MessageEvent& message : slice.messages)
        times.insert(times.end(), {message.start, message.firstBit, message.delivered});
    for (const auto& node : slice.states)
        for (const StateEvent& state : node)
            times.push_back(state.at);
    const auto inside = [&](Time t) { return t >= slice.round.begin && t <= slice.round.end; };
    for (const auto& worker : slice.memory)
        for (const MemoryEvent& row : worker)
            if (inside(row.at))
                times.push_back(row.at);
    for (const ChangeEvent& change : run.store.changes())
        if (inside(change.at))
            times.push_back(change.at);
    for (Rank worker = 0; worker < run.workers() && !run.annotator.buffers().empty(); ++worker)
        if (const auto* taken = run.annotator.buffers().takenBy(slice.round.step, worker))
            for (const Time t : {taken->snapshot, taken->delivered})
                if (inside(t))
                    times.push_back(t);
    std::sort(times.begin(), times.end());
    times.erase(std::unique(times.begin(), times.end()), times.end());
    return times;
}

/// A power of ten picoseconds of which a usual message (without messages: the round) lasts at least
/// 500: then places are exact to a tenth of a pixel.
std::int64_t unitFor(const RoundSlice& slice) {
    std::vector<std::int64_t> lengths;
    for (const MessageEvent& message : slice.messages)
        lengths.push_back((message.delivered - message.start).ps);
    std::sort(lengths.begin(), lengths.end());
    const std::int64_t usual
        = lengths.empty() ? (slice.round.end - slice.round.begin).ps : lengths[lengths.size() / 2];
    std::int64_t unit = 1;
    while (unit * 5000 <= usual)
        unit *= 10;
    return unit;
}

/// Each number as its difference from the one before: small numbers, which pack well.
template <typename Numbers>
Json gaps(const Numbers& numbers) {
    Json result = Json::array();
    typename Numbers::value_type last = 0;
    for (const auto number : numbers)
        result.push_back(number - std::exchange(last, number));
    return result;
}

/// A digit a part: quarters that are done. Of a sharded model "m" and what the worker holds, in
/// thousandths of W: own, here, coming, gradient, most. Of a pipeline stage "a", the number of
/// slots, and for each stored micro-batch its index x 3 + its use.
QString partsText(const NodeFrame& node) {
    QString text;
    if (const auto& held = node.holding) {
        QStringList amounts;
        for (const double amount :
            {held->own, held->weights - held->coming, held->coming, held->gradient, held->most})
            amounts << QString::number(std::lround(1000 * amount));
        return QLatin1Char('m') + amounts.join(QLatin1Char(' '));
    }
    if (const auto& stored = node.activations) {
        text = QStringLiteral("a%1").arg(stored->capacity);
        for (const ActivationSlot& slot : stored->microbatches)
            text += QStringLiteral(" %1").arg(3 * slot.microbatch + int(slot.use));
    }
    for (const double part : node.parts)
        text += QChar(u'0' + int(std::floor(part * 4 + 1e-9)));
    return text;
}

/// A percentage grows while the page plays, so the player fills it in.
QString withoutPercentage(QString detail) {
    static const QRegularExpression percentage(QStringLiteral("\\d+ %"));
    return detail.contains(u'%') ? detail.replace(percentage, QStringLiteral("# %")) : detail;
}

/// Two letters a cell of the window's contributions: what it is, and its age ("z" = 35 or more).
std::string cellText(const ContributionRows& rows, Rank worker, Step round) {
    const ContributionCell& cell = rows.cell(worker, round);
    const char what = rows.isDead(worker, round) ? 'D' : "NOL"[std::size_t(cell.what)];
    const char age = "0123456789abcdefghijklmnopqrstuvwxyz"[std::clamp(cell.age, 0, 35)];
    return {what, age};
}

/// Cards and heading as the window's stage tells them: with what was broken on purpose, and an
/// eager round's words.
StageFrame toldCards(
    const PageRun& run, const RoundSlice& slice, const SliceIndex& index, Time moment) {
    StageFrame frame = run.annotator.annotated(cardsAt(slice, index, moment), slice);
    for (NodeFrame& node : frame.nodes)
        if (node.leftOver)
            node.buffer = leftOverWords(node);
    return frame;
}

} // namespace

struct PageRounds::Round {
    Round(const PageRun& run, RoundSlice&& cut)
        : slice(std::move(cut))
        , index(slice, run.scenario())
        , times(changesIn(run, slice)) { }
    int at(Time t) const {
        return int(std::lower_bound(times.begin(), times.end(), t) - times.begin());
    }

    RoundSlice slice;
    SliceIndex index;
    std::vector<Time> times;
};

PageRounds::PageRounds(const PageRun& run)
    : m_run(run)
    , m_reader(run.file, run.scenario()) {
    word({});
}

std::int64_t PageRounds::units(Time time) const {
    return std::llround(double(time.ps) / double(std::max<std::int64_t>(1, m_unit)));
}

std::string PageRounds::encode(std::size_t index) {
    const Step step = m_run.store.rounds()[index].step;
    RoundSlice slice = roundFromFile(m_reader, m_run.scenario(), step);
    if (slice.empty())
        return {};
    if (m_unit == 0)
        m_unit = unitFor(slice);
    const Round round(m_run, std::move(slice));
    const Time begin = round.slice.round.begin;
    std::vector<std::int64_t> times;
    for (const Time time : round.times)
        times.push_back(units(time - begin));
    Json row = Json::array({step, units(begin), units(round.slice.round.end - begin), gaps(times),
        messages(round), states(round)});
    addFrames(round, row);
    Json updates = Json::array();
    for (const Time update : updateTimes(round.slice))
        updates.push_back(round.at(update));
    row.insert(row.end(),
        {updates, lastArrival(round), m_words.of(contributions(round.slice.round.step)),
            phases(round), stragglers(round), pageDiagrams(m_run.scenario(), round.slice)});
    if (const double seconds = scheduleSeconds(round.slice); seconds > 0)
        row.push_back(seconds);
    return jsonText(row);
}

/// From, to, mark (+ 4: control, 8: in the second tree, 16: the sum of all), label, bytes; start,
/// and from there to the end and to the first bit's arrival.
Json PageRounds::messages(const Round& round) {
    std::array<Json, 5> columns;
    columns.fill(Json::array());
    std::vector<int> starts;
    Json ends = Json::array(), firstBits = Json::array();
    for (std::size_t i = 0; i < round.slice.messages.size(); ++i) {
        const MessageEvent& message = round.slice.messages[i];
        const MessageKindInfo& kind = info(message.kind);
        const int mark = int(kind.mark) + 4 * int(kind.control) + 8 * treeOf(message)
            + 16 * int(round.index.isFinished(i));
        const std::int64_t row[]{message.from, message.to, mark,
            word(messageLabel(message, round.index)), std::llround(message.bytes.value)};
        for (std::size_t column = 0; column < columns.size(); ++column)
            columns[column].push_back(row[column]);
        starts.push_back(round.at(message.start));
        ends.push_back(round.at(message.delivered) - starts.back());
        firstBits.push_back(round.at(message.firstBit) - starts.back());
    }
    Json result(columns);
    result.insert(result.end(), {gaps(starts), ends, firstBits});
    return result;
}

/// Node, time, state.
Json PageRounds::states(const Round& round) const {
    Json nodes = Json::array(), times = Json::array(), states = Json::array();
    for (std::size_t node = 0; node < round.slice.states.size(); ++node)
        for (const StateEvent& state : round.slice.states[node]) {
            nodes.push_back(node);
            times.push_back(round.at(state.at));
            states.push_back(int(state.state));
        }
    return Json::array({nodes, times, states});
}

PageRounds::Look PageRounds::lookOf(const NodeFrame& node) {
    return {word(node.action),
        word(node.state == NodeState::Compute ? withoutPercentage(node.detail) : node.detail),
        word(node.tag), word(node.role), word(node.buffer), word(partsText(node)),
        word(node.damage), int(node.receiving) + 2 * int(node.culprit) + 4 * int(node.dead)};
}

void PageRounds::addFrames(const Round& round, Json& row) {
    std::vector<int> lookTimes;
    Json nodes = Json::array(), looks = Json::array(), heads = Json::array(), cuts = Json::array();
    std::vector<int> shown(std::size_t(round.index.nodes()), -1);
    QString head;
    std::vector<Link> cut;
    for (int i = round.at(round.slice.round.begin); i <= round.at(round.slice.round.end); ++i) {
        const StageFrame frame
            = toldCards(m_run, round.slice, round.index, round.times[std::size_t(i)]);
        for (const NodeFrame& node : frame.nodes)
            if (const int look = m_looks.of(lookOf(node));
                std::exchange(shown[std::size_t(node.rank)], look) != look) {
                lookTimes.push_back(i);
                nodes.push_back(node.rank);
                looks.push_back(look);
            }
        if (std::exchange(head, frame.headline) != frame.headline)
            heads.push_back(
                Json::array({i, word(head.mid(roundText(round.slice.round.step).size()))}));
        if (std::exchange(cut, frame.cuts) != frame.cuts) {
            Json pairs = Json::array();
            for (const Link& link : cut)
                pairs.push_back(Json::array({link.from, link.to}));
            cuts.push_back(Json::array({i, pairs}));
        }
    }
    row.insert(row.end(), {Json::array({gaps(lookTimes), nodes, looks}), heads, cuts});
}

/// Who kept the others waiting, when it came, and the timeline's words for it; 0 = nobody.
Json PageRounds::lastArrival(const Round& round) const {
    std::vector<Arrival> arrivals;
    for (Rank worker = 0; worker < round.index.workers; ++worker)
        if (const auto& end = round.index.computeEnd[std::size_t(worker)])
            arrivals.push_back({worker, *end});
    std::sort(arrivals.begin(), arrivals.end(),
        [](const Arrival& a, const Arrival& b) { return a.at < b.at; });
    if (splitsModel(round.index.kind) || std::ssize(arrivals) < round.index.workers
        || !lastStandsOut(arrivals, round.slice.round.begin))
        return 0;
    return Json::array({units(arrivals.back().at - round.slice.round.begin),
        arrivalNote(arrivals, round.index.workers).toStdString()});
}

/// Of a hierarchical exchange: when it begins, the seconds of its phases, how long all take.
Json PageRounds::phases(const Round& round) const {
    const auto bar = phasesAt(round.slice, round.index, round.slice.round.end);
    if (!bar)
        return 0;
    return Json::array({(bar->begin - round.slice.round.begin).seconds(), bar->seconds,
        durationText(bar->total()).toStdString()});
}

/// Ranks of the round's stragglers.
Json PageRounds::stragglers(const Round& round) const {
    Json ranks = Json::array();
    for (const Slowdown& slow :
        m_run.annotator.computes().stragglers(round.slice.round.begin, round.slice.round.end))
        ranks.push_back(slow.worker);
    return ranks;
}

std::string PageRounds::contributions(Step round) const {
    std::string cells;
    if (m_run.contributions.isEager() && round < m_run.contributions.rounds())
        for (Rank worker = 0; worker < m_run.workers(); ++worker)
            cells += cellText(m_run.contributions, worker, round);
    return cells;
}

} // namespace ringside
