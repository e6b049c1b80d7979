// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/hall/hall_view.h"
#include "views/hall/recordings.h"
#include "views/hall/talk_place.h"
#include "views/portable/lesson/answer_columns.h"
#include "views/portable/lesson/compared_runs.h"
#include "views/session/session.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <memory>

namespace ringside {

class RunPanels;

/// An answer that hands are raised for, as the lecturer sees it.
struct TalkAnswer {
    QString letter, text;
    QString thought; ///< what one must think to choose it; empty: the right one
    bool isRight = false;
    std::optional<double> value; ///< where it stands on the chart
    std::vector<double> curve; ///< or the points of its curve
    int hands = 0;
    std::optional<int> before; ///< in the first of two votes
};

/// What the lecturer says and does now, and asks when nobody speaks.
struct TalkCues {
    QStringList say, act, ask;
};

/// What Page Down brings.
struct TalkNext {
    QString what, detail;
    QString then; ///< what comes after it
};

/// A lesson in front of a class: where it stands, what the hall sees, the hands, the run. It always
/// goes on: a run that fails or stands still gives way to its recording or simulation, and the page
/// says so.
class Lecture : public QObject {
    Q_OBJECT
public:
    explicit Lecture(const SessionPaths& paths, QObject* parent = nullptr);
    ~Lecture() override;

    void setTheme(const Theme& theme);
    /// After so long without progress a run is taken over; a recording is shown as long.
    void setPatience(int milliseconds) { m_stallMs = m_startMs = m_replayMs = milliseconds; }
    /// The lesson that is open keeps its place.
    void open(const LessonSource& source);
    const LessonSource& source() const { return m_source; }
    /// None while a lesson is being prepared.
    PreparedLesson* lesson() const { return m_lesson.get(); }
    std::shared_ptr<PreparedLesson> sharedLesson() const { return m_lesson; }
    const TalkPlace& place() const { return m_place; }
    QString title() const;
    /// Seconds since the lesson was begun.
    double seconds() const;

    /// What the hall sees now.
    HallPage page() const;
    TalkCues cues() const;
    TalkNext next() const;
    /// Of the question, or of the last one once it is asked.
    const std::vector<TalkAnswer>& answers() const;
    void setHands(std::size_t answer, int hands);
    /// Keeps the counts beside those to come.
    void voteAgain();
    /// What may be changed now, so that the hall can call out values.
    const ComparedRuns* compared() const { return m_compared.get(); }
    void tryScenario(const Scenario& scenario);
    /// Runs that were recorded before class; made when they are first wanted.
    Recordings& recordings();
    /// A recording is shown because the run would take too long here.
    bool isReplaying() const { return m_replay.isActive(); }

public slots:
    void goOn();
    void goBack();
    void startAnew();
    /// In the place of its recording.
    void runLive();
    void setBlack(bool black);
    void toggleBlack() { setBlack(!m_black); }
    void togglePlaying();
    /// One message on or back.
    void step(int direction);

signals:
    /// Another page, or other answers.
    void changed();
    /// The picture on the page has moved.
    void moved();

private:
    void prepared(const LessonPreparation& made);
    void addLetters();
    std::vector<TalkAnswer> answersTo(const LessonQuestion& question);
    std::vector<TalkAnswer> numbersFor(const LessonQuestion& question);
    std::vector<TalkAnswer> curvesFor(const LessonQuestion& question);
    void enter();
    void leaveRuns();
    void showPanel(const Place& place);

    void nextRun();
    void startRun(const std::string& run);
    void replay(const std::string& run, const QString& file);
    void endRuns();
    void runEnded(const QString& record);
    void takeRecording();
    void takeFacts(const QString& record, const QString& kind);
    double epochSeconds() const;

    std::vector<TalkAnswer>& votes();
    const TalkAnswer* favourite() const;
    int counted() const;
    void addAnswersTo(HallPage& page) const;
    void addQuestion(HallPage& page) const;
    void addRun(HallPage& page) const;
    void addComparison(HallPage& page) const;
    void addTransfer(HallPage& page) const;
    HallPicture chart(AnswerPicture picture) const;
    HallPicture panel() const;
    QString lastAnswer() const;
    TalkNext described(const TalkPlace& place) const;
    TalkCues cuesOfComparison() const;

    SessionPaths m_paths;
    Theme m_theme = Theme::light();
    std::unique_ptr<RunPanels> m_panels; ///< never shown: its pictures are
    std::unique_ptr<Recordings> m_recordings;
    LessonSource m_source;
    std::shared_ptr<PreparedLesson> m_lesson;
    QString m_fault; ///< why there is none
    TalkPlace m_place;
    AnswerColumns m_columns;
    std::vector<TalkAnswer> m_answers, m_lastAnswers; ///< of the question, and of the last one
    std::vector<Clue> m_clues;
    std::unique_ptr<ComparedRuns> m_compared; ///< of the experiment and the last question
    std::vector<std::string> m_toRun;
    QString m_kind; ///< of the newest result: "The run", "Recorded", "Simulated"
    bool m_live = false; ///< also what takes long here
    QTimer m_stall; ///< no round has come for so long
    QTimer m_replay; ///< ticks while a recording is shown
    QElapsedTimer m_replayed;
    int m_stallMs = 5000;
    int m_startMs = 20000; ///< before the first round processes have to be started
    int m_replayMs = 12000;
    QElapsedTimer m_clock;
    int m_tries = 0;
    bool m_black = false;
};

} // namespace ringside
