// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/hall/hall_view.h"
#include "views/hall/lecture.h"

#include <QTimer>
#include <QWidget>

#include <memory>

class QCheckBox;
class QComboBox;
class QGridLayout;
class QLabel;
class QPushButton;
class QStackedWidget;
class QVBoxLayout;

namespace ringside {

class ActBars;
class AudienceScreen;
class HandsBox;

/// The presenter console: what to say, what comes next, the clock, a small picture of what the hall
/// sees, the hands, and the right answer. Its audience window stands on the other screen, or above
/// this one where there is no other. Page Down leads through the whole lesson from either.
class ConsoleWindow : public QWidget {
    Q_OBJECT
public:
    explicit ConsoleWindow(const SessionPaths& paths, QWidget* parent = nullptr);
    ~ConsoleWindow() override;

    void setTheme(const Theme& theme);
    /// The lesson that is open keeps its place.
    void open(const LessonSource& source) { m_lecture.open(source); }
    /// How far away the last row is, in heights of the picture.
    void setLastRow(int pictureHeights);
    /// The text scrolls inside the page, which itself fits any height.
    bool hasHeightForWidth() const override { return false; }
    Lecture& lecture() { return m_lecture; }
    HallView& hall() { return *m_hall; }

public slots:
    void showHall();
    /// Opens the audience window, or goes on: what clickers send to begin.
    void begin();
    void end();

signals:
    void lastRowChosen(int pictureHeights);
    void pairRequested(const ringside::ComparedSetup& setup);

    void closed();
    void visibilityChanged(bool visible);

protected:
    bool event(QEvent* event) override;
    void closeEvent(QCloseEvent* event) override;
    /// A large window is read from farther away.
    void resizeEvent(QResizeEvent* event) override;
    /// Digits count hands, Enter goes on to the next answer.
    void keyPressEvent(QKeyEvent* event) override;

private:
    void makeHead();
    void makeCards();
    void makeButtons();
    QVBoxLayout* makeCard(const QString& title, int row, int column);
    QLabel* makeCue(QVBoxLayout* card, const QString& title);
    QPushButton* makeButton(const QString& text, const QString& key, int stretch);
    void addKeys(QWidget* window);
    bool showsSolution() const;
    void refresh();
    void refreshCues();
    void refreshPage();
    void showControls();
    void showClock();

    Lecture m_lecture;
    Theme m_theme = Theme::light();
    QColor m_hue; ///< that the window is dressed in
    double m_scale = 1; ///< of its words
    std::unique_ptr<HallView> m_hall; ///< a window of its own
    AudienceScreen* m_display;
    QTimer m_second, m_frame; ///< the clock; pictures that move
    QGridLayout* m_cards;
    QLabel *m_title, *m_count, *m_state, *m_clock;
    ActBars* m_progress;
    QComboBox* m_lastRow;
    QLabel *m_say, *m_do, *m_ask; ///< what to say, to do, and to ask when nobody speaks
    QLabel *m_next, *m_nextWords, *m_then, *m_report;
    HallView* m_mirror;
    QStackedWidget* m_answers; ///< hands, or what may be changed
    HandsBox* m_hands;
    QVBoxLayout* m_controls;
    QLabel* m_answersTitle;
    QCheckBox* m_showAnswer = nullptr;
    QPushButton *m_goOn = nullptr, *m_again = nullptr, *m_black = nullptr, *m_openPair = nullptr;
    int m_visit = -1; ///< Lecture::visit() of the controls on screen
    LessonPlace m_shown; ///< on screen
};

} // namespace ringside
