// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"
#include "views/lesson/answer_chart.h"
#include "views/lesson/lesson_controller.h"
#include "views/lesson/page_narration.h"
#include "views/portable/lesson/answer_columns.h"
#include "views/session/session.h"

#include <QWidget>

#include <functional>
#include <set>

class QLabel;
class QLayout;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace ringside {

class ActBars;
class AnswerBook;
class AnswerBox;
class PairBar;
class RunPanels;

/// A lesson for somebody alone, page by page: words at the left, at the right first a chart to
/// answer on, then the run. Page Down goes on, Page Up back, A to D choose, Enter commits, Esc
/// leaves and keeps the place.
class LessonWindow : public QWidget {
    Q_OBJECT
public:
    /// `book` outlives the window.
    LessonWindow(const SessionPaths& paths, AnswerBook* book, QWidget* parent = nullptr);
    ~LessonWindow() override;

    void setTheme(const Theme& theme);
    /// Font scale; 1 is the default.
    void setScale(double scale);
    /// The text scrolls inside the page, which itself fits any height.
    bool hasHeightForWidth() const override { return false; }
    void setReducedMotion(bool reduced);
    /// The lesson that is open keeps its page.
    void open(const LessonSource& source);
    /// Opens the lesson at the page that its stored answers lead to.
    void resume(const LessonSource& source);
    const LessonSource& source() const { return m_controller.source(); }
    /// None while a lesson is being prepared.
    PreparedLesson* lesson() const { return m_controller.lesson().get(); }
    const LessonPlace& place() const { return m_controller.place(); }
    RunPanels& panels() { return *m_panels; }
    /// The chart of a question or of compared runs; empty unless it is on screen.
    std::vector<Figure> figures() const;

public slots:
    /// What the filled button does, and Page Down.
    void goOn();
    void goBack();

signals:
    /// Another page is shown.
    void turned();
    void closed();
    void pairRequested(const ringside::ComparedSetup& setup);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    /// Page Down and Page Up turn pages, also from within the column, which would scroll.
    bool eventFilter(QObject* watched, QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeHead();
    void makeBody();
    void connectPanels();
    void connectController();
    void showPreparation();
    void onPrepared();
    void dress();
    void fitColumn();
    void showPage();
    void showPair();
    void clearPage();
    void showProgress(double share);
    void showKeys(const QString& words);
    void showRight(const Place& picture);
    void look(const Place& place);
    void hideRight();
    void showError(QString text);
    /// Has the page's new text spoken at `control`, which gets the focus.
    void leadTo(QWidget* control);
    QWidget* leadingControl();
    void headline(const QString& text);
    void paragraphs(const QStringList& texts);
    void button(const QString& text);
    /// `place`: null = the page.
    QPushButton* quietButton(
        const QString& text, const std::function<void()>& action, QLayout* place = nullptr);
    bool isLow() const { return height() < 860 * m_scale; }
    QLayout* alwaysSeen() const;

    void showQuestion(Act act);
    void connectAnswer();
    void showOwnAnswer();
    std::optional<double> ownValue(const LessonQuestion& question) const;
    void showChart(const LessonQuestion& question);
    void showKnownRuns();
    void showTransferRuns(bool answered);
    void showTransferAnswer();
    void addFeedback(Act act, const GivenAnswer& given);
    bool hasUnreadConclusion() const;
    void nameLastButton();
    void commit();
    std::optional<GivenAnswer> answer() const;
    void keep(
        const char* act, const std::optional<GivenAnswer>& given, const std::string& run = {});

    void showRun();
    void showComparison();
    QString gapWords();
    void showResults();

    void showWhy();
    void addClues();
    void showClues();
    bool followNextClue();
    void followClue(std::size_t clue);

    void showFlip();
    void addControls();
    void showTries();
    Place triedPicture() const;

    LessonController m_controller;
    AnswerBook* m_book;
    Theme m_theme = Theme::light();
    double m_scale = 1;
    bool m_outdated = false; ///< the page changed while its tab was hidden
    AnswerColumns m_columns; ///< of the question on screen
    std::vector<QPushButton*> m_clueButtons;
    std::vector<QLabel*> m_clueTexts;
    std::set<std::size_t> m_seen; ///< clues that were followed
    bool m_looking = false; ///< on the page of the reason, which comes when all has been seen
    QString m_saveError; ///< as m_note showed it
    Place m_shown; ///< what the panels show

    PageNarration m_narration;
    QLabel* m_title;
    QLabel* m_count;
    ActBars* m_acts;
    QWidget* m_column = nullptr;
    QScrollArea* m_scroll = nullptr;
    QVBoxLayout* m_page = nullptr;
    QVBoxLayout* m_foot = nullptr; ///< below the words that scroll
    QWidget *m_pageWidget = nullptr, *m_footWidget = nullptr;
    QPushButton* m_main = nullptr; ///< the page's filled button
    QLabel* m_note = nullptr; ///< what is missing, or how far the run is
    QLabel* m_seconds = nullptr; ///< of the epoch that is running, large
    QLabel* m_keys;
    AnswerBox* m_answer = nullptr;
    PairBar* m_pair;
    AnswerChart* m_chart;
    RunPanels* m_panels;
};

} // namespace ringside
