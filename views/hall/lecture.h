// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/hall/hall_view.h"
#include "views/hall/recordings.h"
#include "views/lesson/lesson_controller.h"
#include "views/portable/lesson/answer_columns.h"
#include "views/session/displayed_run.h"
#include "views/session/session.h"

#include <QElapsedTimer>
#include <QObject>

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

/// Presents a LessonController to a class: the audience's page, the lecturer's notes and the votes.
/// A run that fails or stalls gives way to its recording or simulation, and the page says so.
class Lecture : public QObject {
    Q_OBJECT
public:
    explicit Lecture(const SessionPaths& paths, QObject* parent = nullptr);
    ~Lecture() override;

    void setTheme(const Theme& theme);
    /// After so long without progress a run is taken over; a recording is shown as long.
    void setPatience(int milliseconds) {
        m_controller.setTimeouts({milliseconds, milliseconds, milliseconds});
    }
    /// The lesson that is open keeps its place.
    void open(const LessonSource& source) { m_controller.open(source); }
    const LessonSource& source() const { return m_controller.source(); }
    /// None while a lesson is being prepared.
    PreparedLesson* lesson() const { return m_controller.lesson().get(); }
    std::shared_ptr<PreparedLesson> sharedLesson() const { return m_controller.lesson(); }
    const LessonPlace& place() const { return m_controller.place(); }
    QString title() const;
    /// Seconds since the lesson was begun.
    double seconds() const;

    /// What the hall sees now.
    HallPage page() const;
    /// The run on that page; it has no store if the page shows something else.
    DisplayedRun displayed() const;
    TalkCues cues() const;
    TalkNext next() const;
    /// Of the question, or of the last one once it is asked.
    const std::vector<TalkAnswer>& answers() const;
    void setHands(std::size_t answer, int hands);
    /// Keeps the counts beside those to come.
    void voteAgain();
    /// What may be changed now, so that the hall can call out values.
    const ComparedRuns* compared() const { return m_controller.compared(); }
    /// The comparison of this page or its latest try; null if there is none.
    const LessonPair* pair() const { return m_controller.pair(); }
    void tryScenario(const Scenario& scenario) { m_controller.simulateTry(scenario); }
    /// Why the latest try has no result; empty if it has one.
    const QString& tryError() const { return m_controller.tryError(); }
    /// Changes whenever a page is entered, which resets compared().
    int visit() const { return m_visit; }
    /// Runs that were recorded before class; made when they are first wanted.
    Recordings& recordings();
    /// A recording is shown because the run would take too long here.
    bool isReplaying() const { return m_controller.isReplaying(); }

public slots:
    void goOn();
    void goBack();
    void startAnew();
    /// In the place of its recording.
    void runLive() { m_controller.runLive(); }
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
    void addLetters();
    std::vector<TalkAnswer> answersTo(const LessonQuestion& question);
    std::vector<TalkAnswer> numbersFor(const LessonQuestion& question);
    std::vector<TalkAnswer> curvesFor(const LessonQuestion& question);
    void enter();
    void showPanel(const Place& place);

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
    QString resultTitle() const;
    TalkNext described(const LessonPlace& place) const;
    TalkCues cuesOfComparison() const;

    SessionPaths m_paths;
    Theme m_theme = Theme::light();
    std::unique_ptr<RunPanels> m_panels; ///< never shown: its pictures are
    std::unique_ptr<Recordings> m_recordings;
    LessonController m_controller;
    AnswerColumns m_columns;
    std::vector<TalkAnswer> m_answers, m_lastAnswers; ///< of the question, and of the last one
    QElapsedTimer m_clock;
    int m_visit = 0;
    bool m_black = false;
};

} // namespace ringside
