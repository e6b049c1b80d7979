// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playback/lens_player.h"

#include "engine/words/number_text.h"
#include "views/portable/moment/stage_frame.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/moment/stops.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

constexpr int tickMilliseconds = 33;
constexpr double stillSeconds = 1.2;
/// After a stall of the host the picture goes on where it was instead of leaping.
constexpr double longestTick = 0.2;

std::optional<Time> firstMessageOf(const RoundSlice& slice) {
    const auto first = std::ranges::find_if(
        slice.messages, [](const MessageEvent& message) { return !info(message.kind).control; });
    return first == slice.messages.end() ? std::nullopt : std::optional(first->start);
}

} // namespace

LensPlayer::LensPlayer(QObject* parent)
    : QObject(parent) {
    m_timer.setInterval(tickMilliseconds);
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, [this] {
        advance(std::min(static_cast<double>(m_since.restart()) / 1000.0, longestTick));
    });
    m_glide.setDuration(glideMilliseconds);
    connect(&m_glide, &QVariantAnimation::valueChanged, this, [this](const QVariant& screen) {
        if (m_glide.state() == QAbstractAnimation::Running)
            emit momentChanged(m_clock.at(screen.toDouble()), badge());
    });
    connect(&m_glide, &QVariantAnimation::finished, this, &LensPlayer::show);
}

void LensPlayer::setScenario(const Scenario& scenario) {
    m_scenario = scenario;
    if (m_mode == LensMode::Replay) // of a past that is gone
        setMode(LensMode::Follow);
    m_slice = std::make_shared<const RoundSlice>();
    m_clock = {};
    m_stops.clear();
    m_glide.stop();
    dropNext();
    m_screen = 0;
    setHeld(false);
    updateTimer();
}

void LensPlayer::setNewest(RoundSlice slice) {
    if (slice.empty() || (hasSlice() && slice.round.step == m_slice->round.step))
        return;
    const auto shared = std::make_shared<RoundSlice>(std::move(slice));
    if (shared->messages.size() < manyMessages) {
        sortByStart(shared->messages);
        return offer({shared});
    }
    m_preparing = true;
    m_job.start([this, shared, scenario = m_scenario, settings = m_settings](const auto& control) {
        sortByStart(shared->messages);
        const auto round = std::make_shared<Round>(
            Round{shared, SliceIndex(*shared, scenario), LensClock(*shared, settings), settings});
        control.post([this, round] { offer(std::move(*round)); });
    });
}

void LensPlayer::offer(Round round) {
    const bool opens = m_opensAtFirstMessage && isFollowing();
    cancelPreparation();
    if (hasSlice()) {
        m_next = std::move(round);
        return;
    }
    const std::optional<Time> at = opens ? firstMessageOf(*round.slice) : std::nullopt;
    take(std::move(round), at);
}

void LensPlayer::cancelPreparation() {
    m_opensAtFirstMessage = false;
    if (std::exchange(m_preparing, false))
        m_job.cancel();
}

void LensPlayer::dropNext() {
    m_next.reset();
    cancelPreparation();
}

bool LensPlayer::isFollowing() const {
    return m_mode == LensMode::Follow && m_playing && !m_reduced;
}

void LensPlayer::openAtFirstMessage() {
    m_opensAtFirstMessage = !hasSlice() && m_preparing;
    if (const std::optional<Time> first = firstMessageOf(*m_slice); first && isFollowing()) {
        m_screen = m_clock.screenAt(*first);
        show();
    }
}

void LensPlayer::leapTo(const RoundSlice& slice, Time moment) {
    if (m_mode != LensMode::Follow || !m_playing || slice.empty())
        return;
    dropNext();
    take(slice, moment);
}

void LensPlayer::startAt(const RoundSlice& slice, Time moment) {
    if (slice.empty())
        return;
    dropNext();
    take(slice, moment);
    m_loopStart = moment;
}

void LensPlayer::holdAtEnd(const RoundSlice& latest) {
    if (m_mode != LensMode::Live)
        setMode(LensMode::Follow);
    dropNext();
    if (!latest.empty())
        take(latest, latest.round.end);
    setHeld(true);
}

void LensPlayer::setHeld(bool held) {
    if (std::exchange(m_held, held) == held)
        return;
    updateTimer();
    emit heldChanged(held);
}

void LensPlayer::showRound(const RoundSlice& slice, Time moment) {
    if (slice.empty())
        return;
    if (m_mode == LensMode::Live || m_mode == LensMode::Follow) {
        m_mode = LensMode::Replay; // without the round that was on screen before
        emit modeChanged(m_mode);
    }
    take(slice, moment);
}

/// The first instant on screen that shows a moment of the round.
double LensPlayer::screenOf(Time moment) const {
    if (!m_reduced)
        return m_clock.screenAt(moment);
    const std::vector<Time>& stills = stops();
    const auto after = std::upper_bound(stills.begin(), stills.end(), moment);
    return (std::max<double>(static_cast<double>(after - stills.begin()), 1.0) - 0.5)
        * stillSeconds;
}

void LensPlayer::take(const RoundSlice& slice, std::optional<Time> at) {
    take(Round{std::make_shared<const RoundSlice>(slice)}, at);
}

void LensPlayer::take(Round round, std::optional<Time> at) {
    m_slice = std::move(round.slice);
    m_index = round.index ? std::move(*round.index) : SliceIndex(*m_slice, m_scenario);
    m_clock = round.clock && round.settings == m_settings ? std::move(*round.clock)
                                                          : LensClock(*m_slice, m_settings);
    m_stops.clear();
    m_screen = at ? screenOf(*at) : 0;
    m_loopStart.reset();
    setHeld(false);
    if (m_mode != LensMode::Live)
        emit sliceChanged(*m_slice);
    updateTimer();
    show();
}

const std::vector<Time>& LensPlayer::stops() const {
    if (m_stops.empty())
        m_stops = stopsOf(*m_slice);
    return m_stops;
}

double LensPlayer::loopSeconds() const {
    return m_reduced ? stillSeconds * static_cast<double>(stops().size()) : m_clock.duration();
}

std::size_t LensPlayer::still() const {
    const auto number = static_cast<std::size_t>(std::max(0.0, m_screen / stillSeconds));
    return std::min(number, stops().size() - 1);
}

Time LensPlayer::moment() const {
    return m_reduced ? stops()[still()] : m_clock.at(m_screen);
}

double LensPlayer::progress() const {
    const double loop = loopSeconds();
    return loop > 0 ? std::clamp(m_screen / loop, 0.0, 1.0) : 0;
}

QString LensPlayer::badge() const {
    if (m_slice->empty() || m_held)
        return {};
    if (m_reduced)
        return tr("frame %1 of %2").arg(still() + 1).arg(stops().size());
    if (const auto fold = m_clock.foldAt(m_screen))
        return tr("%1 of compute, sped up").arg(durationText((fold->end - fold->begin).seconds()));
    const double speed = m_clock.speedAt(m_screen);
    if (speed <= 0)
        return m_clock.at(m_screen) >= m_clock.end() ? tr("step complete") : tr("update complete");
    return tr("1 s on screen = %1").arg(durationText(speed));
}

double LensPlayer::scale() const {
    return m_slice->empty() || m_reduced || m_held ? 0 : m_clock.speedAt(m_screen);
}

QString LensPlayer::place() const {
    if (m_slice->empty())
        return {};
    const QString step = frameAt(*m_slice, m_index, moment()).step;
    const QString round = roundText(m_slice->round.step);
    return step.isEmpty() ? round : QStringLiteral("%1 \u00b7 %2").arg(step, round);
}

void LensPlayer::advance(double seconds) {
    if (m_slice->empty() || m_held)
        return;
    m_screen += seconds;
    if (m_screen >= loopSeconds()) {
        const bool last = m_mode == LensMode::Follow && m_last && !m_next && !m_preparing;
        if (m_mode == LensMode::Replay || last) {
            m_screen = loopSeconds();
            show();
            last ? setPlaying(false) : emit roundPlayed();
            return;
        }
        m_screen = m_loopStart && m_mode == LensMode::Follow ? screenOf(*m_loopStart) : 0;
        if (m_mode == LensMode::Follow && m_next) {
            Round next = std::move(*m_next);
            m_next.reset();
            if (m_loopStart
                && next.slice->round.begin < *m_loopStart) // others began it during a stall
                return startAt(*next.slice, *m_loopStart);
            take(std::move(next));
            return;
        }
    }
    show();
}

void LensPlayer::show() {
    m_glide.stop();
    if (!m_slice->empty() && m_mode != LensMode::Live)
        emit momentChanged(moment(), badge());
}

void LensPlayer::updateTimer() {
    const bool run
        = m_playing && m_shown && !m_held && m_mode != LensMode::Live && !m_slice->empty();
    if (run == m_timer.isActive())
        return;
    if (run) {
        m_since.start();
        m_timer.start();
    } else {
        m_timer.stop();
    }
}

void LensPlayer::setMode(LensMode mode) {
    if (mode == m_mode)
        return;
    // Nothing looped while the lens was off: it opens on the newest round.
    const bool opens = m_mode == LensMode::Live && m_next;
    m_mode = mode;
    if (mode == LensMode::Replay || mode == LensMode::Freeze)
        setHeld(false);
    emit modeChanged(mode);
    if (opens) {
        Round next = std::move(*m_next);
        m_next.reset();
        take(std::move(next));
    } else if (mode != LensMode::Live && !m_slice->empty()) {
        emit sliceChanged(*m_slice);
    }
    updateTimer();
    show();
}

void LensPlayer::setPlaying(bool playing) {
    if (playing == m_playing)
        return;
    m_playing = playing;
    if (playing && m_screen >= loopSeconds())
        m_screen = 0;
    updateTimer();
    emit playingChanged(playing);
    show();
}

void LensPlayer::setSpeed(double factor) {
    m_settings.factor = std::clamp(factor, 0.01, 100.0);
    remakeClock();
}

/// Other speeds, the same moment.
void LensPlayer::remakeClock() {
    if (m_slice->empty())
        return;
    const Time now = m_clock.at(m_screen);
    m_clock = LensClock(*m_slice, m_settings);
    if (!m_reduced)
        m_screen = m_clock.screenAt(now);
    show();
}

void LensPlayer::setSpeedLimits(double slowest, double fastest) {
    m_settings.slowest = slowest;
    m_settings.fastest = fastest;
    setSpeed(m_settings.factor);
}

void LensPlayer::seekTo(Time moment) {
    if (m_slice->empty())
        return;
    setPlaying(false);
    setHeld(false);
    m_screen = screenOf(moment);
    show();
}

void LensPlayer::seek(double share) {
    if (m_slice->empty())
        return;
    setPlaying(false);
    setHeld(false);
    m_screen = std::clamp(share, 0.0, 1.0) * loopSeconds();
    show();
}

void LensPlayer::step(int direction) {
    if (m_slice->empty() || direction == 0)
        return;
    setPlaying(false);
    setHeld(false);
    const Time now = moment();
    const auto after = std::ranges::upper_bound(stops(), now);
    const auto before = std::ranges::lower_bound(stops(), now);
    if (direction > 0 && after != stops().end())
        m_screen = screenOf(*after);
    else if (direction < 0 && before != stops().begin())
        m_screen = screenOf(*std::prev(before));
    show();
}

void LensPlayer::glideFrom(Time from) {
    m_glide.stop();
    if (m_reduced || m_playing || m_slice->empty() || from == moment())
        return;
    m_glide.setStartValue(m_clock.screenAt(from));
    m_glide.setEndValue(m_screen);
    m_glide.start();
    emit momentChanged(from, badge());
}

void LensPlayer::setShown(bool shown) {
    m_shown = shown;
    updateTimer();
}

void LensPlayer::setReducedMotion(bool reduced) {
    if (reduced == m_reduced)
        return;
    const double share = progress();
    m_reduced = reduced;
    m_screen = share * loopSeconds();
    show();
}

} // namespace ringside
