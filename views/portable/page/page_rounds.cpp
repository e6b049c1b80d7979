// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_rounds.h"

#include "engine/scenario/schema/json_text.h"
#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/stops.h"
#include "views/portable/page/page_diagrams.h"
#include "views/portable/scene/step_bars_scene.h"

#include <algorithm>
#include <cmath>
#include <ranges>
#include <set>

namespace ringside {

namespace {

using Json = nlohmann::json;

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

/// When a node sends while it computes, for the strips of the timeline.
std::vector<std::pair<Rank, Lifetime>> hiddenSends(const RoundSlice& slice) {
    constexpr double minShare = 0.05; // of the message
    std::vector<std::pair<Rank, Lifetime>> sends;
    for (const MessageEvent& message : slice.messages) {
        const Lifetime sent{message.start, message.delivered - (message.firstBit - message.start)};
        if (!info(message.kind).control)
            forEachState(
                slice.states[std::size_t(message.from)], sent, [&](NodeState state, Lifetime part) {
                    if (state == NodeState::Compute
                        && (part.until - part.from).seconds()
                            > minShare * (sent.until - sent.from).seconds())
                        sends.emplace_back(message.from, part);
                });
    }
    return sends;
}

/// For each piece of the clock: its end, its milliseconds on screen, and whether it is a fold.
Json clockJson(const LensClock& clock, const PageTimes& times) {
    std::vector<std::int64_t> ends, milliseconds, folds;
    for (const LensClock::Piece& piece : clock.pieces()) {
        ends.push_back(times.indexOf(piece.to));
        milliseconds.push_back(std::llround(1000 * piece.screenTo));
        folds.push_back(clock.foldAt((piece.screenFrom + piece.screenTo) / 2) ? 1 : 0);
    }
    return {differences(ends), differences(milliseconds), folds};
}

/// The middle of a long wait, or else the stop with most messages in transit.
Time openingMoment(const RoundSlice& slice, Lifetime wait, const std::vector<Time>& stops) {
    constexpr std::size_t maxStops = 200;
    if ((wait.until - wait.from).seconds() > 0.15 * (slice.round.end - slice.round.begin).seconds())
        return Time{(wait.from.ps + wait.until.ps) / 2};
    return std::ranges::max(stops | std::views::take(maxStops), {}, [&](Time stop) {
        return std::ranges::count_if(slice.messages,
            [stop](const MessageEvent& message) { return transitOf(message).contains(stop); });
    });
}

} // namespace

PageRounds::PageRounds(const PageRun& run, PageScenes& scenes, const SceneContext& context)
    : m_run(run)
    , m_reader(run.file, run.scenario())
    , m_scenes(scenes)
    , m_animation(run, m_scenes, context) { }

std::int64_t PageRounds::units(Time time) const {
    return std::llround(double(time.ps) / double(std::max<std::int64_t>(1, m_unit)));
}

std::string PageRounds::encode(std::size_t index) {
    const RoundSlice slice = m_run.slice(m_reader, m_run.store.rounds()[index].step);
    if (slice.empty())
        return {};
    if (m_unit == 0)
        m_unit = unitFor(slice);
    const RoundRow& row = slice.round;
    Json stragglers = Json::array();
    for (const Slowdown& slow : m_run.annotator.computes().stragglers(row.begin, row.end))
        stragglers.push_back(slow.worker);
    const int number = m_contents.of(jsonText(content(slice)));
    return jsonText(Json::array({row.step, units(row.begin), units(row.end - row.begin), number,
        stragglers, pageDiagrams(m_run.scenario(), slice),
        m_run.contributions.isEager() ? rowsData(m_run, row.step, m_scenes) : Json(),
        m_scenes.takeStepTexts()}));
}

Json PageRounds::content(const RoundSlice& slice) {
    const auto offset = [&](Time time) { return units(time - slice.round.begin); };
    const AnimatedStep step = m_animation.record(
        slice, SliceIndex(slice, m_run.scenario()), slice.round.end + Time{2 * m_unit});
    const LensClock clock(slice);
    const auto sends = hiddenSends(slice);
    PageTimes times(offset);
    times.add(step.uses);
    for (const StateEvent& state : slice.states | std::views::join)
        times.add(state.at);
    for (const LensClock::Piece& piece : clock.pieces())
        times.add(piece.to);
    for (const Time at : step.titles | std::views::keys)
        times.add(at);
    for (const Lifetime& part : sends | std::views::values)
        for (const Time at : {part.from, part.until})
            times.add(at);
    Json json{{"times", times.sortedJson()}, {"uses", times.usesJson(step.uses)},
        {"clock", clockJson(clock, times)}, {"keys", step.keys}, {"cursor", barCursor(slice)},
        {"sends", Json::array()}};
    for (const std::vector<StateEvent>& events : slice.states) {
        std::vector<std::int64_t> starts, states;
        for (const StateEvent& event : events) {
            starts.push_back(times.indexOf(event.at));
            states.push_back(int(event.state));
        }
        json["states"].push_back({differences(starts), states});
    }
    for (const auto& [at, title] : step.titles)
        json["titles"].push_back({times.indexOf(at), m_scenes.word(title)});
    for (const auto& [node, part] : sends)
        json["sends"].push_back({node, times.indexOf(part.from), times.indexOf(part.until)});
    const std::vector<Time> stops = stopsOf(slice);
    json["stops"]
        = differences(stops | std::views::transform(offset) | std::ranges::to<std::vector>());
    json["opening"] = offset(openingMoment(slice, step.longestWait, stops));
    return json;
}

/// Times in the round with their places on the setup's bar. The cursor moves evenly after each.
Json PageRounds::barCursor(const RoundSlice& slice) const {
    Json places = Json::array();
    if (!m_run.result || !m_run.result->bars || !m_run.result->hasCursor)
        return places;
    const StepBar& bar = m_run.result->bars->back();
    const RoundRow& row = slice.round;
    std::set<Time> times{row.begin};
    for (const StateEvent& state : slice.states | std::views::join)
        times.insert(state.at);
    std::optional<double> start; // where the cursor would have been when the round began
    for (const Time at : times)
        if (const auto share = cursorOnBar(bar, slice, at);
            share && *share < 1 && at >= row.begin && at < row.end)
            if (const double now = *share - (at - row.begin).seconds() / bar.seconds;
                !start || std::abs(now - *start) > 1e-3) {
                start = now;
                places.push_back({units(at - row.begin), std::llround(1000 * *share)});
            }
    return places;
}

} // namespace ringside
