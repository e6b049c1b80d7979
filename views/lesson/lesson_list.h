// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/lesson/prepared_lesson.h"
#include "views/portable/theme/theme.h"

#include <QWidget>

class QLabel;
class QListWidget;
class QPushButton;

namespace ringside {

class AnswerBook;
struct LessonRow;

/// The lessons by chapter with the student's progress, and the actions on the selected lesson.
class LessonList : public QWidget {
    Q_OBJECT
public:
    /// `book` must outlive the list.
    explicit LessonList(const AnswerBook& book, QWidget* parent = nullptr);

    void setTheme(const Theme& theme);
    LessonSource selected() const;
    /// Selects a lesson. A lesson file is appended to the list first.
    void select(const LessonSource& source);

signals:
    void startRequested();
    void presentRequested();
    void shareRequested();
    void fileRequested();
    void demonstrationRequested();
    void studentRequested();
    void handInRequested();

protected:
    void resizeEvent(QResizeEvent*) override;

private:
    QWidget* makeActions();
    void addHeading(const QString& title);
    LessonRow* addRow(const LessonSource& source, const QString& title);
    void loadSummaries(const std::vector<LessonRow*>& rows);
    void loadThumbnails(std::vector<LessonRow*> rows);
    void showProgress();
    void showSelection();

    const AnswerBook& m_book;
    Theme m_theme = Theme::light();
    QListWidget* m_list;
    std::vector<LessonRow*> m_rows; ///< the built-in lessons, then files; owned by m_list
    QLabel *m_progress, *m_number, *m_title, *m_sentence, *m_student;
    QPushButton* m_start = nullptr;
};

} // namespace ringside
