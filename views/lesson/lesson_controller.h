// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/lesson/lesson_place.h"
#include "views/portable/lesson/compared_runs.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <atomic>
#include <cstdint>
#include <deque>
#include <functional>

namespace ringside {

/// The progress of a lesson, in self-study and in class: preparation, position, runs and results.
/// It requests runs through signals, which RunPanels::follow() connects to a session.
class LessonController : public QObject {
    Q_OBJECT
public:
    enum class ResultSource : std::uint8_t { Simulated, Live, Recorded };
    /// What replaces a run that fails or stalls.
    struct Fallback {
        QString record; ///< empty: the simulation
        bool replay = false; ///< play the record instead of starting the run
    };
    /// In milliseconds. Without them, a run may take any time.
    struct Timeouts {
        int start = 0; ///< until the first step
        int stall = 0; ///< between steps
        int replay = 0; ///< how long a record is played
    };

    explicit LessonController(QObject* parent = nullptr);

    void setFallback(std::function<Fallback(const std::string& run)> find) {
        m_findFallback = std::move(find);
    }
    void setTimeouts(const Timeouts& timeouts) { m_timeouts = timeouts; }
    const Timeouts& timeouts() const { return m_timeouts; }

    /// Prepares the lesson in the background, unless it is already open for this student.
    void open(const LessonSource& source, const QString& student = {});
    const LessonSource& source() const { return m_source; }
    /// Null during preparation and after an error.
    const std::shared_ptr<PreparedLesson>& lesson() const { return m_lesson; }
    const QString& error() const { return m_error; }
    ArchitectureKind architecture() const;
    /// Throws if the act has none.
    const LessonQuestion& question(Act act) const;
    const std::vector<Clue>& clues() const { return m_clues; }

    const LessonPlace& place() const { return m_place; }
    /// Begins the prepared lesson at `place`.
    void start(const LessonPlace& place);
    /// Discards the tries of the current page and starts the runs that are due at `place`.
    void moveTo(const LessonPlace& place);
    /// Applies a member function of LessonPlace and moves there.
    void change(auto member, const auto&... arguments) {
        LessonPlace changed = m_place;
        (changed.*member)(arguments...);
        moveTo(changed);
    }
    /// Both skip the remaining runs, and return false at their end of the lesson.
    bool goOn() { return turn(&LessonPlace::goOn); }
    bool goBack() { return turn(&LessonPlace::goBack); }

    bool hasPendingRuns() const { return !m_pending.empty(); }
    void stopRuns();
    bool isReplaying() const { return m_state == RunState::Replaying; }
    /// The epoch time that a replay has reached, in cluster seconds.
    double replayedSeconds() const;
    /// Starts the run that is being replayed, and replays no others until start().
    void runLive();
    /// Of the latest run.
    ResultSource resultSource() const { return m_resultSource; }
    /// Why a run of the latest attempt failed; empty if none did.
    const QString& runError() const { return m_runError; }

    /// The runs and tries of the variation or the transfer question; null before them.
    const ComparedRuns* compared() const { return m_compared.get(); }
    /// The prediction's pair once its result is known, and in the variation that of the latest try.
    /// Null while that try is simulated, and if it has failed.
    const LessonPair* pair() const;
    /// Whether a try that is being simulated will replace the page's pair.
    bool isPairPending() const { return m_isSimulating && m_pair; }
    /// Why the latest try has no result; empty if it has one.
    const QString& tryError() const { return m_tryError; }
    /// Simulates the user's settings. Only the latest try of the current page counts, and it
    /// stops a run with earlier settings.
    void simulateTry(const Scenario& scenario, bool writeRecord = false);
    /// Runs the latest settings with real processes.
    void runTry();

    /// `record` is empty if the run did not finish.
    void onRunFinished(const QString& record, const QString& reason);
    void onRunProgressed();

signals:
    void preparing();
    /// Call start() now, unless there is an error().
    void prepared();
    void placeChanged();
    /// One of the lesson's runs, or its replay, has begun.
    void runStarted(const std::string& run);
    void replayProgressed();
    void tryStarted();
    /// compared() has a new value. `record` is empty unless simulateTry() wrote one.
    void tryFinished(const QString& record);
    /// See tryError().
    void trySimulationFailed();
    void tryRunFailed(const QString& reason);

    void runRequested(const Scenario& scenario, double clusterSeconds, double wallSeconds);
    void replayRequested(const Place& place, const QString& record);
    void stopRequested();

private:
    enum class RunState : std::uint8_t { Idle, Live, Replaying, Trying };

    bool turn(bool (LessonPlace::*direction)());
    void setState(RunState state);
    Fallback fallback() const;
    void nextRun();
    void useFallback();
    void collectResult(const QString& record, ResultSource source);
    void discardTries();
    void collectTry(const QString& record);

    LessonSource m_source;
    QString m_student, m_error, m_runError;
    std::shared_ptr<PreparedLesson> m_lesson;
    std::vector<Clue> m_clues;
    LessonPlace m_place;
    /// A background result is stale if its counter has advanced.
    int m_preparations = 0, m_visits = 0;
    /// Shared with the simulations, so that a slider's superseded values are skipped.
    std::shared_ptr<std::atomic<int>> m_tries = std::make_shared<std::atomic<int>>(0);

    std::deque<std::string> m_pending; ///< the first is running, or its result is being read
    RunState m_state = RunState::Idle;
    ResultSource m_resultSource = ResultSource::Simulated;
    std::function<Fallback(const std::string&)> m_findFallback;
    bool m_alwaysLive = false;
    Timeouts m_timeouts;
    QTimer m_deadline, m_replayTick;
    QElapsedTimer m_replayClock;

    std::unique_ptr<ComparedRuns> m_compared;
    std::optional<LessonPair> m_pair;
    bool m_isSimulating = false; ///< a try
    QString m_tryError;
    Scenario m_trySettings, m_runningTry;
    double m_tryClusterSeconds = 10;
    std::shared_ptr<QTemporaryDir> m_tryFolder; ///< shared with the simulations that write to it
};

} // namespace ringside
