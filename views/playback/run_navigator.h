// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/playback/lens_player.h"
#include "views/portable/moment/stall.h"
#include "views/session/session.h"

#include <cstdint>
#include <deque>
#include <optional>

namespace ringside {

/// How far one step goes: to the next stop (see stopsOf), to the next mini-batch of one
/// worker, by one round, by as many rounds as an epoch has. The same at every speed.
enum class Stride { Stop, MiniBatch, Round, WholeEpoch };

/// Takes the lens to any recorded moment of the run on screen, growing, finished or simulated. A
/// round whose messages the store has forgotten is asked for with roundWanted() and shown when
/// takeRound() brings it; of several wishes the newest counts. Views of the run connect themselves
/// to this object alone.
class RunNavigator : public QObject {
    Q_OBJECT
public:
    /// Both outlive the navigator.
    RunNavigator(const RunStore& store, LensPlayer* player, QObject* parent = nullptr);

    /// Shows the run on screen of a session, which outlives this: its rows are passed on, and the
    /// lens has its newest round.
    void follow(Session& session);

    /// Plays simulated steps in place of the session's run, until its scenario or its run changes.
    void showPreview(std::shared_ptr<const RunStore> simulated, const std::vector<RunBatch>& rows);
    bool isPreview() const { return m_preview != nullptr; }

    const RunStore& store() const { return m_preview ? *m_preview : m_runStore; }
    LensPlayer* player() const { return m_player; }
    /// Complete rounds of the run on screen; 0 while the stage shows another scenario.
    std::size_t rounds() const { return m_shown ? store().rounds().size() : 0; }
    /// Where the lens is: the index of its round and the share of that round that is over; none
    /// without a round on screen.
    std::optional<double> position() const;
    /// The round (index) that a moment belongs to; the run must have rounds.
    std::size_t roundAt(Time) const;
    /// Whether the run on screen is still in progress.
    bool isLive() const { return m_shown && m_growing && !store().end(); }
    /// The stall of a run that was followed while in progress. While the player is held, the stage
    /// shows the unfinished step.
    const std::optional<Stall>& stall() const { return m_stall; }
    /// Whether there is a replay or a run to pause.
    bool canPause() const { return m_player->hasSlice() || (isLive() && !store().empty()); }
    /// Waiting for a round from the file.
    bool isWaiting() const { return m_wanted.has_value(); }

    /// Another run, or none.
    void beginRun();
    /// Whether the stage shows the store's run; it does until told otherwise.
    void setShown(bool shown);
    bool isShown() const { return m_shown; }
    /// The store has more rows.
    void grow() { emit grown(); }
    /// A round of the store, or one that was read not long ago; none = it has to be fetched.
    std::optional<RoundSlice> sliceAtHand(Step step) const;
    /// Has a round read for views that explain it, unless the lens waits for another one; ends in
    /// fetched().
    void fetch(Step step);
    /// Goes to a moment, clamped to the complete rounds, and stands still.
    void goTo(Time);
    /// Goes to a place between 0 and rounds(), as position() counts, and stands still.
    void goToPosition(double);
    /// One step on (+1) or back (-1), standing still afterwards. n on and n back lead to the same
    /// picture when the first one begins where a step of its kind can end.
    void step(Stride, int direction);
    /// Moves to the next (+1) or previous (-1) stop with a short animation.
    void present(int direction);
    /// The nearest stop after (+1) or before (-1) a time, if its round is at hand.
    std::optional<Time> stopBeside(Time, int direction) const;
    void goToBegin();
    void goToEnd();
    /// Plays the latest complete step and follows the run from there.
    void followLatest();
    /// The same if the replay is elsewhere, so that the user's change will be seen.
    void resumeFollowing();
    /// Whose mini-batches count; worker 0 unless told.
    void setWorker(Rank worker);

public slots:
    void takeRound(const ringside::RoundSlicePointer& slice);
    void missRound(ringside::Step step, const QString& sentence);

signals:
    /// Another run is on screen, or none; its rows follow.
    void begun();
    /// Rows that the store has; those that are ahead will come again in the order of the record.
    void rowsArrived(const ringside::RunBatch& batch);
    void rowsAhead(const ringside::RunBatch& batch);
    /// The stage is to show this scenario, and its run if isShown().
    void replaced(const ringside::Scenario& scenario);
    /// takeRound() or missRound() is to be called for this step.
    void roundWanted(ringside::Step step);
    /// There is more to show; ten times a second at most.
    void grown();
    /// A round that was not at hand is now.
    void fetched();
    /// Nothing can be shown there; why, as a sentence.
    void refused(const QString& sentence);
    void arrived();
    /// The user has asked for the next or previous hop, step or epoch.
    void stepped();

private:
    /// A place in a round that may have to be read first.
    struct Target {
        enum class Place { Moment, Share, FirstStop, LastStop };
        std::size_t round = 0;
        Place place = Place::Moment;
        Time moment;
        double share = 0;
        Stride stride = Stride::Stop;
        bool play = false;
        int tried = 0; ///< rounds without a stop before this one
    };
    void replace(const Session& session);
    void refresh(const Session& session);
    void hearOf(const std::vector<ChangeEvent>& changes);
    void showStall(bool inProgress);
    bool showTrainingWorkers();
    void showPreviewStart();
    void showNews();
    void showChange();
    void showTypicalStep();
    Step stepToPlay(Step newest) const;
    std::optional<std::size_t> shownRound() const;
    std::vector<Time> stops(const RoundSlice&, Stride) const;
    void stepToStop(Stride, int direction, std::size_t round);
    void stepByRounds(std::int64_t rounds, std::size_t from);
    void playOn();
    void goTo(const Target&);
    void show(const Target&, const RoundSlice&);
    void ask(Step);

    const RunStore& m_runStore;
    std::shared_ptr<const RunStore> m_preview;
    LensPlayer* m_player;
    bool m_shown = true;
    bool m_growing = true; ///< see Session::isGrowing()
    Rank m_worker = 0;
    std::optional<Target> m_wanted;
    std::optional<Step> m_asked; ///< under way
    QElapsedTimer m_sinceAsked;
    std::deque<RoundSlicePointer> m_read; ///< the newest few
    /// The share of the round at which steps by whole rounds began, as long as no other move came
    /// between: so that they lead back exactly.
    std::optional<double> m_share;
    std::optional<Time> m_shareMoment;
    std::optional<Step> m_newest; ///< round that the lens was given last
    /// When somebody died, came back, or was frozen or resumed in a run under way that the lens has
    /// not shown.
    std::optional<Time> m_news;
    /// A death also interrupts a paused or replayed animation. A recovery has no lead-in.
    enum class News : std::uint8_t { Other, Death, Recovery };
    News m_newsKind = News::Other;
    std::optional<Stall> m_stall;
    std::optional<ChangeEvent> m_change; ///< the latest setting or slowdown, until it is shown
    /// The first round of a start or a change, while the replay waits for a typical step after it.
    std::optional<std::size_t> m_startUp;
    QTimer m_refresh; ///< gathers what many batches ask for
};

} // namespace ringside
