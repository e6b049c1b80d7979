// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/timeline/timeline_picture.h"

#include "engine/words/change_words.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <iterator>
#include <set>
#include <tuple>

namespace ringside {

namespace {

/// The panel's title and margins, which lie outside a picture's area.
constexpr QMarginsF panelFrame(14, 26, 10, 0);

} // namespace

TimelinePicture::TimelinePicture(const Scenario& scenario, std::span<const RoundSlice> slices,
    const std::vector<ChangeEvent>& changes)
    : m_changes(timelineChanges(changes, scenario.cluster.workers))
    , m_absences(absencesIn(changes)) {
    // Consecutive slices overlap.
    RunBatch rows;
    std::vector<std::vector<StateEvent>> states(slices.front().states.size());
    std::set<std::tuple<Time, Time, Rank, Rank, std::int32_t>> known;
    for (const RoundSlice& slice : slices) {
        rows.rounds.push_back(slice.round);
        for (std::size_t node = 0; node < std::min(states.size(), slice.states.size()); ++node) {
            const std::vector<StateEvent>& own = slice.states[node];
            while (
                !own.empty() && !states[node].empty() && states[node].back().at >= own.front().at)
                states[node].pop_back();
            states[node].insert(states[node].end(), own.begin(), own.end());
        }
        std::vector<MessageEvent>& added = m_messages.emplace_back();
        for (const MessageEvent& message : slice.messages)
            if (known
                    .emplace(
                        message.start, message.delivered, message.from, message.to, message.part)
                    .second)
                added.push_back(message);
        rows.messages.insert(rows.messages.end(), added.begin(), added.end());
    }
    for (const std::vector<StateEvent>& own : states)
        rows.states.insert(rows.states.end(), own.begin(), own.end());
    std::ranges::stable_sort(rows.messages, {}, &MessageEvent::delivered);
    m_lanes.begin(scenario);
    m_lanes.append(rows);
    m_axis.update(rows.rounds);
    for (const RoundSlice& slice : slices)
        std::ranges::copy(passesOf(slice, m_lanes), std::back_inserter(m_passes));
}

double TimelinePicture::preferredHeight() const {
    constexpr double labelsAndAxis = 54, minLanes = 88, maxLanes = 260;
    return labelsAndAxis + std::clamp(18.0 * m_lanes.nodes(), minLanes, maxLanes);
}

TimelineLayout TimelinePicture::layoutIn(const QRectF& area) const {
    TimelineLayout layout = layoutTimeline(area + panelFrame, m_lanes.nodes());
    if (layout.nameColumns > 1) { // a picture has no margin for further columns of names
        constexpr double nameHeight = 12;
        layout.labelEvery = int(std::bit_ceil(unsigned(std::ceil(nameHeight / layout.pitch))));
    }
    return layout;
}

TimelineScene TimelinePicture::sceneOf(const TimelineLayout& layout, AxisRange range) const {
    const std::size_t first = m_axis.roundAt(Time::fromSeconds(range.from + 1e-9)),
                      last = m_axis.roundAt(Time::fromSeconds(range.to - 1e-9));
    constexpr double minStepWidth = 3; // in which sending during computation can be seen
    TimelineScene scene{.lanes = m_lanes,
        .axis = m_axis,
        .range = range,
        .waits = m_noWaits,
        .changes = m_changes,
        .absences = m_absences,
        .passes = m_passes};
    if (double(last - first) * minStepWidth <= layout.plot.width())
        for (std::size_t step = first; step <= last; ++step)
            addShownMessages(scene.messages, m_messages[step], layout);
    return scene;
}

TimelineMarks TimelinePicture::marks(double width, AxisRange range) const {
    const TimelineLayout layout = layoutIn({0, 0, width, preferredHeight()});
    const TimelineScene scene = sceneOf(layout, range);
    const bool shares = std::round(laneDetail(m_axis, range, layout.plot.width())) < 1;
    std::vector<MessageEvent> inRange = scene.messages;
    std::erase_if(inRange, [&](const MessageEvent& message) {
        return message.delivered.seconds() <= range.from || message.start.seconds() >= range.to;
    });
    const TimelinePainter paints(layout, Theme::light(), {}, false);
    return {.straggler = !scene.stragglers().empty(),
        .overlappedSending = !shares && hasOverlap(inRange, m_lanes),
        .messageLines = !paints.shownMessageLines(scene).empty(),
        .collectives = paints.labelsCollectives(scene),
        .passes = paints.marksPasses(scene),
        .shares = shares};
}

void TimelinePicture::paint(QPainter& painter, const QRectF& area, const Theme& theme,
    const QFont& font, AxisRange range, std::optional<Time> playhead) const {
    const TimelineLayout layout = layoutIn(area);
    const TimelineScene scene = sceneOf(layout, range);
    const TimelinePainter paints(layout, theme, font, false);
    paints.paintScene(painter, scene);
    if (playhead)
        paints.paintPlayhead(painter,
            std::clamp(paints.x(scene, *playhead), layout.plot.left(), layout.plot.right()));
}

std::vector<TimelineChange> timelineChanges(const std::vector<ChangeEvent>& events, int workers) {
    std::vector<TimelineChange> changes;
    for (const ChangeEvent& change : events) {
        const QString words = changeWords(change, workers);
        if (!words.isEmpty())
            changes.push_back({change.at, words,
                change.action == ChangeAction::Depart || change.action == ChangeAction::Restart
                    ? changeSentence(change, workers)
                    : QString()});
    }
    std::ranges::stable_sort(changes, {}, &TimelineChange::at);
    return changes;
}

} // namespace ringside
