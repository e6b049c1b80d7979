// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/stage_frame.h"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <set>

namespace ringside {

namespace {

/// A stretch between two visible changes.
struct Stretch {
    enum class Kind : std::uint8_t { Communicating, AllComputing, Waiting };
    Time from, to;
    double shortest = 0; ///< seconds of the shortest message on its way; 0 = nothing moves
    Kind kind = Kind::Communicating;
    double seconds = 0; ///< on screen
    double length() const { return (to - from).seconds(); }
};

void sortUnique(std::vector<Time>& times) {
    std::sort(times.begin(), times.end());
    times.erase(std::unique(times.begin(), times.end()), times.end());
}

std::vector<Time> visibleChanges(const RoundSlice& slice) {
    std::vector<Time> times{slice.round.begin, slice.round.end};
    const auto add = [&](Time t) {
        if (t > slice.round.begin && t < slice.round.end)
            times.push_back(t);
    };
    for (const MessageEvent& message : slice.messages) {
        add(message.start);
        add(message.delivered);
    }
    for (const auto& node : slice.states)
        for (const StateEvent& state : node)
            add(state.at);
    for (const Time t : updateTimes(slice))
        add(t);
    sortUnique(times);
    return times;
}

/// Sets each stretch's kind from the states that are in force in it.
void classify(const RoundSlice& slice, std::vector<Stretch>& stretches) {
    std::set<Rank> servers; // they wait whenever the workers compute
    for (const MessageEvent& message : slice.messages)
        if (message.kind == MessageKind::Push)
            servers.insert(message.to);
    struct Counts {
        int computing = 0, waiting = 0, sending = 0;
    };
    std::vector<Counts> changes(stretches.size() + 1); // of the counts, at each stretch's start
    const auto firstFrom = [&](Time at) {
        return std::size_t(
            std::ranges::lower_bound(stretches, at, {}, &Stretch::from) - stretches.begin());
    };
    for (std::size_t node = 0; node < slice.states.size(); ++node) {
        Counts before;
        for (const StateEvent& row : slice.states[node]) {
            Counts now;
            if (&row != &slice.states[node].back() || row.step >= slice.round.step) // else it left
                now = {row.state == NodeState::Compute || row.state == NodeState::Update,
                    row.state == NodeState::Wait && !servers.contains(Rank(node)),
                    row.state == NodeState::Send};
            Counts& change = changes[firstFrom(row.at)];
            change.computing += now.computing - before.computing;
            change.waiting += now.waiting - before.waiting;
            change.sending += now.sending - before.sending;
            before = now;
        }
    }
    Counts nodes;
    for (std::size_t i = 0; i < stretches.size(); ++i) {
        Stretch& stretch = stretches[i];
        const bool computes = (nodes.computing += changes[i].computing) > 0;
        const bool waits = (nodes.waiting += changes[i].waiting) > 0;
        const bool sends = (nodes.sending += changes[i].sending) > 0;
        const bool moves = stretch.shortest > 0;
        if (waits && (computes || !moves))
            stretch.kind = Stretch::Kind::Waiting;
        else if (computes && !sends && !moves)
            stretch.kind = Stretch::Kind::AllComputing;
    }
}

std::vector<Stretch> cut(const RoundSlice& slice) {
    const std::vector<Time> times = visibleChanges(slice);
    std::map<Time, std::vector<double>> starts, ends;
    for (const MessageEvent& message : slice.messages)
        if (message.delivered > std::max(message.start, slice.round.begin)) {
            // A control message needs only a third of the time on screen.
            const double seconds = (message.delivered - message.start).seconds()
                * (info(message.kind).control ? 3 : 1);
            starts[std::max(message.start, slice.round.begin)].push_back(seconds);
            ends[message.delivered].push_back(seconds);
        }
    std::multiset<double> moving;
    std::vector<Stretch> stretches;
    for (std::size_t i = 0; i + 1 < times.size(); ++i) {
        if (const auto found = starts.find(times[i]); found != starts.end())
            moving.insert(found->second.begin(), found->second.end());
        if (const auto found = ends.find(times[i]); found != ends.end())
            for (const double seconds : found->second)
                if (const auto one = moving.find(seconds); one != moving.end())
                    moving.erase(one);
        stretches.push_back({times[i], times[i + 1], moving.empty() ? 0 : *moving.begin()});
    }
    classify(slice, stretches);
    return stretches;
}

double medianSeconds(const RoundSlice& slice) {
    std::vector<double> lengths;
    for (const MessageEvent& message : slice.messages)
        lengths.push_back((message.delivered - message.start).seconds());
    if (lengths.empty())
        return 0;
    const auto middle = lengths.begin() + static_cast<std::ptrdiff_t>(lengths.size() / 2);
    std::nth_element(lengths.begin(), middle, lengths.end());
    return *middle;
}

double totalOf(const std::vector<Stretch>& stretches, Stretch::Kind kind, auto value) {
    double sum = 0;
    for (const Stretch& stretch : stretches)
        sum += stretch.kind == kind ? std::invoke(value, stretch) : 0;
    return sum;
}

/// Shortens the time per message where hundreds follow each other, as in tensor allreduces.
double secondsPerMessage(const std::vector<Stretch>& stretches, const LensSettings& settings) {
    double inSequence = 0;
    for (const Stretch& stretch : stretches)
        inSequence += stretch.shortest > 0 ? stretch.length() / stretch.shortest : 0;
    return std::min(settings.messageSeconds, 3 * settings.roundSeconds / std::max(inSequence, 1.0));
}

/// Seconds on screen at `speed`, or more where a message would pass too quickly.
double secondsAt(const Stretch& stretch, double speed, double perMessage) {
    const double limit = stretch.shortest > 0 ? stretch.shortest / perMessage : speed;
    return stretch.length() / std::max(std::min(speed, limit), 1e-15);
}

/// Gives the waiting stretches `budget` seconds, or more if their messages need it.
void fitWaits(std::vector<Stretch>& stretches, double budget, double perMessage) {
    using enum Stretch::Kind;
    double slow = totalOf(stretches, Waiting, &Stretch::length) / budget, fast = 8 * slow;
    for (int i = 0; i < 20; ++i) {
        const double speed = (slow + fast) / 2;
        const auto seconds = [&](const Stretch& one) { return secondsAt(one, speed, perMessage); };
        (totalOf(stretches, Waiting, seconds) > budget ? slow : fast) = speed;
    }
    for (Stretch& stretch : stretches)
        if (stretch.kind == Waiting)
            stretch.seconds = secondsAt(stretch, fast, perMessage);
}

/// Sets the seconds on screen of a round that is not a schedule, and returns the speed of its
/// communication. `holds` are the seconds for which the clock stands still.
double pace(const RoundSlice& slice, std::vector<Stretch>& stretches, const LensSettings& settings,
    double holds) {
    using enum Stretch::Kind;
    constexpr double maxWaitShare = 0.8; // a frozen worker can stall a round for any time
    constexpr double maxComputeShare = 0.16; // of the exchange, which is the subject
    const double computing = totalOf(stretches, AllComputing, &Stretch::length),
                 communicating = totalOf(stretches, Communicating, &Stretch::length),
                 waiting = totalOf(stretches, Waiting, &Stretch::length);
    const double share = std::min(maxWaitShare, waiting / (computing + communicating + waiting));
    const double rest = (1 - share) * settings.roundSeconds;
    const double speed = std::max(
        communicating / (0.7 * rest), medianSeconds(slice) / (0.4 * settings.roundSeconds));
    const double perMessage = secondsPerMessage(stretches, settings);
    const auto play = [&](Stretch::Kind kind, double atSpeed) {
        for (Stretch& stretch : stretches)
            if (stretch.kind == kind)
                stretch.seconds = secondsAt(stretch, atSpeed, perMessage);
        return totalOf(stretches, kind, &Stretch::seconds);
    };
    const double exchange = play(Communicating, speed);
    const double computeSeconds
        = std::clamp(maxComputeShare * exchange, (exchange > 0 ? 0.08 : 0.3) * rest, 0.3 * rest);
    const double computeSpeed = std::max(speed, computing / computeSeconds);
    const double others = holds + exchange + play(AllComputing, computeSpeed);
    if (waiting > 0)
        fitWaits(stretches, std::max(others, 0.2 * rest) * share / (1 - share), perMessage);
    return speed > 0 ? speed : computeSpeed;
}

/// Seconds on screen for a step of a pipeline, before short messages slow it down. Its passes are
/// the subject, so all play at one speed. 0 for other steps.
double scheduleSeconds(const RoundSlice& slice) {
    if (!std::ranges::contains(slice.messages, MessageKind::Forward, &MessageEvent::kind))
        return 0;
    std::ptrdiff_t passes = 0;
    for (const std::vector<MemoryEvent>& rows : slice.memory)
        passes = std::max(passes, std::ranges::count_if(rows, [](const MemoryEvent& row) {
            return row.microbatch >= 0 && row.work != UnitWork::Keep;
        }));
    return passes == 0 ? 0 : std::clamp(0.9 * static_cast<double>(passes), 8.0, 30.0);
}

/// Applies the user's speed and limits.
double adjustedSeconds(const Stretch& stretch, const LensSettings& settings) {
    const double seconds = stretch.seconds / settings.factor;
    return stretch.shortest > 0 ? stretch.length()
            / std::clamp(stretch.length() / seconds, settings.slowest,
                std::max(settings.slowest, settings.fastest))
                                : seconds;
}

} // namespace

std::vector<Time> updateTimes(const RoundSlice& slice) {
    std::map<Rank, Time> lastPush;
    for (const MessageEvent& message : slice.messages)
        if (message.kind == MessageKind::Push)
            lastPush[message.to] = std::max(lastPush[message.to], message.delivered);
    std::vector<Time> times;
    for (const auto& node : slice.states)
        for (std::size_t i = 0; i + 1 < node.size(); ++i)
            if (node[i].state == NodeState::Update && node[i].step == slice.round.step) {
                times.push_back(node[i + 1].at);
                lastPush.erase(node[i].node);
            }
    for (const auto& [server, at] : lastPush)
        times.push_back(at);
    sortUnique(times);
    return times;
}

LensClock::LensClock(const RoundSlice& slice, const LensSettings& settings)
    : m_begin(slice.round.begin)
    , m_end(std::max(slice.round.end, slice.round.begin)) {
    std::vector<Stretch> stretches = cut(slice);
    const std::vector<Time> updates = updateTimes(slice);
    const double schedule
        = scheduleSeconds(slice) * settings.roundSeconds / LensSettings().roundSeconds;
    double speed = 0;
    if (schedule > 0) {
        speed = (m_end - m_begin).seconds() / schedule;
        const double perMessage = secondsPerMessage(stretches, settings);
        for (Stretch& stretch : stretches)
            stretch.seconds = secondsAt(stretch, speed, perMessage);
    } else if (!stretches.empty()) {
        speed = pace(slice, stretches, settings, settings.holdSeconds * double(updates.size() + 1));
    }
    for (const Stretch& stretch : stretches) {
        const double start = duration();
        append(stretch.from, stretch.to, adjustedSeconds(stretch, settings));
        if (stretch.kind == Stretch::Kind::AllComputing
            && stretch.seconds * speed < 0.67 * stretch.length())
            m_folds.push_back({stretch.from, stretch.to, start, duration()});
        if (std::binary_search(updates.begin(), updates.end(), stretch.to) && stretch.to < m_end)
            append(stretch.to, stretch.to, settings.holdSeconds);
    }
    append(m_end, m_end, settings.holdSeconds);
}

void LensClock::append(Time from, Time to, double seconds) {
    if (from == to && seconds <= 0)
        return;
    const double start = duration();
    const Piece piece{from, to, start, start + std::max(seconds, 0.0)};
    if (const double speed = speedAt(start);
        speed > 0 && std::abs(speed * seconds / (to - from).seconds() - 1) < 1e-9)
        m_pieces.back() = {m_pieces.back().from, to, m_pieces.back().screenFrom, piece.screenTo};
    else
        m_pieces.push_back(piece);
}

double LensClock::duration() const {
    return m_pieces.empty() ? 0 : m_pieces.back().screenTo;
}

const LensClock::Piece& LensClock::pieceAt(double screenSeconds) const {
    const auto after = std::upper_bound(m_pieces.begin(), m_pieces.end(), screenSeconds,
        [](double s, const Piece& piece) { return s < piece.screenFrom; });
    return after == m_pieces.begin() ? *after : *std::prev(after);
}

Time LensClock::at(double screenSeconds) const {
    if (m_pieces.empty())
        return m_begin;
    const Piece& piece = pieceAt(screenSeconds);
    const double length = piece.screenTo - piece.screenFrom;
    if (length <= 0)
        return piece.to;
    const double share = std::clamp((screenSeconds - piece.screenFrom) / length, 0.0, 1.0);
    return {piece.from.ps + std::llround(share * static_cast<double>((piece.to - piece.from).ps))};
}

double LensClock::screenAt(Time t) const {
    // The first piece that reaches t: a hold at t comes after it.
    const auto piece = std::lower_bound(m_pieces.begin(), m_pieces.end(), t,
        [](const Piece& one, Time time) { return one.to < time; });
    if (piece == m_pieces.end())
        return duration();
    const auto length = static_cast<double>((piece->to - piece->from).ps);
    const double share = length > 0 ? static_cast<double>((t - piece->from).ps) / length : 0;
    return piece->screenFrom + std::clamp(share, 0.0, 1.0) * (piece->screenTo - piece->screenFrom);
}

double LensClock::speedAt(double screenSeconds) const {
    if (m_pieces.empty())
        return 0;
    const Piece& piece = pieceAt(screenSeconds);
    const double length = piece.screenTo - piece.screenFrom;
    return length > 0 ? (piece.to - piece.from).seconds() / length : 0;
}

std::optional<Fold> LensClock::foldAt(double screenSeconds) const {
    for (const Fold& fold : m_folds)
        if (screenSeconds >= fold.screenBegin && screenSeconds < fold.screenEnd)
            return fold;
    return std::nullopt;
}

} // namespace ringside
