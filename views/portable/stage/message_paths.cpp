// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/stage/message_paths.h"

#include "views/portable/moment/message_progress.h"
#include "views/portable/stage/message_marks.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace ringside {

namespace {

/// Whether a shape that moves straight passes within two pixels of `place`.
bool passes(const SceneShape& shape, Time t, const QRectF& place) {
    return QLineF(shape.rectAt(t).center(), place.center()).length() < 2;
}

class MessagePaths {
public:
    MessagePaths(const RoundSlice& slice, const StageLayout& layout)
        : m_slice(slice)
        , m_layout(layout)
        , m_legs(slice.messages.size()) { }

    /// Halves the period until the frame's messages move straight in each part.
    void follow(StageFrame& frame, Lifetime period, MarkDetail detail, int halvings = 7) {
        std::vector<SceneShape> legs = tweened(
            shapesAt(frame, period.from, detail), shapesAt(frame, period.until - Time{1}, detail));
        for (SceneShape& leg : legs)
            leg.lifetime = period;
        if (const Time middle{std::midpoint(period.from.ps, period.until.ps)}; halvings > 0
            && marksInteract(m_layout) && middle > period.from
            && !std::ranges::equal(legs, shapesAt(frame, middle, detail),
                [&](const SceneShape& leg, const SceneShape& real) {
                    return passes(leg, middle, real.rect);
                })) {
            follow(frame, {period.from, middle}, detail, halvings - 1);
            return follow(frame, {middle, period.until}, detail, halvings - 1);
        }
        for (std::size_t i = 0; i < legs.size(); ++i)
            extend(m_legs[frame.messages[i].index], std::move(legs[i]));
    }

    const std::vector<SceneShape>& legsOf(std::size_t message) const { return m_legs[message]; }

private:
    std::vector<SceneShape> shapesAt(StageFrame& frame, Time t, MarkDetail detail) const {
        for (MessageFrame& message : frame.messages)
            message.position
                = elapsedFraction(m_slice.messages[message.index].start, message.delivered, t);
        std::vector<SceneShape> shapes;
        for (const PlacedMark& mark : placeMarks(frame, m_layout, detail))
            shapes.push_back(markShape(mark, m_layout, detail));
        return shapes;
    }

    static void extend(std::vector<SceneShape>& legs, SceneShape leg) {
        if (!legs.empty() && legs.back().kind == leg.kind && legs.back().heading == leg.heading) {
            SceneShape joined = legs.back();
            joined.lifetime.until = leg.lifetime.until;
            joined.endRect = leg.endRect.value_or(leg.rect);
            if (passes(joined, leg.lifetime.from, leg.rect)
                && passes(joined, leg.lifetime.from, legs.back().rectAt(leg.lifetime.from))) {
                legs.back() = std::move(joined);
                return;
            }
        }
        legs.push_back(std::move(leg));
    }

    const RoundSlice& m_slice;
    const StageLayout& m_layout;
    std::vector<std::vector<SceneShape>> m_legs; ///< by message
};

/// From each time at which a message starts or arrives. Messages that do not interact need only the
/// times at which the detail changes.
std::map<Time, MarkDetail> detailsOverTime(const RoundSlice& slice, const StageLayout& layout) {
    std::map<Time, int> changes;
    for (const MessageEvent& message : slice.messages) {
        const int counted = layout.fades({message.from, message.to}) ? 0 : 1;
        changes[message.start] += counted;
        changes[message.delivered] -= counted;
    }
    std::map<Time, MarkDetail> details;
    for (int inTransit = 0; const auto& [time, change] : changes)
        if (const MarkDetail detail = markDetail(std::size_t(inTransit += change), layout);
            details.empty() || details.rbegin()->second != detail || marksInteract(layout))
            details[time] = detail;
    details[Time::max()] = MarkDetail::Labelled;
    return details;
}

} // namespace

StageScene messagePaths(
    const RoundSlice& slice, const std::vector<MessageFrame>& messages, const StageLayout& layout) {
    const std::map<Time, MarkDetail> details = detailsOverTime(slice, layout);
    MessagePaths paths(slice, layout);
    std::map<Time, StageFrame> together;
    for (const MessageFrame& message : messages) {
        const Lifetime transit = transitOf(slice.messages[message.index]);
        for (auto part = std::prev(details.upper_bound(transit.from));
            transit.from < transit.until && part->first < transit.until; ++part)
            if (marksInteract(layout)) {
                together[part->first].messages.push_back(message);
            } else {
                StageFrame alone{.messages = {message}};
                paths.follow(
                    alone, transit.within({part->first, std::next(part)->first}), part->second);
            }
    }
    for (auto& [time, frame] : together)
        paths.follow(frame, {time, details.upper_bound(time)->first}, details.at(time));
    StageScene scene;
    for (const bool isFaded : {true, false})
        for (const MessageFrame& message : messages)
            if (layout.fades(message.link) == isFaded)
                scene.shapes.append_range(paths.legsOf(message.index));
    return scene;
}

} // namespace ringside
