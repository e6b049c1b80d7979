// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/stage_index.h"
#include "views/widgets/latest_job.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>
#include <QVariantAnimation>

#include <optional>

namespace ringside {

/// Live: the lens is off. Follow: loops the newest complete round. Freeze: keeps looping this one.
/// Replay: plays on from any moment of the past, round after round.
enum class LensMode { Live, Follow, Replay, Freeze };

/// How long the animation takes from one stop to the next.
inline constexpr int glideMilliseconds = 450;

/// A round with so many is prepared on another thread.
inline constexpr std::size_t manyMessages = 20'000;

/// Plays one recorded round in slow motion, again and again; never touches the run itself. A newer
/// round takes over at the end of a loop only, so that nobody loses the thread.
class LensPlayer : public QObject {
    Q_OBJECT
public:
    explicit LensPlayer(QObject* parent = nullptr);

    /// Another scenario or run: nothing to show until the next slice.
    void setScenario(const Scenario&);
    /// The newest complete round of the run; its messages need not be sorted. A large one is
    /// prepared on another thread first.
    void setNewest(RoundSlice);
    /// Begins the loop at the round's first message: after Run that is what people wait for, not
    /// the folded compute before it. Only while following.
    void openAtFirstMessage();
    /// Something worth seeing has happened there: that round comes at once, from this moment on.
    /// Only while following.
    void leapTo(const RoundSlice&, Time);
    /// The same in any mode, also while paused. A repeat of the loop starts at that moment too.
    void startAt(const RoundSlice&, Time);
    /// Rests at the end of the latest round, which may be empty, without pausing: the run has no
    /// newer one. Lasts until another moment is shown. Replay and Freeze give way to Follow.
    void holdAtEnd(const RoundSlice& latest);
    bool isHeld() const { return m_held; }
    /// No newer round will come: the newest one plays to its end and stands still there.
    void setLast(bool last) { m_last = last; }
    /// Shows a moment of any round at once. Live and Follow give way to Replay.
    void showRound(const RoundSlice&, Time);

    LensMode mode() const { return m_mode; }
    bool isPlaying() const { return m_playing; }
    double speed() const { return m_settings.factor; }
    bool hasSlice() const { return !m_slice->empty(); }
    const RoundSlice& slice() const { return *m_slice; }
    const RoundSlicePointer& sharedSlice() const { return m_slice; }
    /// Of slice(), with the settings of scenario().
    const SliceIndex& index() const { return m_index; }
    const Scenario& scenario() const { return m_scenario; }
    const LensClock& clock() const { return m_clock; }
    /// See stopsOf(). They are computed when first needed.
    const std::vector<Time>& stops() const;
    Time moment() const;
    /// "1 s on screen = 400 us", "folded: 18 ms of compute", "round complete".
    QString badge() const;
    /// Cluster seconds per second on screen; 0 where the clock does not move.
    double scale() const;
    /// "ring step 3 of 6 · round 813".
    QString place() const;
    /// Share of the loop that has been shown, 0..1.
    double progress() const;
    /// Moves the lens by `seconds` of screen time (the timer does this; tests too).
    void advance(double seconds);

public slots:
    void setMode(ringside::LensMode);
    void setPlaying(bool);
    void togglePlaying() { setPlaying(!m_playing); }
    /// 1 = as the lens would choose; 0.1 = ten times slower. Keeps the moment.
    void setSpeed(double factor);
    /// Goes to a share of the loop and stands still.
    void seek(double share);
    /// Goes to a moment of this round and stands still.
    void seekTo(ringside::Time moment);
    /// To the next (+1) or previous (-1) stop, and stands still.
    void step(int direction);
    /// Animates the way from a moment of this round to moment(), which does not change.
    void glideFrom(ringside::Time from);
    /// The stage is visible: without it no time passes.
    void setShown(bool);
    /// Limits of the chosen speed in cluster seconds for a second on screen.
    void setSpeedLimits(double slowest, double fastest);
    /// Numbered pictures instead of movement.
    void setReducedMotion(bool);

signals:
    /// Replay has come to the end of its round: time for the next one.
    void roundPlayed();
    void sliceChanged(const ringside::RoundSlice& slice);
    void momentChanged(ringside::Time moment, const QString& badge);
    void playingChanged(bool playing);
    void heldChanged(bool held);
    void modeChanged(ringside::LensMode mode);

private:
    /// A round, and what has been computed for it so far.
    struct Round {
        RoundSlicePointer slice;
        std::optional<SliceIndex> index{};
        std::optional<LensClock> clock{};
        LensSettings settings{}; ///< of the clock
    };

    void offer(Round);
    void dropNext();
    void cancelPreparation();
    /// Whether it plays the newest rounds with motion.
    bool isFollowing() const;
    void take(const RoundSlice&, std::optional<Time> at);
    void take(Round, std::optional<Time> at = std::nullopt);
    double screenOf(Time) const;
    void setHeld(bool held);
    void remakeClock();
    void updateTimer();
    void show();
    double loopSeconds() const;
    std::size_t still() const;

    Scenario m_scenario;
    LensSettings m_settings;
    RoundSlicePointer m_slice = std::make_shared<const RoundSlice>();
    SliceIndex m_index;
    LensClock m_clock;
    mutable std::vector<Time> m_stops;
    std::optional<Round> m_next;
    bool m_preparing = false; ///< a round is awaited from m_job
    bool m_opensAtFirstMessage = false; ///< once that round is prepared
    LensMode m_mode = LensMode::Follow;
    bool m_playing = true;
    bool m_shown = true;
    bool m_reduced = false;
    bool m_last = false;
    bool m_held = false;
    std::optional<Time> m_loopStart; ///< see startAt()
    double m_screen = 0;
    QTimer m_timer;
    QElapsedTimer m_since;
    QVariantAnimation m_glide; ///< of seconds on screen
    LatestJob m_job{5};
};

} // namespace ringside

Q_DECLARE_METATYPE(ringside::LensMode)
Q_DECLARE_METATYPE(ringside::RoundSlice)
Q_DECLARE_METATYPE(ringside::Time)
