// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_rounds.h"

#include "engine/scenario/schema/json_text.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/presenter.h"
#include "views/portable/moment/python_presenter.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/moment/stops.h"
#include "views/portable/page/page_diagrams.h"
#include "views/portable/page/page_scene.h"
#include "views/portable/scene/scenes.h"
#include "views/portable/scene/step_bars_scene.h"
#include "views/portable/stage/ring_bypass.h"
#include "views/portable/stage/stage_captions.h"

#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <numeric>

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
    for (const CallEvent& call : slice.calls)
        if (inside(call.at))
            times.push_back(call.at);
    for (const auto& worker : slice.memory)
        for (const MemoryEvent& row : worker)
            if (inside(row.at))
                times.push_back(row.at);
    for (const UpdateEvent& update :
        run.annotator.updates().between(slice.round.begin, slice.round.end))
        times.push_back(update.at);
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

/// What a card shows below its name, as a letter and numbers; see DIAGRAMS in card_diagrams.js.
/// Fractions are in thousandths.
QString diagramText(const NodeFrame& node, bool isRound) {
    QStringList fields;
    const auto add = [&](const char* letter, std::initializer_list<std::int64_t> numbers) {
        if (*letter)
            fields << QString::fromUtf8(letter);
        for (const std::int64_t number : numbers)
            fields << QString::number(number);
    };
    const auto milli = [](double value) { return std::llround(1000 * value); };
    if (node.dead || node.idle)
        return {};
    if (!node.call.isEmpty()) {
        add("c", {});
    } else if (const auto& track = node.track) {
        add("t", {track->cells, track->done});
    } else if (node.showsProgress()) {
        add("p", {});
    } else if (const auto& rest = node.leftOver; rest && !isRound) {
        add("r", {milli(rest->gradient), milli(rest->rest), rest->lost});
    } else if (!node.stacks.empty()) {
        add("s", {node.stackHeight});
        for (const int slices : node.stacks)
            add("", {slices});
    } else if (!node.parts.empty() && node.stackHeight == 0) {
        const double sum = std::reduce(node.parts.begin(), node.parts.end());
        add("b", {50 * std::llround(20 * sum / double(node.parts.size()))});
    }
    return fields.join(u' ');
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

/// As the Run tab shows it, or else with a sentence that says that the code has stopped.
StageFrame stoppedFrame(const PageRun& run) {
    StageFrame frame = stoppedCodeFrame(run.scenario(), run.store.latestCalls());
    frame.sentence = frame.waits.empty()
        ? StageText::tr("the code has failed")
        : StageText::tr("deadlock: each arrow means \"waits for\"");
    if (frame.waits.empty() && run.store.end()->topic == Topic::CodeDeadlock)
        frame.sentence = StageText::tr("deadlock: these waits never end");
    return frame;
}

Json linksData(const std::vector<Link>& links) {
    Json pairs = Json::array();
    for (const Link& link : links)
        pairs.push_back(Json::array({link.from, link.to}));
    return pairs;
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
    , m_reader(run.file, run.scenario())
    , m_links(run.links) {
    word({});
    for (const QSizeF& size : {QSizeF(960, 440), QSizeF(640, 460), QSizeF(380, 470)})
        m_layouts.push_back(layoutStage(
            run.scenario(), QRectF(QPointF(), size), 1, false, run.annotator.context()));
}

std::int64_t PageRounds::units(Time time) const {
    return std::llround(double(time.ps) / double(std::max<std::int64_t>(1, m_unit)));
}

std::string PageRounds::encode(std::size_t index) {
    const Step step = m_run.store.rounds()[index].step;
    RoundSlice slice = m_run.slice(m_reader, step);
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
        {updates, m_words.of(contributions(round.slice.round.step)), scenesOf(round),
            stragglers(round), pageDiagrams(m_run.scenario(), round.slice)});
    std::vector<std::int64_t> stops;
    for (const Time stop : stopsOf(round.slice))
        stops.push_back(units(stop - begin));
    row.insert(row.end(),
        {scheduleSeconds(round.slice), gaps(stops), messageSeconds(round.slice), barCursor(round)});
    return jsonText(row);
}

/// From, to, mark (+ 4: control, 8: in the second tree, 16: a sum), label, bytes, number + 1;
/// start, and from there to the end and to the first bit's arrival; the height of a stack.
Json PageRounds::messages(const Round& round) {
    std::array<Json, 6> columns;
    columns.fill(Json::array());
    std::vector<int> starts;
    Json ends = Json::array(), firstBits = Json::array();
    for (std::size_t i = 0; i < round.slice.messages.size(); ++i) {
        const MessageEvent& message = round.slice.messages[i];
        const MessageKindInfo& kind = info(message.kind);
        const MessageFrame shown = messageFrameOf(i, round.slice, round.index);
        const int mark
            = int(kind.mark) + 4 * int(kind.control) + 8 * shown.tree + 16 * int(shown.isSum);
        const int number
            = shown.number.value_or(m_run.annotator.updates().ageOf(message).value_or(-1));
        const std::int64_t row[]{message.from, message.to, mark, word(shown.label),
            std::llround(message.bytes.value), number + 1};
        for (std::size_t column = 0; column < columns.size(); ++column)
            columns[column].push_back(row[column]);
        m_links.insert({message.from, message.to});
        starts.push_back(round.at(message.start));
        ends.push_back(round.at(message.delivered) - starts.back());
        firstBits.push_back(round.at(message.firstBit) - starts.back());
    }
    Json result(columns);
    result.insert(result.end(),
        {gaps(starts), ends, firstBits, round.index.presenter->stackHeight(round.index)});
    return result;
}

/// Node, time, state (+ 8: the node left the run in an earlier step); for each node, the length of
/// a computation that outlasts the round.
Json PageRounds::states(const Round& round) const {
    Json nodes = Json::array(), times = Json::array(), states = Json::array();
    for (std::size_t node = 0; node < round.slice.states.size(); ++node)
        for (const StateEvent& state : round.slice.states[node]) {
            const bool left
                = &state == &round.slice.states[node].back() && state.step < round.slice.round.step;
            nodes.push_back(node);
            times.push_back(round.at(state.at));
            states.push_back(int(state.state) + 8 * int(left));
        }
    Json lastComputes = Json::array();
    for (const std::vector<StateEvent>& rows : round.slice.states)
        lastComputes.push_back(rows.empty() || rows.back().state != NodeState::Compute
                ? 0
                : units(Time::fromSeconds(
                      m_run.annotator.computes().secondsAt(rows.back().node, rows.back().at))));
    return Json::array({nodes, times, states, lastComputes});
}

PageRounds::Look PageRounds::lookOf(const NodeFrame& node) {
    const auto text = [&](const QString& words) {
        return word(node.state == NodeState::Compute ? withoutPercentage(words) : words);
    };
    return {word(node.action), text(node.detail), word(node.tag), word(node.role),
        word(node.leftOver         ? leftOverWords(node)
                : node.activations ? StageText::tr("%1 stored").arg(node.activations->microbatches)
                                   : node.buffer),
        word(diagramText(node, m_layouts.front().cards.front().style == CardStyle::Round)),
        word(node.damage), text(node.shownNote()), word(badgeText(node)), word(footerText(node)),
        int(node.activity()), int(node.communicating) + 2 * int(node.culprit),
        node.contribution ? int(*node.contribution) + 1 : 0, node.staleness};
}

void PageRounds::addFrames(const Round& round, Json& row) {
    std::vector<int> lookTimes;
    Json nodes = Json::array(), looks = Json::array(), heads = Json::array(), cuts = Json::array();
    std::vector<int> shown(std::size_t(round.index.nodes()), -1);
    Json head;
    std::vector<Link> cut;
    for (int i = round.at(round.slice.round.begin); i <= round.at(round.slice.round.end); ++i) {
        const Time at = round.times[std::size_t(i)];
        const bool hasStopped = m_run.unfinished
            && m_run.unfinished->round.step == round.slice.round.step
            && at >= m_run.store.end()->cluster;
        const StageFrame frame = hasStopped
            ? stoppedFrame(m_run)
            : m_run.annotator.annotated(cardsAt(round.slice, round.index, at), round.slice);
        for (const NodeFrame& node : frame.nodes)
            if (const int look = m_looks.of(lookOf(node));
                std::exchange(shown[std::size_t(node.rank)], look) != look) {
                lookTimes.push_back(i);
                nodes.push_back(node.rank);
                looks.push_back(look);
            }
        Json now = Json::array({word(frame.nodes.front().idle ? frame.headline : frame.sentence),
            word(frame.centre.first), word(frame.centre.second),
            frame.waitingSince ? round.at(*frame.waitingSince) : -1});
        if (hasStopped || bypassCrossesCentre(m_layouts.front(), frame)) // the centre stays empty
            now.push_back(linksData(frame.waits));
        m_links.insert(frame.waits.begin(), frame.waits.end());
        if (std::exchange(head, now) != now)
            heads.push_back(Json::array({i, now}));
        if (std::exchange(cut, frame.cuts) != frame.cuts)
            cuts.push_back(Json::array({i, linksData(frame.cuts)}));
    }
    row.insert(row.end(), {Json::array({gaps(lookTimes), nodes, looks}), heads, cuts});
}

Json PageRounds::scenesOf(const Round& round) {
    const SceneContext context = m_run.annotator.context();
    const SceneInput input{m_run.scenario(), round.slice, round.index, context};
    Json numbers = Json::array();
    for (const StageLayout& layout : m_layouts)
        if (layout.scene)
            numbers.push_back(m_scenes.of(sceneJson(
                sceneOf(input, layout.scene->area, layout.scene->textSize), round.slice.round,
                [this](Time time) { return units(time); },
                [this](const QString& text) { return word(text); })));
    return numbers;
}

/// Times in the round with their places on the setup's bar. The cursor moves evenly after each.
Json PageRounds::barCursor(const Round& round) const {
    Json places = Json::array();
    if (!m_run.result || !m_run.result->bars || !m_run.result->hasCursor)
        return places;
    const StepBar& bar = m_run.result->bars->back();
    const RoundRow& row = round.slice.round;
    std::optional<double> start; // where the cursor would have been when the round began
    for (const Time at : round.times)
        if (const auto share = cursorOnBar(bar, round.slice, at);
            share && *share < 1 && at >= row.begin && at < row.end)
            if (const double now = *share - (at - row.begin).seconds() / bar.seconds;
                !start || std::abs(now - *start) > 1e-3) {
                start = now;
                places.push_back({units(at - row.begin), std::llround(1000 * *share)});
            }
    return places;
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
